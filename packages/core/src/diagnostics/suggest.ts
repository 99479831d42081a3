/**
 * Returns the word in `known` that is most similar to `word`, or undefined if no word is similar. A word that differs
 * only in case counts as an exact match.
 *
 * @param maxDistance - number of allowed edits: insertions, deletions, replacements, and swaps of neighbours. By
 *   default, one for each three letters of `word`, and at least one
 * @internal
 */
export function findClosestMatch(
  word: string,
  known: Iterable<string>,
  maxDistance: number = Math.max(1, Math.floor(word.length / 3)),
): string | undefined {
  let best: string | undefined;
  let bestDistance = maxDistance + 1;
  for (const candidate of known) {
    const distance = candidate.toLowerCase() === word.toLowerCase() ? 0 : getEditDistance(word, candidate);
    if (distance < bestDistance) {
      best = candidate;
      bestDistance = distance;
    }
  }
  return best;
}

/**
 * Returns a hint for an unknown word, such as ` (did you mean "pods"?)`. Returns an empty string if no known word is
 * similar.
 * @internal
 */
export function suggestKey(word: string, known: Iterable<string>, maxDistance?: number): string {
  const suggestion = findClosestMatch(word, known, maxDistance);
  return suggestion === undefined ? "" : ` (did you mean "${suggestion}"?)`;
}

/**
 * Counts the edits that turn one word into another. A swap of two neighbouring letters is one edit (optimal string
 * alignment). Libraries such as leven count two, and so would not find `pods` for `pdos`.
 */
function getEditDistance(a: string, b: string): number {
  // `rows[i][j]` is the distance between the first `i` letters of `a` and the first `j` letters of `b`.
  const rows = [Array.from({ length: b.length + 1 }, (_, index) => index)];
  const distanceAt = (i: number, j: number) => rows[i]?.[j] as number;
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    rows.push(row);
    for (let j = 1; j <= b.length; j++) {
      const replaced = distanceAt(i - 1, j - 1) + (a[i - 1] === b[j - 1] ? 0 : 1);
      row.push(Math.min(replaced, distanceAt(i - 1, j) + 1, distanceAt(i, j - 1) + 1));
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      if (isSwap) row[j] = Math.min(distanceAt(i, j), distanceAt(i - 2, j - 2) + 1);
    }
  }
  return distanceAt(a.length, b.length);
}
