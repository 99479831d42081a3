import { BadRequestError } from "../../diagnostics/errors.ts";
import type { ConversionRequest, ConversionReview } from "../../features/conversion/conversion-review.ts";
import { countBytes } from "../../http/body.ts";
import { countWrittenIntegers, type IntegerDigits, parseJson } from "../../json/exact-integers.ts";
import { measureJson } from "../../json/measure.ts";
import type { AdmissionRequest, AdmissionReviewVersion } from "../../k8s/admission-review.ts";
import { isDryRun } from "../../k8s/dry-run.ts";
import type { KubernetesObject } from "../../k8s/object.ts";
import {
  assertSafeToConvert,
  assertSafeToParse,
  type Complexity,
  estimateMemory,
  findExceededAdmissionLimit,
  findExceededConversionLimit,
  findExceededValueLimit,
  MAX_LARGE_INTEGERS,
  MAX_VALUES,
} from "./complexity.ts";
import { countValues, omitLargeFields, type ValueCounts } from "./count-values.ts";
import { validateAdmissionReview, validateConversionReview } from "./envelope.ts";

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

export interface DecodedConversionReview extends Pick<DecodedReview, "digits" | "memory"> {
  readonly apiVersion: ConversionReview["apiVersion"];
  readonly request: ConversionRequest;
  /** Returns the limit that an object of the request exceeds, such as `1000 levels`. */
  findExceededLimit(object: KubernetesObject): string | undefined;
}

/**
 * Counts the values of a body before it's parsed. Returns undefined for a small body, which can't exceed a limit,
 * because a text has at most one value per byte. Joins the chunks of a large one in place.
 *
 * @throws BadRequestError with status 413 for too many values
 */
export function countLargeBody(body: Buffer[], kind: "admission" | "conversion"): ValueCounts | undefined {
  if (countBytes(body) <= MAX_VALUES) return undefined;
  if (body.length > 1) body.push(Buffer.concat(body.splice(0)));
  const values = countValues(body[0] as Buffer);
  assertSafeToParse(values, kind);
  return values;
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

/**
 * Parses the chunks of a request body as a ConversionReview of `apiextensions.k8s.io/v1` or `v1beta1`.
 *
 * @throws BadRequestError with status 400, or 413 for too many values
 */
export function decodeConversionReview(
  body: Buffer[],
  values: ValueCounts | undefined = countLargeBody(body, "conversion"),
): DecodedConversionReview {
  const { review, digits, complexity } = parseBody(body, values);
  const { apiVersion, request } = validateConversionReview(review);
  assertSafeToConvert(complexity);
  return {
    apiVersion,
    request,
    digits,
    memory: estimateMemory(complexity),
    findExceededLimit: (object) => findExceededConversionLimit(object, complexity),
  };
}

/** Parses and measures a body. Large integers keep their exact digits, unless there are too many. */
function parseBody(
  body: readonly Buffer[],
  counted: ValueCounts | undefined,
): { review: unknown; digits: IntegerDigits; complexity: Complexity } {
  const bytes = countBytes(body);
  const text = decodeUtf8(body);
  let review = parseOrReject(text, JSON.parse);
  const parsed = measureJson(review);
  // Duplicates of numeric keys take memory too, and only the text has them.
  const values = counted ?? (parsed.mayHaveNumericKeys ? countValues(Buffer.concat(body)) : undefined);

  const writtenIntegers = parsed.largeIntegers > 0 ? countWrittenIntegers(text) : 0;
  let digits: IntegerDigits = new Map();
  if (writtenIntegers > 0 && writtenIntegers <= MAX_LARGE_INTEGERS) {
    // Drop the first result before parsing again, because it can take 200 MB.
    review = undefined;
    ({ value: review, digits } = parseOrReject(text, parseJson));
  }
  return { review, digits, complexity: { bytes, parsed, values, writtenIntegers } };
}

const utf8 = new TextDecoder("utf-8", { ignoreBOM: true });

/** Avoids `Buffer.concat`, whose off-heap copies trigger frequent full garbage collections under load. */
function decodeUtf8(chunks: readonly Buffer[]): string {
  if (chunks.length === 1) return String(chunks[0]);
  return chunks.map((chunk) => utf8.decode(chunk, { stream: true })).join("") + utf8.decode();
}

function parseOrReject<T>(text: string, parser: (text: string) => T): T {
  try {
    return parser(text);
  } catch {
    // Discard V8's message, because it quotes the body, which may be a Secret.
    throw new BadRequestError(400, "the body is not JSON");
  }
}
