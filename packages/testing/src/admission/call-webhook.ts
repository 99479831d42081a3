import { randomUUID } from "node:crypto";
import type { AdmissionRequest, AdmissionResponse, PluginError, WebhookEndpoint } from "@gatewright/core";
import {
  decodeReview,
  encodeReview,
  formatPluginErrors,
  type Reviewer,
  toAdmissionResponse,
} from "@gatewright/core/review";
import type { JsonPatchOperation } from "./json.ts";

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
 * Sends an admission request to a webhook without a network, but through the same code as in a real server.
 *
 * @throws BadRequestError if a server would not accept the request
 */
export async function callWebhook({ endpoint, review }: Reviewer, original: AdmissionRequest): Promise<WebhookCall> {
  // The API server creates a new uid for each call: `uuid.NewUUID()` in apiserver/pkg/admission/plugin/webhook/request.
  const sent = { ...original, uid: randomUUID() };
  const envelope = { apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", request: sent };
  const { apiVersion, request, ...decoded } = decodeReview([Buffer.from(JSON.stringify(envelope))]);
  const timeoutMs = endpoint.timeoutSeconds * 1_000;
  const outcome = await review(request, { timeoutMs, ...decoded });
  const call = { endpoint, patch: [], errors: outcome.errors, errorText: "", reinvocation: false };
  if (outcome.kind === "error") {
    return { ...call, response: undefined, errorText: formatPluginErrors(request, outcome) };
  }
  const payload = encodeReview(apiVersion, toAdmissionResponse(request, outcome));
  const { response } = JSON.parse(payload) as { response: AdmissionResponse };
  const patch = Buffer.from(response.patch ?? "", "base64").toString();
  return { ...call, response, patch: JSON.parse(patch || "[]") as JsonPatchOperation[] };
}
