import type { AdmissionObject, AdmissionRequest } from "@gatewright/core";
import { getName } from "../objects/commands.ts";
import { indexDistances } from "../objects/distances.ts";
import { withIdentity } from "./attempt.ts";

/** The objects of one resource in the cases that the plugin allows. */
export interface AllowedObjects {
  readonly all: readonly AdmissionObject[];
  /** Returns the first object of this name that a case creates. */
  findCreated(name: string): AdmissionObject | undefined;
  /** Yields the objects that differ from `denied` in more than name and namespace, the most similar one first. */
  listNearest(denied: AdmissionObject): Iterable<AdmissionObject>;
}

const withoutIdentity = (object: AdmissionObject) => withIdentity(object, { metadata: { name: "" } });

/** @param requests - the allowed requests of one resource */
export function indexAllowedObjects(requests: readonly AdmissionRequest[]): AllowedObjects {
  const writes = requests.flatMap(({ operation, subResource, object }) =>
    subResource === undefined && object !== null ? [{ operation, object }] : [],
  );
  const all = writes.map(({ object }) => object);
  const creations = writes.filter(({ operation }) => operation === "CREATE");
  const creationsByName = Map.groupBy(creations, ({ object }) => getName(object));
  const getDistances = indexDistances(all);
  const getContentDistances = indexDistances(all.map(withoutIdentity));
  return {
    all,
    findCreated: (name) => creationsByName.get(name)?.[0]?.object,
    *listNearest(denied) {
      const distances = getDistances(denied);
      const contentDistances = getContentDistances(withoutIdentity(denied));
      for (const distance of new Set(distances.toSorted())) {
        yield* all.filter((_, index) => distances[index] === distance && contentDistances[index] !== 0);
      }
    },
  };
}
