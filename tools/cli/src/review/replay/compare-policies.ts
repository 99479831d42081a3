import type { AdmissionRequest, PatchOperation } from "@gatewright/core";
import { isEqualData } from "@gatewright/core/k8s";
import { redactPatch } from "@gatewright/inspector";
import { formatPatch } from "@gatewright/simulator/manifests";
import type { RecordedRequest } from "./group-reviews.ts";
import { isSecret, type PolicyMessage, type PolicyResult } from "./replay-policy.ts";

/** The effect of a policy change on a request. */
export type Effect = "newlyDenied" | "newlyAllowed" | "changed" | "unknown";

type Reason = Pick<PolicyMessage, "plugin" | "message">;

/** The effect of a policy change on one request, with the reasons by plugin. */
export interface Difference {
  readonly effect: Effect;
  readonly messages: readonly Reason[];
}

/**
 * Returns the difference between two results for the same request, or undefined if there is none. The effect is unknown
 * if it may depend on a redacted value, unless another plugin denies the request anyway.
 *
 * @param isReconfigured - whether the new configuration has different settings for a plugin
 */
export function compareResults(
  request: RecordedRequest,
  before: PolicyResult,
  after: PolicyResult,
  isReconfigured: (plugin: string) => boolean,
): Difference | undefined {
  const difference = findDifference(request, before, after, isReconfigured);
  const redactedReaders = new Set([...before.redactedReaders, ...after.redactedReaders]);
  const isDeniedAnyway = after.messages.some(
    ({ kind, enforcement, plugin }) => kind === "denial" && enforcement === "enforce" && !redactedReaders.has(plugin),
  );
  const uncertainPlugins = [...redactedReaders].filter(
    (name) => isReconfigured(name) || difference?.messages.some(({ plugin }) => plugin === name),
  );
  if (isDeniedAnyway || uncertainPlugins.length === 0) return difference;
  const message = "reads a value that was redacted from the recording, such as Secret data";
  return { effect: "unknown", messages: uncertainPlugins.map((plugin) => ({ plugin, message })) };
}

function findDifference(
  { reviews }: RecordedRequest,
  before: PolicyResult,
  after: PolicyResult,
  isReconfigured: (plugin: string) => boolean,
): Difference | undefined {
  if (before.result === "unknown" || after.result === "unknown") return toUnknownDifference(before, after);
  if (before.result !== after.result) {
    return after.result === "denied"
      ? { effect: "newlyDenied", messages: listEnforcedDenials(after) }
      : { effect: "newlyAllowed", messages: listEnforcedDenials(before) };
  }
  if (after.result === "denied") return undefined;
  const messages = [
    ...without(before.messages, after.messages).map((message) => describeMessage(message, "no longer")),
    ...without(after.messages, before.messages).map((message) => describeMessage(message, "now")),
  ];
  const patchMessage = describePatchChange(before.patch, after.patch, reviews[0].request);
  if (patchMessage !== undefined) {
    // A patch doesn't record which plugin made each change, so attribute it to the reconfigured plugins, if any.
    const plugins = [...new Set([...before.changedBy, ...after.changedBy])];
    const reconfigured = plugins.filter(isReconfigured);
    messages.push({ plugin: (reconfigured.length > 0 ? reconfigured : plugins).join(", "), message: patchMessage });
  }
  return messages.length === 0 ? undefined : { effect: "changed", messages };
}

/** Describes the operations that only one of two patches has, with secrets redacted. Undefined if there are none. */
function describePatchChange(
  before: readonly PatchOperation[],
  after: readonly PatchOperation[],
  request: AdmissionRequest,
): string | undefined {
  const removed = without(before, after);
  const added = without(after, before);
  if (removed.length + added.length === 0) return undefined;
  const format = (patch: readonly PatchOperation[]) =>
    formatPatch(redactPatch(patch, isSecret(request)) as PatchOperation[]);
  return [
    ...(removed.length > 0 ? [`no longer changes ${format(removed)}`] : []),
    ...(added.length > 0 ? [`now changes ${format(added)}`] : []),
  ].join("; ");
}

function toUnknownDifference(before: PolicyResult, after: PolicyResult): Difference {
  const unknown = [...before.messages, ...after.messages].filter(({ kind }) => kind === "unknown");
  const unique = new Map(unknown.map((message) => [`${message.plugin} ${message.message}`, message]));
  return { effect: "unknown", messages: [...unique.values()] };
}

/** Returns the items of a list that another list does not have. */
function without<T>(list: readonly T[], others: readonly T[]): T[] {
  return list.filter((item) => !others.some((other) => isEqualData(item, other)));
}

function listEnforcedDenials({ messages }: PolicyResult): Reason[] {
  return messages
    .filter(({ kind, enforcement }) => kind === "denial" && enforcement === "enforce")
    .map(({ plugin, message }) => ({ plugin, message }));
}

function describeMessage({ kind, plugin, enforcement, message }: PolicyMessage, when: "now" | "no longer"): Reason {
  const verb = { denial: "denies", warning: "warns", change: "changes", unknown: "fails" }[kind];
  const level = enforcement === "enforce" ? "" : ` (enforcement: ${enforcement})`;
  return { plugin, message: `${when} ${verb}${level}: ${message}` };
}
