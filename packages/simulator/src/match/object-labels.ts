import type { MatchCondition } from "@gatewright/core";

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
