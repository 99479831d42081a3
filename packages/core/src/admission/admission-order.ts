import type { AdmissionObject, AdmissionRequest } from "../k8s/admission-review.ts";
import { isEqualData, type KubernetesObject } from "../k8s/object.ts";
import { applyPatch, type PatchOperation } from "../patch/json-patch.ts";
import type { Reviewer } from "./reviewer.ts";

/** The patch of a mutating webhook, or the reason why there is none. A webhook is `skipped` if it does not match. */
export type MutatingAnswer = readonly PatchOperation[] | "skipped" | "rejected";

/**
 * Calls the mutating webhooks in order, as the API server does, until one rejects the request. A webhook is called a
 * second time if a later webhook changed the object, unless its `reinvocationPolicy` is `Never`.
 *
 * Source: apiserver/pkg/admission/plugin/webhook/mutating/{dispatcher,reinvocationcontext}.go
 *
 * @param applyDefaults - adds the API server's default values to a changed object
 * @returns the request with the changed object
 */
export async function callMutatingWebhooks<W extends Pick<Reviewer, "endpoint">>(
  webhooks: readonly W[],
  request: AdmissionRequest,
  call: (webhook: W, request: AdmissionRequest, isReinvocation: boolean) => Promise<MutatingAnswer>,
  applyDefaults = (object: KubernetesObject) => object,
): Promise<{ mutated: AdmissionRequest; isRejected: boolean }> {
  const mutating = webhooks.filter(({ endpoint }) => endpoint.phase === "mutate");
  let mutated = request;
  // The webhooks that were called since the last change, and those to call again.
  const upToDate = new Set<W>();
  const outOfDate = new Set<W>();
  for (const isReinvocation of [false, true]) {
    for (const webhook of mutating) {
      if (isReinvocation && !outOfDate.has(webhook)) continue;
      const answer = await call(webhook, mutated, isReinvocation);
      if (answer === "skipped") continue;
      if (answer === "rejected") return { mutated, isRejected: true };
      const patched = answer.length > 0 ? applyPatch(mutated.object, answer) : undefined;
      if (patched !== undefined && !isEqualData(patched, mutated.object)) {
        mutated = { ...mutated, object: applyDefaults(patched) as AdmissionObject };
        for (const earlier of upToDate) outOfDate.add(earlier);
        upToDate.clear();
      }
      if (webhook.endpoint.reinvocationPolicy !== "Never") upToDate.add(webhook);
    }
  }
  return { mutated, isRejected: false };
}
