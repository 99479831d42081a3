import type { RecordedFinding, RecordedPlugin, RecordedReview } from "../src/recorded-review.ts";
import { describeObject } from "./model.ts";
import { applyPatch } from "@gatewright/ui/yaml";

type Request = RecordedReview["request"];

const kindOfResource: Readonly<Record<string, string>> = {
  pods: "Pod",
  services: "Service",
  nodes: "Node",
};

/** Returns TypeScript code of a call that creates the request, such as `creates({ … }, { … })`. */
function toBuilderCall(request: Request): string {
  const { operation, resource, subResource, name, namespace, userInfo, dryRun, options } = request;
  const { group, version } = resource;
  const { uid: _, ...user } = userInfo;
  const object = request.object ?? request.oldObject;
  const isUsual = resource.resource === `${request.kind.kind.toLowerCase()}s`;
  const facts = {
    user,
    ...(subResource && { subResource }),
    ...((subResource || !isUsual) &&
      operation !== "CONNECT" && {
        resource: [group, version, resource.resource].filter(Boolean).join("/"),
      }),
    ...(!namespace && { namespace: "" }),
    ...(operation === "DELETE" && !name && { name: "" }),
    ...(dryRun && { dryRun }),
  };
  const call = (builder: string, ...args: unknown[]) => `${builder}(${args.map((arg) => toCode(arg)).join(", ")})`;
  if (operation === "CREATE") return call("creates", object, facts);
  if (operation === "UPDATE") return call("updates", request.oldObject, object, facts);
  const { kind: _kind, apiVersion: _version, ...rest } = (options ?? {}) as Record<string, unknown>;
  if (operation === "DELETE") return call("deletes", object, { ...facts, options: rest });
  const { kind: _k, apiVersion: _v, ...connectOptions } = object ?? {};
  const metadata = { name, ...(namespace && { namespace }) };
  const target = { apiVersion: "v1", kind: kindOfResource[resource.resource], metadata };
  return call("connects", target, { ...facts, options: connectOptions });
}

/** Returns a JSON value as TypeScript code, without needless quotes. */
function toCode(value: unknown): string {
  return JSON.stringify(value, null, 2).replace(/^(\s*)"([a-z_$][\w$]*)":/gim, "$1$2:");
}

/** Returns the text that the plugin passed to `deny` or `warn`, or the message of its error. */
function getPlainMessage({ kind, message, field, enforcement }: RecordedFinding): string {
  // The recorded message has the error's code and its place in the source.
  if (kind === "error") return message.replace(/^GW_\w+: | \([^()]+:\d+\)$/g, "");
  if (enforcement === undefined) return message;
  const text = message.replace(/^(?:would (?:deny|warn)|will deny the Pods): /, "");
  return field !== undefined && text.startsWith(`${field}: `) ? text.slice(field.length + 2) : text;
}

/** Returns the fields of a test case that say which result is expected, and the name of the case's list. */
function toExpectation(findings: readonly RecordedFinding[], patch: RecordedPlugin["patch"] = []) {
  const denials = findings
    .filter(({ kind }) => kind === "denial")
    .map((finding) => ({ message: getPlainMessage(finding), ...(finding.field && { field: finding.field }) }));
  if (denials.length > 1) return { list: "denies", expected: { messages: denials } };
  if (denials.length === 1) return { list: "denies", expected: { ...denials[0] } };
  const error = findings.find(({ kind }) => kind === "error");
  if (error !== undefined) return { list: "errors", expected: { message: getPlainMessage(error) } };
  return patch.length > 0 ? { list: "patches", expected: { patch } } : { list: "allows", expected: {} };
}

function toPluginCase(
  request: Request,
  findings: readonly RecordedFinding[],
  { name, config, isPodTemplate, patch, reads }: RecordedPlugin,
): string {
  const own = findings.filter(({ plugin }) => plugin === name);
  const { list, expected } = toExpectation(own, patch);
  const warnings = own.filter(({ kind }) => kind === "warning").map(getPlainMessage);
  const recordedReads = [...new Map(reads.map((read) => [JSON.stringify([read.method, read.args]), read])).values()];
  const values = {
    ...(config !== undefined && { config }),
    ...(isPodTemplate && { podTemplates: "deny" }),
    ...expected,
    ...(warnings.length > 0 && { warnings }),
    ...(recordedReads.length > 0 && { recordedReads }),
  };
  const fields = [
    `name: ${JSON.stringify(`${request.operation} ${describeObject(request)}`)}`,
    `request: ${toBuilderCall(request)}`,
    ...Object.entries(values).map(([key, value]) => `${key}: ${toCode(value)}`),
  ];
  const body = fields.map((field) => `  ${field.replaceAll("\n", "\n  ")},\n`).join("");
  return `// For the list "${list}" in the test of the plugin ${name}\n{\n${body}},\n`;
}

/**
 * Returns test cases for `PluginTester`: one for each plugin that denied or changed the request, warned or failed. Without
 * such a plugin, returns a case for the first one.
 */
export function toTestCases({ request, findings, plugins }: RecordedReview): string {
  // A plugin can review both a workload and its Pod template.
  const byName = new Map<string, RecordedPlugin>();
  for (const plugin of plugins) {
    const { reads = [], ...earlier } = byName.get(plugin.name) ?? {};
    byName.set(plugin.name, { ...earlier, ...plugin, reads: [...reads, ...plugin.reads] });
  }
  const all = [...byName.values()];
  const decisive = all.filter(
    ({ name, patch }) => patch !== undefined || findings.some(({ plugin }) => plugin === name),
  );
  // The first plugins for a Pod template are mutators.
  const other = all.find(({ isPodTemplate }) => !isPodTemplate) ?? all.at(-1);
  const selected = decisive.length > 0 || other === undefined ? decisive : [other];
  let { object } = request;
  const cases = selected.map((plugin) => {
    const text = toPluginCase({ ...request, object }, findings, plugin);
    const isChange = ({ plugin: by, kind }: RecordedFinding) => by === plugin.name && kind === "change";
    // Only plugins that are not enforced have this finding.
    if (!findings.some(isChange)) {
      object = applyPatch(object, plugin.patch ?? []) as Request["object"];
    }
    return text;
  });
  return cases.join("\n");
}
