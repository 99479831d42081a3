import type { Enforcement, Outcome, PatchOperation, PluginError } from "@gatewright/core";
import { ACCESS_REVIEWS } from "@gatewright/core/cluster";
import { describeError } from "@gatewright/core/diagnostics";
import { formatDenial } from "@gatewright/core/review";
import jsonPatch from "fast-json-patch";
import { formatYaml } from "./format-yaml.ts";
import type { Place } from "./parse-manifests.ts";
import type { ReviewMessage } from "./report.ts";
import type { WebhookCall } from "../review/review-request.ts";

const DENIES = /^(?:would deny|will deny the Pods): /;

type Content = Omit<ReviewMessage, "place">;

/** Returns whether a denial says nothing about the object, for example because a registry is down. @internal */
export function isUndecided({
  code = 403,
  retryAfterSeconds,
}: Pick<Outcome["denials"][number], "code" | "retryAfterSeconds">): boolean {
  return code >= 500 || retryAfterSeconds !== undefined;
}

/**
 * Converts the results of all webhooks for one object to messages for the report of `gatewright review`.
 *
 * @param placeOf - returns the position of a JSON pointer within the object
 * @param missing - missing resources that plugins tried to read, by plugin
 * @internal
 */
export function toMessages(
  calls: readonly (Omit<WebhookCall, "endpoint"> & Partial<Pick<WebhookCall, "endpoint">>)[],
  placeOf: (pointer: string) => Place,
  missing: ReadonlyMap<string, ReadonlySet<string>> = new Map(),
  getEnforcement: (plugin: string) => Enforcement = () => "enforce",
): ReviewMessage[] {
  const reads = [...missing].map(([plugin, resources]): Content => {
    const message = resources.has(ACCESS_REVIEWS)
      ? `checks the user's permissions, which requires a cluster: use --skip ${plugin}`
      : `reads ${[...resources].join(", ")}, but none were provided: use --objects FILE or --new-cluster`;
    return { kind: "unknown", plugin, enforcement: getEnforcement(plugin), message };
  });
  const contents = calls
    .flatMap((call) => (call.uncertainty === undefined ? ofCall(call) : ofUncertainCall(call)))
    // If a plugin could not read a resource, the plugin's error contains no further information.
    .filter(({ kind, plugin }) => kind !== "unknown" || !missing.has(plugin));
  for (const { endpoint, lacksConversion, uncertainty } of calls) {
    const enforced = endpoint?.plugins.filter((plugin) => getEnforcement(plugin) === "enforce") ?? [];
    const isReported = contents.some(({ kind, plugin }) => kind === "unknown" && enforced.includes(plugin));
    if (!lacksConversion || enforced.length === 0 || isReported) continue;
    const message = `cannot review this version; ${uncertainty}`;
    contents.push({ kind: "unknown", plugin: enforced.join(", "), enforcement: "enforce", message });
  }
  // A webhook that is called a second time repeats its messages.
  const unique = new Map([...contents, ...reads].map((message) => [JSON.stringify(message), message]));
  return [...unique.values()].map((message) => ({
    ...message,
    place: placeOf(toPointer(message.field ?? "")),
  }));
}

function ofCall({ outcome }: Omit<WebhookCall, "endpoint">): Content[] {
  const { denials, errors, patch, changedBy = [], warnedBy = [], unenforced } = outcome;
  const enforcement = "enforce";
  return [
    ...denials.map((denial): Content => {
      const { plugin, message, field, retryAfterSeconds } = denial;
      const found = { plugin, enforcement, ...(field !== undefined && { field }) } as const;
      if (!isUndecided(denial)) return { kind: "denial", ...found, message };
      const reason = retryAfterSeconds === undefined ? "failed" : "asks to try again later";
      return { kind: "unknown", ...found, message: `${reason}: ${message}` };
    }),
    ...errors.map((error): Content => {
      return { kind: "unknown", plugin: error.plugin, enforcement, message: getReason(error) };
    }),
    ...warnedBy.map((warning): Content => ({ kind: "warning", enforcement, ...warning })),
    ...(patch.length > 0 ? [describeChange(changedBy.join(", "), patch)] : []),
    ...unenforced.map(({ kind, message, error, exception, code = 403, ...rest }): Content => {
      const until = exception === undefined ? "" : ` (exception until ${exception.until})`;
      const text = error === undefined ? message.replace(DENIES, "") : getReason(error);
      if (isUndecided({ code })) return { ...rest, kind: "unknown", message: `failed: ${text}${until}` };
      return { ...rest, kind: kind === "error" ? "unknown" : kind, message: `${text}${until}` };
    }),
  ];
}

function describeChange(plugin: string, patch: readonly PatchOperation[]): Content {
  const fields = [...new Set(patch.map(({ path }) => toField(path)))];
  const [field = ""] = fields;
  const more = fields.length > 3 ? ` and ${fields.length - 3} more fields` : "";
  const message = `would change ${fields.slice(0, 3).join(", ")}${more}`;
  return { kind: "change", plugin, enforcement: "enforce", message, field };
}

/**
 * Marks the denials, errors and changes of a webhook as `unknown`, because it is not certain that the API server calls this
 * webhook.
 */
function ofUncertainCall(call: Omit<WebhookCall, "endpoint">): Content[] {
  return ofCall(call)
    .filter(({ enforcement }) => enforcement === "enforce")
    .map(({ kind, message, ...rest }) => {
      const { field } = rest;
      const text = kind === "denial" ? `would deny: ${formatDenial({ message, ...(field && { field }) })}` : message;
      const isWarning = kind === "warning";
      return {
        ...rest,
        kind: isWarning ? kind : "unknown",
        message: `${text}; ${call.uncertainty}`,
      };
    });
}

function getReason({ cause }: PluginError): string {
  return `failed: ${describeError(cause)}`;
}

/** Formats a patch as one line: `spec.securityContext.runAsUser: 1234, spec.hostNetwork removed`. @internal */
export function formatPatch(patch: readonly PatchOperation[]): string {
  const changes = patch.map((operation) => {
    const field = toField(operation.path);
    if (!("value" in operation)) return `${field} removed`;
    const value = JSON.stringify(operation.value);
    return `${field}: ${value.length > 60 ? `${value.slice(0, 60)}…` : value}`;
  });
  const more = changes.length > 5 ? ` and ${changes.length - 5} more fields` : "";
  return `${changes.slice(0, 5).join(", ")}${more}`;
}

/** Returns the differences between two objects as lines: `- spec.replicas: 1` and `+ spec.replicas: 2`. @internal */
export function toDiff(before: object, after: object): string[] {
  // An invertible patch has the old value in a `test`, before each `replace` and `remove`.
  return jsonPatch.compare(before, after, true).flatMap((operation) => {
    if (!("value" in operation)) return [];
    const sign = operation.op === "test" ? "-" : "+";
    const lines = formatYaml({ [toField(operation.path)]: operation.value })
      .trimEnd()
      .split("\n");
    return lines.map((line) => `${sign} ${line}`);
  });
}

/** Converts the path of a field to a JSON pointer: `metadata.labels["app"]` to `/metadata/labels/app`. @internal */
export function toPointer(field: string): string {
  return [...field.matchAll(/\[["']?([^\]]*?)["']?\]|[^.[\]]+/g)]
    .map(([text, key = text]) => `/${jsonPatch.escapePathComponent(key)}`)
    .join("");
}

/** Converts a JSON pointer to the path of a field, such as `metadata.labels[example.com/team]`. */
function toField(pointer: string): string {
  return pointer
    .split("/")
    .slice(1)
    .map(jsonPatch.unescapePathComponent)
    .map((key) => (/^[A-Za-z_]\w*$/.test(key) ? `.${key}` : `[${key}]`))
    .join("")
    .replace(/^\./, "");
}
