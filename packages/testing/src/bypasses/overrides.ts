import type { AdmissionObject } from "@gatewright/core";
import { isEqualData } from "@gatewright/core/k8s";
import { describeChanges, getAt, listAt, type Path, setAt, toFieldName } from "../objects/changes.ts";
import { toCreateCommand } from "../objects/commands.ts";
import { findSpecPath } from "./containers.ts";
import { create, decides, describeUser, type Finding, isDenied, type Start, type Attempt } from "./attempt.ts";
import { createValidator } from "../objects/validation.ts";

/**
 * The fields of a Pod's `securityContext` that are only defaults for its containers.
 * Source: `DetermineEffectiveSecurityContext` in kubernetes/pkg/securitycontext, and the API reference
 */
const INHERITED = ["appArmorProfile", "runAsGroup", "runAsNonRoot", "runAsUser", "seLinuxOptions", "seccompProfile"];

/** Tries a denied value of the Pod's `securityContext` in the `securityContext` of a container. */
export async function findOverrides(attempt: Attempt, { written }: Start, denied: AdmissionObject): Promise<Finding[]> {
  const specPath = findSpecPath(written);
  if (specPath === undefined || listAt(written, [...specPath, "containers"]).length === 0) return [];
  const has = (path: Path, name: string) => getAt(written, [...path, "securityContext", name]) !== undefined;
  const first = [...specPath, "containers", 0];
  // A rule can be about a combination of the Pod's values, which then does not apply to this container.
  if (INHERITED.some((name) => has(specPath, name) && has(first, name))) return [];
  const findings: Finding[] = [];
  for (const name of INHERITED) {
    const field = ["securityContext", name];
    const podPath = [...specPath, ...field];
    const path = [...first, ...field];
    const key = `override ${toFieldName(field)}`;
    const value = getAt(denied, podPath);
    // The Pod's value has no effect on a container with its own value.
    if (value === undefined || has(first, name) || attempt.found.has(key)) continue;
    if (!isDenied(await create(attempt, setAt(written, podPath, value)))) continue;
    const object = setAt(written, path, value);
    if (!createValidator(written)(object)) continue;
    const result = await create(attempt, object);
    // A mutator may have fixed the container.
    if (!result.allowed || !isEqualData(getAt(result.object, path), value)) continue;
    if (await isIntended(attempt, specPath, field)) continue;
    findings.push({
      key,
      story: `${describeUser(attempt.request)} can ${describeChanges([{ path, value }])}, which overrides the value of the Pod`,
      commands: [toCreateCommand(object)],
      advice: [`The plugin denies this value only in ${toFieldName(podPath)}. Check each container, too.`],
    });
  }
  return findings;
}

/** Returns whether a container of an allowed case has a value that its Pod must not have. */
async function isIntended(attempt: Attempt, specPath: Path, field: Path): Promise<boolean> {
  for (const { subResource, object } of attempt.intended) {
    if (object === null || subResource !== undefined) continue;
    for (const container of listAt(object, [...specPath, "containers"])) {
      const value = getAt(container, field);
      if (value !== undefined && (await decides(attempt, object, setAt(object, [...specPath, ...field], value))))
        return true;
    }
  }
  return false;
}
