/** An object or an array, for code that walks both in the same way. */
export type Container = Record<string, unknown>;

export function isContainer(value: unknown): value is Container {
  return typeof value === "object" && value !== null;
}

/** Returns whether a value is an object, and neither null nor an array. @internal */
export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Returns whether an object is plain data, as opposed to an array or another class instance. */
export function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  // The last condition accepts objects from another realm, as under Jest.
  return prototype === Object.prototype || prototype === null || Object.getPrototypeOf(prototype) === null;
}

const ZERO = "0".charCodeAt(0);
const NINE = "9".charCodeAt(0);

export function isDigit(charCode: number): boolean {
  return charCode >= ZERO && charCode <= NINE;
}

/**
 * Returns whether two JSON values are equal. Avoids recursion, because API servers accept a nesting depth of 10,000.
 * @internal
 */
export function isEqualData(left: unknown, right: unknown): boolean {
  const pairs: [unknown, unknown][] = [[left, right]];
  // `pairs` is a work queue: the loop also visits the entries that are pushed below.
  for (const [a, b] of pairs) {
    if (a === b) continue;
    if (!isContainer(a) || !isContainer(b) || Array.isArray(a) !== Array.isArray(b)) return false;
    const keys = Object.keys(a);
    if (keys.length !== Object.keys(b).length) return false;
    for (const key of keys) {
      if (!Object.hasOwn(b, key)) return false;
      pairs.push([a[key], b[key]]);
    }
  }
  return true;
}
