import type { AdmissionObject, AdmissionRequest, Conversion, KubernetesObject, PatchOperation } from "@gatewright/core";
import { applyPatch, isCustomGroup } from "@gatewright/core/k8s";
import { callMutatingWebhooks, type MutatingSteps } from "@gatewright/core/review";
import jsonPatch from "fast-json-patch";
import type { Interceptor } from "../match/interceptors.ts";
import { convertLike, findConversion } from "../match/convert-objects.ts";
import type { UnknownData } from "../match/match-conditions.ts";
import { type Match, matchRequest } from "../match/match-request.ts";
import type { ClusterObjects } from "../objects/cluster-objects.ts";
import { applyFieldDefaults, isSameWhenDecoded, mountTokenAgain } from "./defaults.ts";
import { prepareRequest } from "./prepare-object.ts";
import { toValidatingRequest } from "./validating-request.ts";

/** One call of a webhook that `dispatchRequest` asks for. @internal */
export interface Invocation {
  readonly interceptor: Interceptor;
  /** The request in the version that the webhook selects, with the changes of earlier webhooks. */
  readonly request: AdmissionRequest;
  /** The answer is `yes` or `maybe`. */
  readonly match: Match;
  /** Whether the webhook is called again, because a later webhook changed the object. */
  readonly isReinvocation: boolean;
}

/** The response of a webhook, as far as the API server needs it to continue. @internal */
export interface WebhookResponse {
  /** The patch of an allowed request, which can be empty. `skipped` continues as if there were no such webhook. */
  readonly effect: readonly PatchOperation[] | "rejected" | "skipped";
}

/** The webhooks and the cluster that `dispatchRequest` simulates. @internal */
export interface DispatchOptions<Result extends WebhookResponse> {
  /** From `parseInterceptors`, which sorts them as the API server does. Policies are ignored. */
  readonly interceptors: readonly Interceptor[];
  readonly objects: ClusterObjects;
  /** For webhooks that select another version than the request. @default only `apiVersion` changes */
  readonly conversions?: readonly Conversion[] | undefined;
  /** The data that can be different in a cluster. @default none */
  readonly unknown?: readonly UnknownData[];
  call(invocation: Invocation): Promise<Result>;
  /**
   * Whether the object has its default values, from `applyDefaults` or from a cluster. Then the changes of webhooks get
   * their defaults, too.
   * @default false
   */
  readonly hasDefaults?: boolean;
  /** Returns the request for validating webhooks. @default adds the name, uid and creationTimestamp of a new object */
  readonly toValidating?:
    | ((mutated: AdmissionRequest, patch: readonly PatchOperation[]) => AdmissionRequest)
    | undefined;
}

/** A webhook that did not get a request. @internal */
export interface SkippedInterceptor {
  readonly interceptor: Interceptor;
  readonly field: Exclude<Match, { answer: "yes" }>["field"];
  readonly reason: string;
  /** The name of the match condition, or the label's key in the namespaceSelector. */
  readonly excludedBy?: string | undefined;
}

/** The result of `dispatchRequest`. @internal */
export interface Dispatch<Result> {
  /** Of mutating webhooks in the order of the calls, then of validating webhooks in the order of `interceptors`. */
  readonly responses: readonly Result[];
  /** The object after the mutating webhooks. */
  readonly object: AdmissionObject | null;
  /** All applied patches, in the version of the request. */
  readonly patch: readonly PatchOperation[];
  /** Without the webhooks that a rejected request did not reach. */
  readonly skipped: readonly SkippedInterceptor[];
  /** The error of a match condition with `failurePolicy: Fail`, for which the API server rejects the request. */
  readonly conditionError: string | undefined;
}

/**
 * Sends a request to the webhooks that match it, as the API server does: to mutating webhooks in order, and then to
 * validating webhooks in parallel. A rejection by a mutating webhook ends the request.
 *
 * Source: apiserver/pkg/admission/plugin/webhook/{mutating,validating}/dispatcher.go
 *
 * @throws Error if a conversion fails
 * @internal
 */
export async function dispatchRequest<Result extends WebhookResponse>(
  request: AdmissionRequest,
  options: DispatchOptions<Result>,
): Promise<Dispatch<Result>> {
  const { interceptors, objects, unknown, hasDefaults = false } = options;
  const conversion = findConversion(options.conversions ?? [], request);
  const responses: Result[] = [];
  const patch: PatchOperation[] = [];
  const skipped = new Map<Interceptor, SkippedInterceptor>();
  const seen = new Set<Interceptor>();
  let conditionError: string | undefined;

  const match = (interceptor: Interceptor, current: AdmissionRequest): Invocation | "skipped" | "rejected" => {
    const result = matchRequest(interceptor, current, objects, unknown, conversion);
    const isFirst = !seen.has(interceptor);
    seen.add(interceptor);
    if (result.answer === "yes" || result.answer === "maybe") {
      return { interceptor, request: result.request, match: result, isReinvocation: !isFirst };
    }
    if (result.answer === "error" && interceptor.failurePolicy === "Fail") {
      conditionError ??= result.reason;
      return "rejected";
    }
    const excludedBy = result.answer === "no" ? result.excludedBy : undefined;
    if (isFirst) skipped.set(interceptor, { interceptor, field: result.field, reason: result.reason, excludedBy });
    return "skipped";
  };

  const mutating = interceptors.filter(({ kind }) => kind === "MutatingWebhookConfiguration");
  const { mutated, isRejected } = await callMutatingWebhooks(mutating, request, {
    match,
    async call(invocation: Invocation, { object }) {
      const response = await options.call(invocation);
      responses.push(response);
      if (typeof response.effect === "string") return response.effect;
      if (response.effect.length === 0) return object;
      const sent = invocation.request.object;
      const patched = applyPatch(sent, response.effect) as unknown as AdmissionObject;
      const result = convertLike(object, patched, conversion, invocation.interceptor);
      const isConverted = conversion !== undefined && sent !== object;
      patch.push(
        ...(isConverted ? (jsonPatch.compare(object ?? {}, result ?? {}) as PatchOperation[]) : response.effect),
      );
      return result;
    },
    ...(hasDefaults && createDefaultingSteps(request)),
  });
  if (!isRejected) {
    const validated =
      options.toValidating?.(mutated, patch) ??
      (hasDefaults ? prepareRequest(mutated, objects) : toValidatingRequest(mutated));
    const matches = interceptors
      .filter(({ kind }) => kind === "ValidatingWebhookConfiguration")
      .map((interceptor) => match(interceptor, validated));
    // The API server matches all validating webhooks before it calls the first one.
    const invocations = conditionError === undefined ? matches.filter((result) => typeof result === "object") : [];
    responses.push(...(await Promise.all(invocations.map((invocation) => options.call(invocation)))));
  }
  return { responses, object: mutated.object, patch, skipped: [...skipped.values()], conditionError };
}

function createDefaultingSteps(
  request: AdmissionRequest,
): Omit<MutatingSteps<Interceptor, Invocation>, "match" | "call"> {
  const typed = (object: AdmissionObject) => object as unknown as KubernetesObject;
  const untyped = (object: KubernetesObject) => object as unknown as AdmissionObject;
  return {
    applyDefaults: (object) => untyped(applyFieldDefaults(typed(object))),
    isChanged: (before, after) =>
      !isSameWhenDecoded(typed(before), typed(after)) || (before === request.object && hasNewTimestamp(request)),
    rerunAdmissionPlugins: (object) =>
      request.operation === "CREATE" ? untyped(mountTokenAgain(typed(object))) : object,
  };
}

/**
 * Returns whether the API server has written the current time into `managedFields` of a built-in object. The first patch
 * cuts off the fraction of its second. So the API server sees a change, even if the patch changes nothing.
 */
function hasNewTimestamp({ resource, object, oldObject }: AdmissionRequest): boolean {
  if (isCustomGroup(resource.group) || object === null) return false;
  return oldObject === null || jsonPatch.compare(oldObject, object).some(({ op }) => op !== "remove");
}
