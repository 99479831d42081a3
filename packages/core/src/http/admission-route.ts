import type { IncomingHttpHeaders } from "node:http";
import type { Outcome } from "../admission/outcome.ts";
import type { ReviewOptions } from "../admission/reviewer.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import { decodeReview } from "./decode-review.ts";
import { formatPluginErrors, toAdmissionResponse, toAdmissionReview } from "./encode-review.ts";
import type { Route } from "./route-runner.ts";

/**
 * Reviews a decoded request. For a configured webhook, this is `review` in `admission/reviewer.ts`, wrapped by
 * `protectReviewers` and then by `withMetricsAndLog`.
 */
export type ReviewHandler = (
  request: AdmissionRequest,
  options: ReviewOptions,
  headers?: IncomingHttpHeaders,
) => Promise<Outcome>;

/** Creates the route of a mutating or validating webhook: decode, review, encode. */
export function createAdmissionRoute(review: ReviewHandler): Route {
  return {
    kind: "admission",
    async handle({ body, headers, deadline, reserveMemory }) {
      const { apiVersion, request, memory, digits, tooComplex } = decodeReview(body);
      reserveMemory(memory);

      const timeoutMs = deadline - performance.now();
      const outcome = await review(request, { timeoutMs, digits, tooComplex, isFromHttp: true }, headers);

      // An HTTP error, unlike a denial, makes the API server apply the webhook's failurePolicy.
      if (outcome.kind === "error") return { status: 500, body: formatPluginErrors(request, outcome) };
      return { status: 200, body: toAdmissionReview(apiVersion, toAdmissionResponse(request, outcome)) };
    },
  };
}
