/** Returns a function that finds the items that have at least one of some keys, in their original order. */
export function createIndex<Item, Key>(
  items: readonly Item[],
  listKeys: (item: Item) => readonly Key[],
): (keys: readonly Key[]) => Item[] {
  const entries = items.flatMap((item, position) => listKeys(item).map((key) => ({ key, position, item })));
  const byKey = Map.groupBy(entries, ({ key }) => key);
  return (keys) => {
    const found = [...new Set(keys)].flatMap((key) => byKey.get(key) ?? []).sort((a, b) => a.position - b.position);
    return [...new Set(found.map(({ item }) => item))];
  };
}
