/** Guards against values of the wrong type, which no API server sends, but any client that reaches the port can. */

/**
 * Converts a string or a number to text. Use it wherever JavaScript would convert a request's value implicitly.
 *
 * @throws TypeError for a list or a map. Converting nested lists copies their text once per level, and the watchdog
 *   can't interrupt that
 */
export function toText(value: string | number | undefined): string {
  if (typeof (value ?? "") === "object") throw new TypeError("expected a string or a number, not a list or a map");
  return String(value);
}

/**
 * Lists the keys of an optional map.
 *
 * @throws TypeError for a string or a list, which would get a key for each character or item
 */
export function listKeys(map: object | undefined): string[] {
  if (typeof map === "string" || Array.isArray(map)) throw new TypeError("expected a map, not a string or a list");
  return Object.keys(map ?? {});
}
