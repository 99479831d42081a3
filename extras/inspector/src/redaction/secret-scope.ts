/**
 * Decides where the copies of a hidden value are hidden too. Ordinary values, such as `Always` or `512Mi`, occur in
 * other places by chance. A gap there would break the object, and a reader who guesses the gap learns the value.
 */

/**
 * - `anywhere`: in any text, even within a word
 * - `word`: as a whole word, unless a field has the same value
 * - `quote`: only where a plugin quotes it, unless the request shows the same value
 */
export type Scope = "anywhere" | "word" | "quote";

/**
 * - `secret`: a Secret's data, or a field such as `password`
 * - `credential`: a variable whose name suggests a secret
 * - `setting`: any other variable
 */
export type Source = "secret" | "credential" | "setting";

const MAX_READABLE_LENGTH = 100;

/** Up to this length, a password that is one word is likely to be a common one, such as `password` or `postgres`. */
const MAX_COMMON_LENGTH = 8;

const SEPARATOR = /[-_./:,=* ]/;

/** What can be between two separators. */
const WORDS = [
  // `Always`, `TCP`, `amd64`
  /(?:[A-Za-z][a-z]{0,14}|[A-Z]{1,12})\d{0,4}/,
  // `IfNotPresent`, `ClusterIP`
  /[A-Za-z][a-z]{1,14}(?:[A-Z][a-z]{1,14}){0,3}(?:[A-Z][a-z]{2,14}|IP|ID|In)/,
  // `8080`, `512Mi`
  /\d{1,12}[A-Za-z]{0,2}/,
  // `1h30m`
  /(?:\d{1,3}[hms]){2,3}/,
  // `k8s`
  /[a-z]\d{1,2}[a-z]/,
  // `v1beta1`
  /v\d(?:alpha|beta)\d/,
];
const WORD = new RegExp(`^(?:${WORDS.map(({ source }) => source).join("|")})?$`);

/** Matches letters that are random rather than a word. */
const UNPRONOUNCEABLE = /[b-df-hj-np-tv-xz]{6}/i;

/** Matches `hunter2`, but not `v1` or `amd64`. */
const NUMBERED_WORD = /[a-z]{3}\d{3}|[a-z]{4}\d\d|[a-z]{5}\d/i;

/** Matches `correct-horse` and a long word or number, but no path or host name. */
const PASSPHRASE = /^(?!.*[./]).*[a-z]{4}[-_ ][A-Z]?[a-z]{3}|^[a-z]{12,}$|^\d{9,}$/;

export function getScope(value: string, source: Source): Scope {
  if (!isReadable(value)) return "anywhere";
  if (NUMBERED_WORD.test(value)) return source === "setting" ? "word" : "anywhere";
  if (source === "secret" || PASSPHRASE.test(value)) return "word";
  return source === "credential" && value.length > MAX_COMMON_LENGTH && !value.startsWith("/") ? "word" : "quote";
}

/** Returns whether a value consists of words and numbers, as enums, quantities, paths and addresses do. */
function isReadable(value: string): boolean {
  return (
    value.length <= MAX_READABLE_LENGTH &&
    value.split(SEPARATOR).every((part) => WORD.test(part) && !UNPRONOUNCEABLE.test(part))
  );
}
