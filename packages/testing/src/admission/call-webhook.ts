import type { AdmissionResponse, PluginError, WebhookEndpoint } from "@gatewright/core";
import {
  decodeReview,
  encodeReview,
  formatPluginErrors,
  type Reviewer,
  toAdmissionResponse,
} from "@gatewright/core/review";
import type { WebhookCall as SimulatedCall } from "@gatewright/simulator";
import type { JsonPatchOperation } from "./json.ts";

const API_VERSION = "admission.k8s.io/v1";

/** The result of one webhook call, as the API server sees it. */
export interface WebhookCall {
  readonly endpoint: WebhookEndpoint;
  /** The webhook's response. Undefined if the server would return HTTP 500. */
  readonly response: AdmissionResponse | undefined;
  /** The decoded patch of the response. Empty if the response has none. */
  readonly patch: readonly JsonPatchOperation[];
  readonly errors: readonly PluginError[];
  /** The text of an HTTP 500 response. Empty if `response` is set. */
  readonly errorText: string;
  /** Whether the webhook was called again because a later webhook had changed the object. */
  readonly reinvocation: boolean;
}

/**
 * Returns a reviewer that gets each request through the same code as in a real server, but without a network.
 *
 * @throws BadRequestError from `review`, if a server would not accept the request
 */
export function withDecoding(reviewer: Reviewer): Reviewer {
  const { endpoint, review } = reviewer;
  return {
    ...reviewer,
    review(sent) {
      const envelope = { apiVersion: API_VERSION, kind: "AdmissionReview", request: sent };
      const { request, ...decoded } = decodeReview([Buffer.from(JSON.stringify(envelope))]);
      return review(request, { timeoutMs: endpoint.timeoutSeconds * 1_000, ...decoded });
    },
  };
}

/** Encodes the outcome of a call as a server does, and decodes it as the API server does. */
export function toWebhookCall({ endpoint, request, outcome, isReinvocation }: SimulatedCall): WebhookCall {
  const call = { endpoint, patch: [], errors: outcome.errors, errorText: "", reinvocation: isReinvocation };
  if (outcome.kind === "error") {
    return { ...call, response: undefined, errorText: formatPluginErrors(request, outcome) };
  }
  const payload = encodeReview(API_VERSION, toAdmissionResponse(request, outcome));
  const { response } = JSON.parse(payload) as { response: AdmissionResponse };
  const patch = Buffer.from(response.patch ?? "", "base64").toString();
  return { ...call, response, patch: JSON.parse(patch || "[]") as JsonPatchOperation[] };
}
