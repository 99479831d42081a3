import { BadRequestError } from "../../diagnostics/errors.ts";
import type { IntegerDigits } from "../../json/exact-integers.ts";
import type { AdmissionRequest, AdmissionReviewVersion } from "../../k8s/admission-review.ts";
import { isDryRun } from "../../k8s/dry-run.ts";
import { estimateMemory, findExceededAdmissionLimit, findExceededValueLimit, MAX_VALUES } from "./complexity.ts";
import { omitLargeFields, type ValueCounts } from "./count-values.ts";
import { validateAdmissionReview } from "./envelope.ts";
import { countLargeBody, parseBody } from "./parse-body.ts";

/** Result of `decodeReview`: a parsed admission request, and the API version of its AdmissionReview. @internal */
export interface DecodedReview {
  readonly apiVersion: AdmissionReviewVersion;
  readonly request: AdmissionRequest;
  /** Exact digits of the large integers in `request`, because JavaScript rounds such integers. */
  readonly digits: IntegerDigits;
  /** Estimated memory of `request` and of a mutator's copy, in bytes. */
  readonly memory: number;
  /** Why the objects are too complex to review, such as `it has more than 1000 levels`. `request` then lacks them. */
  readonly tooComplex?: string;
}

/**
 * Parses the chunks of a request body as an AdmissionReview of `admission.k8s.io/v1` or `v1beta1`.
 *
 * @throws BadRequestError with status 400, or 413 for too many values
 * @internal
 */
export function decodeReview(
  body: Buffer[],
  values: ValueCounts | undefined = countLargeBody(body, "admission"),
): DecodedReview {
  if (values !== undefined && values.total - values.oldObject > MAX_VALUES) {
    // The limit depends on the operation. Find that without the objects, which can take seconds to parse.
    const envelope = decodeAdmissionBody(omitLargeFields(body[0] as Buffer, values), undefined);
    const limit = findExceededValueLimit(envelope.request, values);
    if (limit !== undefined) return withoutObjects(envelope, limit);
  }
  return decodeAdmissionBody(body, values);
}

function decodeAdmissionBody(body: readonly Buffer[], values: ValueCounts | undefined): DecodedReview {
  const { review, digits, complexity } = parseBody(body, values);
  const { apiVersion, request } = validateAdmissionReview(review);
  // Go omits an empty object or writes null. Plugins get null in both cases.
  request.object ??= null;
  request.oldObject ??= null;
  request.options ??= null;
  if (request.object === null && (request.operation === "CREATE" || request.operation === "UPDATE")) {
    throw new BadRequestError(400, `invalid AdmissionReview: request.object is required for ${request.operation}`);
  }
  if (isDryRun(request)) request.dryRun = true;
  const decoded: DecodedReview = { apiVersion, request, digits, memory: estimateMemory(complexity) };
  const limit = findExceededAdmissionLimit(request, complexity);
  return limit === undefined ? decoded : withoutObjects(decoded, limit);
}

function withoutObjects(decoded: DecodedReview, limit: string): DecodedReview {
  const request = { ...decoded.request, object: null, oldObject: null };
  return { ...decoded, request, tooComplex: `it has more than ${limit}` };
}
