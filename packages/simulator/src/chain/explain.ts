import type { AdmissionRequest } from "@gatewright/core";
import { getPhase, parseWebhooks } from "../match/interceptors.ts";
import { matchRequest } from "../match/match-request.ts";
import { indexClusterObjects } from "../objects/cluster-objects.ts";

/** Says whether the API server calls a webhook for a request. @internal */
export interface WebhookMatch {
  readonly phase: "mutate" | "validate";
  readonly webhook: string;
  /** `rejected`: a match condition fails, so the API server rejects the request without a call. */
  readonly answer: "called" | "skipped" | "rejected" | "unchecked";
  /** The rule, selector or condition that decides. Undefined for a webhook that is called. */
  readonly reason?: string;
}

/**
 * Matches a request against each webhook as the admission chain does, but calls none of them.
 *
 * @param namespace - the request's Namespace. Without it, a selector for its labels can't be checked
 * @internal
 */
export function explainRequest(
  configurations: readonly object[],
  request: AdmissionRequest,
  namespace: object | undefined,
): WebhookMatch[] {
  const objects = indexClusterObjects({ objects: [{ object: namespace }], complete: false });
  return parseWebhooks(configurations).map((interceptor): WebhookMatch => {
    const names = { phase: getPhase(interceptor), webhook: interceptor.name };
    const match = matchRequest(interceptor, request, objects, ["rbac", "missing-fields"]);
    if (match.answer === "yes") return { ...names, answer: "called" };
    const { answer, field, reason } = match;
    if (answer === "maybe") return { ...names, answer: "unchecked", reason };
    if (answer === "error" && interceptor.failurePolicy === "Fail") return { ...names, answer: "rejected", reason };
    if (field !== "rules") return { ...names, answer: "skipped", reason };
    const resource = [request.resource.resource, request.subResource].filter(Boolean).join("/");
    return { ...names, answer: "skipped", reason: `no plugin has ${resource} with ${request.operation} in "on"` };
  });
}
