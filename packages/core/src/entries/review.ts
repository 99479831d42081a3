/** Reviews admission requests without a server, and converts between AdmissionReviews and outcomes. */

export { convertObject } from "../features/conversion/convert-object.ts";
export { STRAY_ERROR_MESSAGES } from "../features/telemetry/handler-observer.ts";
export { toFrozenData } from "../json/freeze.ts";
export { wrapReads } from "../plugin/wrap-reads.ts";
export { callMutatingWebhooks } from "../review/admission-order.ts";
export { formatDenial } from "../review/handler/findings.ts";
export type { AroundHandler, HandlerObserver } from "../review/handler/review-scope.ts";
export { ALLOWED } from "../review/outcome.ts";
export { type AroundReview, createReviewers, type Reviewer, type ReviewOptions } from "../review/reviewer.ts";
export { decodeReview } from "../review/wire/decode-review.ts";
export { encodeReview, formatPluginErrors, toAdmissionResponse } from "../review/wire/encode-review.ts";
export { createDedicatedWebhooks } from "../server/create-webhooks.ts";
export {
  createPipeline,
  type Pipeline,
  type PipelineHost,
  type PipelineOptions,
  startPipeline,
} from "../server/pipeline.ts";
