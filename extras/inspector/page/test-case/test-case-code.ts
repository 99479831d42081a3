import type { RecordedReview } from "../../src/protocol/recorded-review.ts";
import { describeObject } from "../state/model.ts";
import { toPattern } from "./hidden-values.ts";
import type { PluginResult } from "./plugin-result.ts";

type Request = RecordedReview["request"];

/** The kinds of the resources that support CONNECT. */
const CONNECT_KINDS: Readonly<Record<string, string>> = {
  pods: "Pod",
  services: "Service",
  nodes: "Node",
};

/** Returns the options that a request builder needs for whatever it can't infer from the object. */
function toBuilderOptions(request: Request): Record<string, unknown> {
  const { operation, resource, subResource, name, namespace, userInfo, dryRun } = request;
  const { uid: _uid, ...user } = userInfo;
  const hasRegularPlural = resource.resource === `${request.kind.kind.toLowerCase()}s`;
  const options: Record<string, unknown> = { user };
  if (subResource) options["subResource"] = subResource;
  if ((subResource || !hasRegularPlural) && operation !== "CONNECT") {
    options["resource"] = [resource.group, resource.version, resource.resource].filter(Boolean).join("/");
  }
  // Without an empty namespace, a builder would put a cluster-scoped custom resource into `default`.
  if (!namespace) options["namespace"] = "";
  // A DELETE without a name is an item of a deletecollection.
  if (operation === "DELETE" && !name) options["name"] = "";
  if (dryRun) options["dryRun"] = dryRun;
  return options;
}

function withoutTypeMeta(object: unknown): object {
  const { kind: _kind, apiVersion: _apiVersion, ...fields } = (object ?? {}) as Record<string, unknown>;
  return fields;
}

/** Returns the source code of a call that builds the request, such as `creates({ … }, { … })`. */
function toBuilderCall(request: Request): string {
  const { operation, resource, name, namespace } = request;
  const object = request.object ?? request.oldObject;
  const builderOptions = toBuilderOptions(request);
  const formatCall = (builder: string, ...args: unknown[]) =>
    `${builder}(${args.map((arg) => toCode(arg)).join(", ")})`;
  if (operation === "CREATE") return formatCall("creates", object, builderOptions);
  if (operation === "UPDATE") return formatCall("updates", request.oldObject, object, builderOptions);
  if (operation === "DELETE") {
    return formatCall("deletes", object, { ...builderOptions, options: withoutTypeMeta(request.options) });
  }
  // The object of a CONNECT holds only its options, so rebuild the target from the request.
  const metadata = { name, ...(namespace && { namespace }) };
  const target = { apiVersion: "v1", kind: CONNECT_KINDS[resource.resource], metadata };
  return formatCall("connects", target, { ...builderOptions, options: withoutTypeMeta(object) });
}

/** Returns a JSON value as TypeScript code. With `isExpected`, a text with hidden parts becomes a regular expression. */
function toCode(value: unknown, isExpected = false): string {
  if (typeof value === "string" && isExpected) return String(toPattern(value) ?? JSON.stringify(value));
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  if (Array.isArray(value))
    return toBlock(
      "[",
      value.map((item) => toCode(item, isExpected)),
      "]",
    );
  const members = Object.entries(value).filter(([, member]) => member !== undefined);
  return toBlock(
    "{",
    members.map(([key, member]) => `${toKeyCode(key)}: ${toCode(member, isExpected)}`),
    "}",
  );
}

function toKeyCode(key: string): string {
  // Without brackets, this key would set the prototype.
  if (key === "__proto__") return '["__proto__"]';
  return /^[a-z_$][\w$]*$/i.test(key) ? key : JSON.stringify(key);
}

function toBlock(open: string, items: readonly string[], close: string): string {
  const lines = items.map((item) => `\n${item},`.replaceAll("\n", "\n  "));
  return items.length === 0 ? open + close : `${open}${lines.join("")}\n${close}`;
}

/** Returns the list of a `PluginTester` suite that a case belongs in, and the fields for its expected result. */
function toExpectation({ denials, error, patch }: PluginResult["effects"]): [list: string, expected: object] {
  if (denials.length > 1) return ["denies", { messages: denials }];
  if (denials.length === 1) return ["denies", { ...denials[0] }];
  if (error !== undefined) return ["errors", { message: error }];
  return patch.length > 0 ? ["patches", { patch }] : ["allows", {}];
}

const unlessEmpty = (value: object) => (Object.keys(value).length > 0 ? value : undefined);

/**
 * Returns the source code of one plugin's test case, below a comment that says where to paste it.
 *
 * @param disabledExclusions - the `disableDefaultExclusions` of the plugin's webhook
 */
export function toCaseCode(result: PluginResult, disabledExclusions: readonly string[] = []): string {
  const { name, request, calls, effects, isWorkload } = result;
  const [list, expected] = toExpectation(effects);
  // The tester takes this namespace for the server's own, but the recorded server may run in another.
  const exclusions = new Set([
    ...disabledExclusions,
    ...(request.namespace === "gatewright-system" ? ["own-namespace"] : []),
  ]);
  // A plugin can make the same call twice, but the test case needs it only once.
  const reads = new Map(calls.flatMap((call) => call.reads).map((read) => [toCode([read.method, read.args]), read]));
  // Each line is a separate warning, and the API server drops duplicates.
  const warnings = new Set(effects.warnings.flatMap((warning) => warning.split(/\r?\n/)).filter(Boolean));
  const toFields = (values: object, isExpected = false) =>
    Object.entries(values)
      .filter(([, value]) => value !== undefined)
      .map(([key, value]) => `${key}: ${toCode(value, isExpected)}`);
  const fields = [
    `name: ${JSON.stringify(`${request.operation} ${describeObject(request)}`)}`,
    `request: ${toBuilderCall(request)}`,
    ...toFields({
      config: calls[0]?.config,
      podTemplates: isWorkload ? "deny" : undefined,
      webhook: exclusions.size > 0 ? { disableDefaultExclusions: [...exclusions] } : undefined,
    }),
    ...toFields(
      { ...expected, warnings: unlessEmpty([...warnings]), auditAnnotations: unlessEmpty(effects.auditAnnotations) },
      true,
    ),
    ...toFields({ recordedReads: unlessEmpty([...reads.values()]) }),
  ];
  const mocks = calls[0]?.services?.join(", ");
  const reminder = mocks
    ? `// Answers aren't recorded, so the suite or this case needs mocks in services: ${mocks}\n`
    : "";
  return `// For the list "${list}" in the test of the plugin ${name}\n${reminder}${toBlock("{", fields, "}")},\n`;
}
