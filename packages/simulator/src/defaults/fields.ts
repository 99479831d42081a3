/** Helpers for editing decoded objects in place. The objects aren't validated, so any field can have any type. */
import { asArray, asObject, isRecord, toCompactObject } from "@gatewright/core/k8s";

export type Fields = Record<string, unknown>;

/** Returns the elements of a list that are objects. */
export const asRecords = (list: unknown): Fields[] => asArray(list).filter(isRecord);

/** Returns the init containers and the regular containers of a Pod spec, but not its ephemeral containers. */
export const getContainers = (spec: Fields): Fields[] => [
  ...asRecords(spec["initContainers"]),
  ...asRecords(spec["containers"]),
];

/** Merges entries into an object's labels or annotations. */
export function addMetadata(object: Fields, field: "labels" | "annotations", added: Fields): void {
  const metadata = object["metadata"];
  if (isRecord(metadata)) metadata[field] = sortKeys({ ...asObject(metadata[field]), ...added });
}

/** Returns a map with its keys in the order in which Go writes them. */
export function sortKeys(map: Fields): Fields {
  return toCompactObject(Object.entries(map).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
