/**
 * A Deployment finds its ReplicaSet by comparing Pod templates. If a mutator changes only the ReplicaSet's, the
 * controller assumes a hash collision, and creates another one with a new hash, without end
 * (`getNewReplicaSet` in kubernetes/pkg/controller/deployment/sync.go).
 *
 * A patch alone doesn't prove such a loop, because defaulting or a later webhook can undo it. A second hash does.
 */
import { hash } from "node:crypto";
import { isRecord } from "../../json/values.ts";
import type { AdmissionRequest } from "../../k8s/admission-review.ts";
import { matchesRule } from "../../k8s/rule.ts";
import type { Outcome } from "../../review/outcome.ts";
import type { ReviewHandler } from "../../review/reviewer.ts";
import type { WebhookEndpoint } from "../../webhook/endpoint.ts";

const HASH_LABEL = "pod-template-hash";
const MAX_TEMPLATES = 10_000;

const CREATION = {
  operation: "CREATE",
  group: "apps",
  version: "v1",
  resource: "replicasets",
  subresource: "",
  isNamespaced: true,
};

const MESSAGE =
  "the plugin changes the Pod template of this ReplicaSet, so its Deployment would create new ones without end: " +
  "mutate Pods or Deployments instead of ReplicaSets, or update the Deployment if the plugin mutates it too";

/** Denies a Deployment's further ReplicaSets for a Pod template that a mutator changes. */
export function denyReplicaSetLoops(next: ReviewHandler, { phase, rules }: WebhookEndpoint): ReviewHandler {
  if (phase !== "mutate" || !rules.some((rule) => matchesRule(rule, CREATION))) return next;
  /** The first `pod-template-hash` of each changed template. */
  const firstHashes = new Map<string, string>();
  return async (request, options): Promise<Outcome> => {
    const outcome = await next(request, options);
    if (request.resource.resource !== "replicasets" || request.operation !== "CREATE" || request.dryRun) return outcome;
    const changers = (outcome.changes ?? []).filter(
      ({ plugin, patch }) =>
        outcome.changedBy?.includes(plugin) && patch.some(({ path }) => path.startsWith("/spec/template")),
    );
    const attempt = changers.length > 0 ? identify(request) : undefined;
    if (attempt === undefined) return outcome;
    if (firstHashes.size > MAX_TEMPLATES) firstHashes.clear();
    if (firstHashes.getOrInsert(attempt.template, attempt.hash) === attempt.hash) return outcome;
    const denials = changers.map(({ plugin }) => ({ plugin, message: MESSAGE }));
    return { ...outcome, kind: "deny", denials, patch: [], changedBy: [] };
  };
}

/** Returns digests of a ReplicaSet's Deployment and Pod template, and of its hash, or undefined without a Deployment. */
function identify({ namespace, object }: AdmissionRequest): { template: string; hash: string } | undefined {
  const { ownerReferences, labels } = object?.metadata ?? {};
  const owner = [ownerReferences]
    .flat()
    .filter(isRecord)
    .find(({ kind, controller }) => kind === "Deployment" && controller);
  const spec = object?.["spec"];
  if (owner === undefined || !isRecord(spec)) return undefined;
  const withoutHash = (key: string, value: unknown) => (key === HASH_LABEL ? undefined : value);
  return {
    template: hash("sha256", JSON.stringify([namespace, owner["uid"], spec["template"]], withoutHash)),
    hash: hash("sha256", JSON.stringify([labels?.[HASH_LABEL]])),
  };
}
