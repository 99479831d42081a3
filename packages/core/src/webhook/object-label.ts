import type { AdmissionRequest } from "../k8s/admission-review.ts";

/**
 * Returns whether a request is for a hook with this `objectLabel`. The old object counts too, so that removing the
 * label doesn't bypass the hook.
 */
export function hasObjectLabel({ object, oldObject }: AdmissionRequest, label: string | undefined): boolean {
  if (label === undefined) return true;
  return [object, oldObject].some((candidate) => Object.hasOwn(candidate?.metadata?.labels ?? {}, label));
}
