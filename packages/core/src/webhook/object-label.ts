import type { AdmissionRequest } from "../k8s/admission-review.ts";
import type { MatchCondition } from "./options.ts";

/**
 * Returns whether a request is for a hook with this `objectLabel`. The old object counts too, so that removing the
 * label doesn't bypass the hook.
 */
export function hasObjectLabel({ object, oldObject }: AdmissionRequest, label: string | undefined): boolean {
  if (label === undefined) return true;
  return [object, oldObject].some((candidate) => Object.hasOwn(candidate?.metadata?.labels ?? {}, label));
}

/** The name of the match condition that the registration derives from the `objectLabel` of hooks. @internal */
export const OBJECT_LABELS_CONDITION = "gatewright-object-labels";

/**
 * Returns the labels that a match condition tests for the `objectLabel` of hooks. The condition for exempt users can
 * test them too. Returns none for a condition that a user wrote.
 * @internal
 */
export function listObjectLabels({ name, expression }: MatchCondition): string[] {
  if (name !== OBJECT_LABELS_CONDITION && name !== "gatewright-not-exempt-users") return [];
  const tests = [...expression.matchAll(/"([^"]+)" in oldObject\.metadata\.labels/g)];
  return [...new Set(tests.map(([, label = ""]) => label))];
}
