import type { AdmissionObject, AdmissionRequest } from "../k8s/admission-review.ts";
import { isEqualData } from "../k8s/object.ts";

/** The steps of `callMutatingWebhooks`. `skipped` continues with the next webhook, and `rejected` ends the request. */
export interface MutatingSteps<Webhook, Match extends object> {
  /** Decides whether a webhook gets the request, with the changes of earlier webhooks. */
  match(webhook: Webhook, request: AdmissionRequest): Match | "skipped" | "rejected";
  /** Calls a webhook, and returns the object after its patch. */
  call(
    match: Match,
    request: AdmissionRequest,
    isReinvocation: boolean,
  ): Promise<AdmissionObject | null | "skipped" | "rejected">;
  /** Adds the API server's default values to a changed object. @default adds none */
  applyDefaults?: ((object: AdmissionObject) => AdmissionObject) | undefined;
}

/**
 * Calls mutating webhooks in order, as the API server does, until one rejects the request. A webhook is called a second
 * time if a later webhook changed the object, unless its `reinvocationPolicy` is `Never`.
 *
 * Source: apiserver/pkg/admission/plugin/webhook/mutating/{dispatcher,reinvocationcontext}.go
 *
 * @returns the request with the changed object
 */
export async function callMutatingWebhooks<
  Webhook extends { readonly reinvocationPolicy?: string | undefined },
  Match extends object,
>(
  webhooks: readonly Webhook[],
  request: AdmissionRequest,
  steps: MutatingSteps<Webhook, Match>,
): Promise<{ mutated: AdmissionRequest; isRejected: boolean }> {
  let mutated = request;
  // The webhooks that were called since the last change, and those to call again.
  const upToDate = new Set<Webhook>();
  const outOfDate = new Set<Webhook>();
  for (const isReinvocation of [false, true]) {
    if (isReinvocation && mutated === request) break;
    for (const webhook of webhooks) {
      // In the second round, a match condition can also fail for a webhook that is not called again.
      const match = steps.match(webhook, mutated);
      if (match === "rejected") return { mutated, isRejected: true };
      if (match === "skipped" || (isReinvocation && !outOfDate.has(webhook))) continue;
      const object = await steps.call(match, mutated, isReinvocation);
      if (object === "rejected") return { mutated, isRejected: true };
      if (object === "skipped") continue;
      if (object !== null && !isEqualData(object, mutated.object)) {
        mutated = { ...mutated, object: steps.applyDefaults?.(object) ?? object };
        for (const earlier of upToDate) outOfDate.add(earlier);
        upToDate.clear();
      }
      if (webhook.reinvocationPolicy !== "Never") upToDate.add(webhook);
    }
  }
  return { mutated, isRejected: false };
}
