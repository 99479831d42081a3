/** Returns the first item of each key. */
export function uniqueBy<T>(items: readonly T[], getKey: (item: T) => string): T[] {
  return [...Map.groupBy(items, getKey).values()].flatMap((group) => group.slice(0, 1));
}
