import { isRecord } from "../../json/values.ts";
import type { AdmissionRequest } from "../../k8s/admission-review.ts";
import type { Phase } from "../../webhook/endpoint.ts";

/**
 * Returns an error message if a handler tried to allow, deny or change a request by its return value, such as `false`.
 * Such a value has no effect.
 */
export function findReturnIssue(returned: unknown, request: AdmissionRequest, phase: Phase): string | undefined {
  // Tolerate most values from a mutator, which may return one by accident: `({ object }) => (object.a = 1)`.
  const isDecision =
    phase === "mutate" ? returned === false || (isRecord(returned) && "allowed" in returned) : returned !== undefined;
  if (isDecision) {
    return "the handler returned a value, but a return value does not deny a request: call context.deny() instead";
  }
  if (phase === "mutate" && isCopyOrPatch(returned, request)) {
    return (
      "the handler returned an object or a JSON Patch, but return values are ignored: " +
      "modify request.object in place instead"
    );
  }
  return undefined;
}

function isCopyOrPatch(returned: unknown, { object }: AdmissionRequest): boolean {
  if (!isRecord(returned)) return isPatch(returned);
  if ("kind" in returned && "metadata" in returned) return returned !== object;
  if (!isPatch(returned["patch"]) && returned["patchType"] !== "JSONPatch") return false;
  // A custom resource can have these fields too, and `Object.assign(object.spec, …)` returns them.
  return Object.keys(returned).every((key) => key === "patch" || key === "patchType") && !contains(object, returned);
}

function isPatch(value: unknown): boolean {
  return Array.isArray(value) && value.some((item) => isRecord(item) && "op" in item);
}

function contains(root: unknown, part: object): boolean {
  // The loop also visits the objects that it adds, each once, so a circular reference is harmless.
  const objects = new Set([root]);
  for (const object of objects) {
    for (const member of Object.values(object ?? {})) {
      // Keep numbers out of the set, because a user can choose ones whose hashes collide.
      if (typeof member === "object") objects.add(member);
    }
  }
  return objects.has(part);
}
