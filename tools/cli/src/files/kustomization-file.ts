import { dirname, resolve } from "node:path";
import { getPath } from "@gatewright/core/k8s";
import { type Place, parseManifests } from "@gatewright/simulator/manifests";
import { readRegularFile } from "./read-regular-file.ts";

/** Matches the name of the file that tells kustomize how to build a folder. */
export const KUSTOMIZATION = /^(?:kustomization\.ya?ml|Kustomization)$/;

/** Fields that refer to manifests and to other kustomizations. */
export const RESOURCE_FIELDS = ["resources", "bases", "components"];
/** Fields that refer to kustomize's own configuration files. */
export const CONFIGURATION_FIELDS = ["generators", "transformers", "validators"];
/** Fields that refer to any other file. They are lowercase, to match the result of `normalizeField`. */
const FILE_FIELDS = ["crds", "configurations", "patchesstrategicmerge", "path", "files", "envs", "env"];
const PATH_FIELDS = [...RESOURCE_FIELDS, ...CONFIGURATION_FIELDS, ...FILE_FIELDS];

/** Folds a field name's case as Go's decoder does. Uppercasing first also turns `ſ` into `s`. */
export const normalizeField = (key: string): string => key.toUpperCase().toLowerCase();

/** The paths in a kustomization, or in another configuration file of kustomize. */
export interface Kustomization {
  readonly isComponent: boolean;
  readonly references: readonly Reference[];
}

/** A path or URL in a kustomization. */
export interface Reference {
  /** The normalized name of the field with the path, such as `resources`. */
  readonly field: string;
  /** The path as it is written, or a URL. */
  readonly text: string;
  readonly absolutePath: string;
  readonly place: Place;
}

/** @throws ManifestError if the file is not a regular file, or is not valid YAML */
export async function readKustomization(file: string): Promise<Kustomization> {
  const documents = parseManifests(file, (await readRegularFile(file)).toString());
  const references = documents.flatMap(({ object, locate }) =>
    findPaths(object).map(
      ({ field, text, pointer }): Reference => ({
        field,
        text,
        absolutePath: resolve(dirname(file), text),
        place: { file, line: 1, column: 1, ...locate?.(pointer) },
      }),
    ),
  );
  return { isComponent: getPath(documents[0]?.object, "kind") === "Component", references };
}

/** Finds the paths at any depth of a document. The items of a list count as values of the list's field. */
function findPaths(value: unknown, field = "", pointer = ""): { field: string; text: string; pointer: string }[] {
  if (typeof value === "string") {
    if (!PATH_FIELDS.includes(field)) return [];
    // Strip the key from a `files` entry such as `app.conf=production.conf`.
    return [{ field, text: value.replace(/^[^/=\n]*=/, ""), pointer }];
  }
  return Object.entries(value ?? {}).flatMap(([key, child]) =>
    findPaths(child, Array.isArray(value) ? field : normalizeField(key), `${pointer}/${key}`),
  );
}
