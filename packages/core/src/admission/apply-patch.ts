import jsonPatch from "fast-json-patch";
import type { PatchOperation } from "../json/json-patch.ts";
import type { KubernetesObject } from "../k8s/object.ts";

/** Returns a copy of an object with the changes of a JSON Patch. @internal */
export function applyPatch(object: unknown, patch: readonly PatchOperation[]): KubernetesObject {
  // The library puts values of the patch into the object, and values of an outcome can be frozen.
  const copy = JSON.parse(JSON.stringify(patch)) as jsonPatch.Operation[];
  return jsonPatch.applyPatch(object, copy, false, false).newDocument as KubernetesObject;
}
