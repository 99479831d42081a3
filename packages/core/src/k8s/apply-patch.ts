import jsonPatch from "fast-json-patch";
import type { PatchOperation } from "../json/json-patch.ts";
import type { KubernetesObject } from "./object.ts";

/** Returns a copy of an object with the changes of a JSON Patch. @internal */
export function applyPatch(object: unknown, patch: readonly PatchOperation[]): KubernetesObject {
  // Copy the patch, because its values may be frozen and fast-json-patch inserts them by reference.
  const copy = JSON.parse(JSON.stringify(patch)) as jsonPatch.Operation[];
  return jsonPatch.applyPatch(object, copy, /* validateOperation */ false, /* mutateDocument */ false)
    .newDocument as KubernetesObject;
}
