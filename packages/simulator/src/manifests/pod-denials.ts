/** Decides whether the Pods of a workload will be denied, for `gatewright review` and the playground. */
import type { Outcome, PluginEntry, WebhookEndpoint, WebhookOptions } from "@gatewright/core";
import { formatDenial } from "@gatewright/core/review";
import type { WebhookCall } from "../chain/admission.ts";
import { mayBeFilled } from "../defaults/filled-pod.ts";
import { getValue, toPointer } from "../objects/field-paths.ts";
import type { OfflineReview, PodsReview, SubjectReview } from "./review-subject.ts";
import { isUndecided, withoutLabel } from "./to-messages.ts";

const OPT_OUT = "if another webhook fixes the Pods, set podTemplates: off for this plugin";
const FILLED = "unless the cluster fills in defaults, as a LimitRange does";

type Webhooks = Readonly<Record<string, WebhookOptions>>;
type Denial = Outcome["denials"][number];

/** An enforced plugin's objection to the Pods of a workload. @internal */
export interface PodDenial {
  /** `denial` if the Pods will certainly be denied, unless the plugin's `podTemplates` is set to `off` or `warn`. */
  readonly kind: "denial" | "warning";
  readonly plugin: string;
  /** The complete text, which says what will happen to the Pods. */
  readonly message: string;
  /** The path in the workload. */
  readonly field?: string;
}

/** Returns the denials of a workload's Pods, except by plugins that already deny the workload itself. @internal */
export function listPodDenials(review: SubjectReview, webhooks: Webhooks): PodDenial[] {
  const { pods } = review;
  if (pods === undefined) return [];
  const reported = new Set(listDenials(review).map(({ plugin }) => plugin));
  const denials = pods.calls.flatMap((call) =>
    call.outcome.denials
      // Skip a temporary denial, because the workload's controller will retry.
      .filter(({ plugin, retryAfterSeconds }) => !reported.has(plugin) && retryAfterSeconds === undefined)
      .map((denial): PodDenial => {
        const { plugin, field } = denial;
        const source = { plugin, ...(field !== undefined && { field: `${pods.path}.${field}` }) };
        const doubt = findDoubt(review, pods, call, denial);
        const text = formatDenial(denial);
        const isExpected = expectsDenial(webhooks, call.endpoint, plugin);
        if (doubt === undefined) return { ...source, ...toCertain(text, isExpected) };
        const result = isUndecided(denial) ? "cannot be reviewed" : "may be denied";
        return { ...source, kind: "warning", message: `the Pods ${result}: ${text}${doubt && `; ${doubt}`}` };
      }),
  );
  const all = [...listRejections(review, pods, webhooks), ...denials, ...listTemplateWarnings(review, pods, webhooks)];
  // Deduplicate, because a webhook that is reinvoked, or may not be called, can run again after its denial.
  return [...new Map(all.map((denial) => [JSON.stringify(denial), denial])).values()];
}

/**
 * Returns a workload's review without the results that enforced plugins have for its Pod template with
 * `podTemplates: warn`. The server reports them like those of warn mode, although the Pods are denied.
 * @internal
 */
export function withoutTemplateResults(review: SubjectReview, webhooks: Webhooks): SubjectReview {
  if (review.pods === undefined) return review;
  const calls = review.calls.map((call) => {
    const dropped = listTemplateResults(call, webhooks);
    const unenforced = call.outcome.unenforced.filter((result) => !dropped.includes(result));
    return { ...call, outcome: { ...call.outcome, unenforced } };
  });
  return { ...review, calls };
}

function listTemplateResults({ endpoint, outcome }: WebhookCall, webhooks: Webhooks): Outcome["unenforced"] {
  return outcome.unenforced.filter(
    ({ plugin, exception }) =>
      exception === undefined && getSettings(webhooks, endpoint, plugin).enforcement === "enforce",
  );
}

/** Returns what the server warns of for a Pod template, if the review of the Pod doesn't say so too. */
function listTemplateWarnings(review: SubjectReview, pods: PodsReview, webhooks: Webhooks): PodDenial[] {
  const results = pods.calls.flatMap(({ outcome }) => [...outcome.denials, ...outcome.errors]);
  const reported = new Set([...results.map(({ plugin }) => plugin), ...review.missing.keys()]);
  return review.calls
    .flatMap((call) => (call.uncertainty === undefined ? listTemplateResults(call, webhooks) : []))
    .filter(({ plugin }) => !reported.has(plugin))
    .map(({ plugin, message, error, field }) => {
      const text = error ? `cannot be reviewed: ${String(error.cause)}` : `may be denied: ${withoutLabel(message)}`;
      return { kind: "warning", plugin, message: `the Pods ${text}`, ...(field !== undefined && { field }) };
    });
}

/** Returns the API server's own rejection of the Pods, which a failed match condition causes. */
function listRejections(review: SubjectReview, pods: PodsReview, webhooks: Webhooks): PodDenial[] {
  const { rejection, rejectedBy, ifFilled } = pods;
  if (rejection === undefined || review.rejection !== undefined) return [];
  const plugin = "kube-apiserver";
  if (rejectedBy === undefined || ifFilled?.rejectedBy !== rejectedBy || ![review, pods].every(hasAllMutations)) {
    return [{ kind: "warning", plugin, message: `the Pods may be denied: ${rejection.message}` }];
  }
  const isExpected = rejectedBy.plugins.every((name) => expectsDenial(webhooks, rejectedBy, name));
  return [
    { plugin, kind: isExpected ? "warning" : "denial", message: `the Pods will be denied: ${rejection.message}` },
  ];
}

function toCertain(text: string, isExpected: boolean): Pick<PodDenial, "kind" | "message"> {
  const message = `the Pods will be denied: ${text}`;
  return isExpected ? { kind: "warning", message } : { kind: "denial", message: `${message}; ${OPT_OUT}` };
}

/** Returns undefined if a cluster will deny the Pods too. Otherwise, returns a hint for the message, which can be empty. */
function findDoubt(review: SubjectReview, pods: PodsReview, call: WebhookCall, denial: Denial): string | undefined {
  if (call.uncertainty !== undefined) return call.uncertainty;
  const { plugin, field, message } = denial;
  const { object: pod, ifFilled, missing, unchecked } = pods;
  if (isUndecided(denial) || missing.has(plugin) || ![review, pods].every(hasAllMutations)) return "";
  const variable = unchecked.find(({ reason }) => reason === "input");
  // A variable in the metadata can also decide whether the webhook is called.
  const value = field === undefined || variable?.field?.startsWith("metadata.") ? pod : getValue(pod, toPointer(field));
  if (variable !== undefined && (variable.field === field || JSON.stringify(value ?? "").includes("$"))) return "";
  // The placeholders can't satisfy every plugin, so look at the field too.
  if (field !== undefined && mayBeFilled(pod ?? {}, review.object ?? {}, field)) return FILLED;
  const isRepeated = (other: Denial) => other.plugin === plugin && other.field === field && other.message === message;
  return ifFilled !== undefined && listDenials(ifFilled).some(isRepeated) ? undefined : FILLED;
}

/** Returns false if a mutator that a cluster would run hasn't run here, because its changes could fix the Pods. */
function hasAllMutations({ calls, unchecked, missing }: OfflineReview): boolean {
  const hasFailed = ({ endpoint, outcome }: WebhookCall) =>
    endpoint.phase === "mutate" &&
    (outcome.errors.length > 0 || endpoint.plugins.some((plugin) => missing.has(plugin)));
  const isUnknown = unchecked.some(
    ({ endpoint, reason, enforcement }) =>
      endpoint.phase === "mutate" && reason !== "input" && enforcement === "enforce",
  );
  return !isUnknown && !calls.some(hasFailed);
}

function listDenials({ calls }: OfflineReview): Denial[] {
  return calls.flatMap(({ outcome }) => outcome.denials);
}

/** Returns whether the configuration explicitly admits a workload whose simulated Pod a plugin denies. */
function expectsDenial(webhooks: Webhooks, endpoint: WebhookEndpoint, plugin: string): boolean {
  const { podTemplates } = getSettings(webhooks, endpoint, plugin);
  return podTemplates === "off" || podTemplates === "warn";
}

/** Returns a plugin's settings in one webhook. A loaded plugin can't tell an explicit `off` from the default. */
function getSettings(webhooks: Webhooks, { name, configuredName = name }: WebhookEndpoint, plugin: string) {
  const webhook = webhooks[configuredName];
  const entry = webhook?.plugins
    .map((item): PluginEntry => ("plugin" in item ? item : { plugin: item }))
    .find((candidate) => candidate.plugin.name === plugin);
  return {
    enforcement: entry?.enforcement ?? webhook?.enforcement ?? "enforce",
    podTemplates: entry?.podTemplates ?? webhook?.podTemplates,
  };
}
