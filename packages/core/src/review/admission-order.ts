import { isEqualData } from "../json/values.ts";
import type { AdmissionObject, AdmissionRequest } from "../k8s/admission-review.ts";

/**
 * The steps of `callMutatingWebhooks`. `skipped` continues with the next webhook, and `rejected` ends the request.
 * @internal
 */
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
  applyDefaults?(object: AdmissionObject): AdmissionObject;
  /** Returns whether a call has changed the object. `after` has no defaults yet. @default compares the JSON */
  isChanged?(before: AdmissionObject, after: AdmissionObject): boolean;
  /** Returns the object after the built-in admission plugins, which run again before the second round. @default none */
  rerunAdmissionPlugins?(object: AdmissionObject): AdmissionObject;
}

/**
 * Calls mutating webhooks in order, as the API server does, until one rejects the request. A webhook is called a second
 * time if a later webhook changed the object, unless its `reinvocationPolicy` is `Never`.
 *
 * Source: apiserver/pkg/admission/plugin/webhook/mutating/{dispatcher,reinvocationcontext}.go
 *
 * @returns the request with the changed object
 * @internal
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
  let hasChanged = false;
  const recordChange = (object: AdmissionObject) => {
    mutated = { ...mutated, object };
    hasChanged = true;
    for (const earlier of upToDate) outOfDate.add(earlier);
    upToDate.clear();
  };
  for (const isReinvocation of [false, true]) {
    if (isReinvocation) {
      if (!hasChanged || mutated.object === null) break;
      const object = steps.rerunAdmissionPlugins?.(mutated.object) ?? mutated.object;
      if (!isEqualData(object, mutated.object)) recordChange(object);
    }
    for (const webhook of webhooks) {
      // Match even the webhooks that won't be reinvoked, because a failing match condition still rejects the request.
      const match = steps.match(webhook, mutated);
      if (match === "rejected") return { mutated, isRejected: true };
      if (match === "skipped" || (isReinvocation && !outOfDate.has(webhook))) continue;
      const object = await steps.call(match, mutated, isReinvocation);
      if (object === "rejected") return { mutated, isRejected: true };
      if (object === "skipped") continue;
      const { object: before } = mutated;
      if (object !== null && before !== null && object !== before) {
        const isChanged = steps.isChanged?.(before, object) ?? !isEqualData(before, object);
        if (isChanged) recordChange(steps.applyDefaults?.(object) ?? object);
      }
      if (webhook.reinvocationPolicy !== "Never") upToDate.add(webhook);
    }
  }
  return { mutated, isRejected: false };
}
