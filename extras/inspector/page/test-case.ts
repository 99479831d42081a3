import { applyPatch } from "@gatewright/ui/yaml";
import type { RecordedFinding, RecordedPlugin, RecordedReview } from "../src/recorded-review.ts";
import { describeObject } from "./model.ts";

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

/** A key that needs no quotes, at the start of a line of indented JSON: `  "name":`. */
const IDENTIFIER_KEY = /^(\s*)"([a-z_$][\w$]*)":/gim;

/** Returns a JSON value as TypeScript code, without needless quotes. */
function toCode(value: unknown): string {
  return JSON.stringify(value, null, 2).replace(IDENTIFIER_KEY, "$1$2:");
}

/** Returns the text that the plugin passed to `deny` or `warn`, or the message of its error. */
function getPlainMessage({ kind, message, field, enforcement }: RecordedFinding): string {
  // A recorded error has the format `CODE: TEXT (FILE:LINE:COLUMN)`, in which the location is optional.
  if (kind === "error") return message.replace(/^GW_\w+: | \([^()]+:\d+\)$/g, "");
  if (enforcement === undefined) return message;
  // An unenforced denial or warning has the format `LABEL: FIELD: TEXT`, in which the field is optional.
  const text = message.replace(/^[^:]+: /, "");
  const fieldPrefix = `${field}: `;
  return field !== undefined && text.startsWith(fieldPrefix) ? text.slice(fieldPrefix.length) : text;
}

interface Expectation {
  /** The list of a `PluginTester` suite that the test case belongs in. */
  list: "allows" | "denies" | "errors" | "patches";
  /** The fields of the test case that describe the expected result. */
  expected: object;
}

function toExpectation(findings: readonly RecordedFinding[], patch: RecordedPlugin["patch"] = []): Expectation {
  const denials = findings
    .filter(({ kind }) => kind === "denial")
    .map((finding) => ({ message: getPlainMessage(finding), ...(finding.field && { field: finding.field }) }));
  if (denials.length > 1) return { list: "denies", expected: { messages: denials } };
  if (denials.length === 1) return { list: "denies", expected: { ...denials[0] } };
  const error = findings.find(({ kind }) => kind === "error");
  if (error !== undefined) return { list: "errors", expected: { message: getPlainMessage(error) } };
  return patch.length > 0 ? { list: "patches", expected: { patch } } : { list: "allows", expected: {} };
}

/** Returns the source code of one plugin's test case, below a comment that says where to paste it. */
function toPluginCase(
  request: Request,
  findings: readonly RecordedFinding[],
  { name, config, isPodTemplate, patch, reads }: RecordedPlugin,
): string {
  const pluginFindings = findings.filter(({ plugin }) => plugin === name);
  const { list, expected } = toExpectation(pluginFindings, patch);
  const warnings = pluginFindings.filter(({ kind }) => kind === "warning").map(getPlainMessage);
  // A plugin can make the same call twice, but the test case needs it only once.
  const recordedReads = [...new Map(reads.map((read) => [JSON.stringify([read.method, read.args]), read])).values()];
  const values = {
    config,
    podTemplates: isPodTemplate ? "deny" : undefined,
    ...expected,
    warnings: warnings.length > 0 ? warnings : undefined,
    recordedReads: recordedReads.length > 0 ? recordedReads : undefined,
  };
  const fields = [
    `name: ${JSON.stringify(`${request.operation} ${describeObject(request)}`)}`,
    `request: ${toBuilderCall(request)}`,
    ...Object.entries(values)
      .filter(([, value]) => value !== undefined)
      .map(([key, value]) => `${key}: ${toCode(value)}`),
  ];
  const body = fields.map((field) => `  ${field.replaceAll("\n", "\n  ")},\n`).join("");
  return `// For the list "${list}" in the test of the plugin ${name}\n{\n${body}},\n`;
}

/** Merges each plugin's calls into one, because a plugin can review both a workload and its Pod template. */
function mergeCalls(plugins: readonly RecordedPlugin[]): RecordedPlugin[] {
  const byName = new Map<string, RecordedPlugin>();
  for (const plugin of plugins) {
    const { reads = [], ...earlier } = byName.get(plugin.name) ?? {};
    byName.set(plugin.name, { ...earlier, ...plugin, reads: [...reads, ...plugin.reads] });
  }
  return [...byName.values()];
}

/** Returns the plugins that have a patch or a finding. If there are none, returns a single plugin that allowed. */
function selectPlugins(plugins: readonly RecordedPlugin[], findings: readonly RecordedFinding[]): RecordedPlugin[] {
  const decisive = plugins.filter(
    ({ name, patch }) => patch !== undefined || findings.some(({ plugin }) => plugin === name),
  );
  if (decisive.length > 0) return decisive;
  // If all plugins reviewed a Pod template, take the last one, because the first ones are mutators.
  const fallback = plugins.find(({ isPodTemplate }) => !isPodTemplate) ?? plugins.at(-1);
  return fallback === undefined ? [] : [fallback];
}

/**
 * Returns test cases for `PluginTester`: one for each plugin that denied or changed the request, warned or failed.
 * Without such a plugin, returns a single case in which a plugin allows the request.
 */
export function toTestCases({ request, findings, plugins }: RecordedReview): string {
  let { object } = request;
  const cases = selectPlugins(mergeCalls(plugins), findings).map((plugin) => {
    const text = toPluginCase({ ...request, object }, findings, plugin);
    const isUnenforcedChange = (finding: RecordedFinding) =>
      finding.plugin === plugin.name && finding.kind === "change";
    // Pass the mutated object on to the next plugin, unless a `change` finding marks the patch as unenforced.
    if (!findings.some(isUnenforcedChange)) {
      object = applyPatch(object, plugin.patch ?? []) as Request["object"];
    }
    return text;
  });
  return cases.join("\n");
}
