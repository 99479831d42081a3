/** An escaped lone surrogate. Escaped backslashes also match, so that the text after one isn't taken for an escape. */
const SURROGATE_OR_BACKSLASH = /\\(?:ud[89a-f]..|\\)/g;

/** Characters that JSON leaves unescaped, and that YAML rejects or reads as line breaks. */
const UNSAFE_IN_YAML = /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g;

/** A key of an object, or another string, in the output of `JSON.stringify`. */
const JSON_STRING = /"[^"\\]*(?:\\.[^"\\]*)*":?/g;

/** YAML allows longer keys only after a question mark. */
const MAX_KEY_LENGTH = 1_024;

/**
 * Serializes an object for server-side apply, which the API server parses as YAML. The stored object is the same as
 * after a request in JSON. In both, a lone surrogate becomes U+FFFD, because UTF-8 cannot encode it.
 * @internal
 */
export function toApplyPatch(object: object): string {
  return JSON.stringify(object)
    .replace(SURROGATE_OR_BACKSLASH, (escape) => (escape === "\\\\" ? escape : "\ufffd"))
    .replace(UNSAFE_IN_YAML, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`)
    .replace(JSON_STRING, (text) => (text.endsWith(":") && text.length > MAX_KEY_LENGTH ? `? ${text}` : text));
}
