import { BadRequestError } from "../../diagnostics/errors.ts";
import { measureJson } from "../../json/measure.ts";
import type { KubernetesObject } from "../../k8s/object.ts";
import {
  type Complexity,
  estimateMemory,
  isTooDeep,
  MAX_LARGE_INTEGERS,
  MAX_LEVELS,
  MAX_STRING_LENGTH,
  STRING_LIMIT,
} from "../../review/wire/complexity.ts";
import { countValues, type ValueCounts } from "../../review/wire/count-values.ts";
import type { DecodedReview } from "../../review/wire/decode-review.ts";
import { anyObject, createEnvelopeValidator, name, objectWith, orNull, text } from "../../review/wire/envelope.ts";
import { countLargeBody, parseBody } from "../../review/wire/parse-body.ts";
import type { ConversionRequest, ConversionReview } from "./conversion-review.ts";

/** Maximum number of JSON values in each converted object. If a stored object had more, it would break every list. */
const MAX_CONVERTED_VALUES = 1.5 * 2 ** 20;

const conversionRequest = objectWith({
  uid: name,
  desiredAPIVersion: name,
  objects: { type: "array", items: objectWith({ apiVersion: text, kind: text }, { metadata: orNull(anyObject) }) },
});

const validateConversionReview = createEnvelopeValidator<{
  apiVersion: ConversionReview["apiVersion"];
  request: ConversionRequest;
}>("ConversionReview", "apiextensions.k8s.io", conversionRequest);

export interface DecodedConversionReview extends Pick<DecodedReview, "digits" | "memory"> {
  readonly apiVersion: ConversionReview["apiVersion"];
  readonly request: ConversionRequest;
  /** Returns the limit that an object of the request exceeds, such as `1000 levels`. */
  findExceededLimit(object: KubernetesObject): string | undefined;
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

/** @throws BadRequestError with status 413 if a ConversionReview has too many large integers to restore their digits */
function assertSafeToConvert({ parsed, writtenIntegers }: Complexity): void {
  // Every notation counts, because the response spells out `1e20` too.
  if (Math.max(parsed.largeIntegers, writtenIntegers) > MAX_LARGE_INTEGERS) {
    throw new BadRequestError(413, `the body has more than ${MAX_LARGE_INTEGERS} large integers`);
  }
}

/** Returns the limit that one object of a ConversionReview exceeds, given the complexity of the whole body. */
function findExceededConversionLimit(object: object, { parsed, values }: Complexity): string | undefined {
  // Measuring an object is slow, so only do it for a limit that the whole body exceeds.
  if (parsed.levels > MAX_LEVELS && isTooDeep(object)) return `${MAX_LEVELS} levels`;
  if (parsed.longestString > MAX_STRING_LENGTH && measureJson(object).longestString > MAX_STRING_LENGTH) {
    return STRING_LIMIT;
  }
  if (values === undefined || values.total <= MAX_CONVERTED_VALUES) return undefined;
  const { total } = countValues(Buffer.from(JSON.stringify(object)));
  return total > MAX_CONVERTED_VALUES ? `${MAX_CONVERTED_VALUES} values` : undefined;
}
