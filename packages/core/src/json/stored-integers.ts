/** Carries the exact digits of large integers from the objects that the API server sent to those that it gets back. */
import { copyShallow } from "./clone.ts";
import { type IntegerDigits, isLargeInteger, isRawJSON, rawJSON } from "./exact-integers.ts";
import { type Container, isContainer } from "./values.ts";

/** Limits the memory for each plugin to about 2 MB, because users choose the integers. */
const MAX_REMEMBERED = 16_384;

/** Stands for the digits of a number that several integers were rounded to. */
const AMBIGUOUS = "";

/** Kept beside the objects, so that plugins get ordinary data. */
const digitsByContainer = new WeakMap<object, IntegerDigits>();

/**
 * Records the digits for a value, and for each object or array in it that has a large integer. Those keep their digits
 * when they become part of another object. Avoids recursion, because API servers accept a nesting depth of 10,000.
 *
 * @returns the digits of the integers that the value contains, or undefined if there are none
 * @internal
 */
export function attachDigits(value: unknown, digits: IntegerDigits): IntegerDigits | undefined {
  const contained = new Map<string, string>();
  // `containers` is a work queue: the loop also visits the entries that are pushed below.
  const containers: object[] = [[value]];
  for (const container of containers) {
    for (const member of Object.values(container) as unknown[]) {
      if (isContainer(member)) containers.push(member);
      const exact = isLargeInteger(member) ? digits.get(String(member)) : undefined;
      if (exact === undefined) continue;
      contained.set(String(member), exact);
      digitsByContainer.set(container, contained);
    }
  }
  if (contained.size === 0) return undefined;
  if (isContainer(value)) digitsByContainer.set(value, contained);
  return contained;
}

/** Returns the digits that `attachDigits` has recorded for an object. */
export function getDigits(object: object): IntegerDigits | undefined {
  return digitsByContainer.get(object);
}

/**
 * Returns a deep copy for which `JSON.stringify` writes the exact digits of large integers. Digits follow the value and
 * never its position, so removing an item from a list doesn't give its integer to the next one.
 *
 * @param findDigits - looks up an integer that was copied out of its object. Without digits, a number stays as it is
 * @internal
 */
export function copyWithDigits<T>(value: T, findDigits?: (rounded: string) => string | undefined): T {
  if (!isContainer(value) || isRawJSON?.(value) || typeof value["toJSON"] === "function") return value;
  const copy = (Array.isArray(value) ? [...value] : copyShallow(value)) as Container;
  for (const [key, member] of Object.entries(copy)) {
    if (isContainer(member)) copy[key] = copyWithDigits(member, findDigits);
    if (!isLargeInteger(member)) continue;
    const exact = getDigits(value)?.get(String(member)) ?? findDigits?.(String(member));
    if (exact !== undefined) copy[key] = rawJSON(exact);
  }
  return copy as T;
}

/** The large integers that a plugin has read most recently. It can keep them in its state, and write them later. */
export class IntegerHistory {
  readonly #digits = new Map<string, string>();
  readonly #recorded = new WeakSet<IntegerDigits>();

  record(digits: IntegerDigits): void {
    if (this.#recorded.has(digits)) return;
    this.#recorded.add(digits);
    for (const [rounded, exact] of digits) {
      const earlier = this.#digits.get(rounded) ?? exact;
      this.#digits.delete(rounded);
      this.#digits.set(rounded, earlier === exact ? exact : AMBIGUOUS);
    }
    if (this.#digits.size <= MAX_REMEMBERED) return;
    // Drop many at once, because finding a Map's first key gets slower with each deletion.
    for (const rounded of [...this.#digits.keys()].slice(0, -MAX_REMEMBERED / 2)) this.#digits.delete(rounded);
  }

  /**
   * Returns the digits of a rounded integer, or undefined for a number that the plugin has computed itself.
   *
   * @param current - the digits of what the running handler has read, which take precedence
   * @throws RangeError if the number can stand for several integers
   */
  find(rounded: string, current: Iterable<IntegerDigits>): string | undefined {
    const candidates = new Set([...current].flatMap((digits) => digits.get(rounded) ?? []));
    const [exact = this.#digits.get(rounded)] = candidates;
    if (candidates.size <= 1 && exact !== AMBIGUOUS) return exact;
    throw new RangeError(
      `the plugin has read several integers that JavaScript rounds to ${rounded}: ` +
        "write the object or array that contains the right one without copying it",
    );
  }
}
