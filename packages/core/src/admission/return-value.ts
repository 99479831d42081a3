import { isRecord } from "../json/values.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import type { Phase } from "../webhook/endpoint.ts";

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
  if (Array.isArray(returned)) return returned.some((item) => isRecord(item) && "op" in item);
  const isKubernetesObject = isRecord(returned) && "kind" in returned && "metadata" in returned;
  return isKubernetesObject && returned !== object;
}
