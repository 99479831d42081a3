import { BadRequestError } from "../../diagnostics/errors.ts";
import { countWrittenIntegers, type IntegerDigits, parseJson } from "../../json/exact-integers.ts";
import { measureJson } from "../../json/measure.ts";
import { assertSafeToParse, type Complexity, MAX_LARGE_INTEGERS, MAX_VALUES } from "./complexity.ts";
import { countValues, type ValueCounts } from "./count-values.ts";

const NO_DIGITS: IntegerDigits = new Map();

/** Returns the total size of a body's chunks, in bytes. */
export function countBytes(chunks: readonly Buffer[]): number {
  return chunks.reduce((sum, { length }) => sum + length, 0);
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

/** Parses and measures a body. Large integers keep their exact digits, unless there are too many. */
export function parseBody(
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
  let digits = NO_DIGITS;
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
  if (chunks.length === 1) return (chunks[0] as Buffer).toString();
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
