/** Matches up to four plain words, such as `service`, `runAsUser` or `kubernetes.io`. */
export const PLAIN_WORDS = /^[A-Za-z][a-z]{1,14}(?:[A-Z./-][a-z]{1,14}){0,3}$/;

/** How far a name is followed in each direction. */
const MAX_REACH = 200;

/** Matches the part of a name before `lastIndex`. An escaped line break, as in JSON, isn't part of it. */
const NAME_START = new RegExp(String.raw`(?<=((?:(?<!\\)\w(?:\[\d{1,5}\])?[./-]?){0,${MAX_REACH}}))`, "y");
const NAME_END = new RegExp(String.raw`(?:[./-]?\w){0,${MAX_REACH}}`, "y");

/** Returns the name or path that a part of a text belongs to, such as `app.kubernetes.io/name` for `kubernetes`. */
export function findEnclosingName(text: string, start: number, end: number): string {
  NAME_START.lastIndex = start;
  NAME_END.lastIndex = end;
  return `${NAME_START.exec(text)?.[1] ?? ""}${text.slice(start, end)}${NAME_END.exec(text)?.[0] ?? ""}`;
}

export function isFieldPath(name: string): boolean {
  return /^(?:spec|metadata|status)[./]/.test(name);
}
