/** V8 preprocesses at most 250 characters of a search string, and can take quadratic time for a longer one. */
const MAX_NATIVE_LENGTH = 200;

/**
 * Replaces every occurrence of `search` in linear time. Long strings use the Knuth-Morris-Pratt algorithm.
 *
 * @param onScan - called with the number of characters before that algorithm runs, as it's slower than a native search
 */
export function replaceAll(
  text: string,
  search: string,
  replacement: string,
  onScan?: (length: number) => void,
): string {
  if (search.length <= MAX_NATIVE_LENGTH) return text.replaceAll(search, replacement);
  if (search.length > text.length || !text.includes(search.slice(0, MAX_NATIVE_LENGTH))) return text;
  onScan?.(text.length + search.length);

  // For each length of a partial match, the length of the next shorter one that ends at the same position.
  const fallbacks = new Int32Array(search.length + 1);
  const extendMatch = (matched: number, code: number): number => {
    let length = matched;
    while (search.charCodeAt(length) !== code) {
      if (length === 0) return 0;
      length = fallbacks[length] ?? 0;
    }
    return length + 1;
  };
  for (let index = 1; index < search.length; index++) {
    fallbacks[index + 1] = extendMatch(fallbacks[index] ?? 0, search.charCodeAt(index));
  }

  let result = "";
  let start = 0;
  let matched = 0;
  for (let index = 0; index < text.length; index++) {
    matched = extendMatch(matched, text.charCodeAt(index));
    if (matched < search.length) continue;
    result += text.slice(start, index + 1 - matched) + replacement;
    start = index + 1;
    matched = 0;
  }
  return result + text.slice(start);
}
