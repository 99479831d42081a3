import type { AdmissionObject } from "@gatewright/core";
import { getPath, isEqualData } from "@gatewright/core/k8s";
import { describeChanges, listAt, type Path, setAt, toFieldName } from "../objects/changes.ts";
import { toCreateCommand } from "../objects/commands.ts";
import { createValidator } from "../objects/validation.ts";
import {
  type Attempt,
  deniesOnlyVariant,
  describeUser,
  type Finding,
  isDenied,
  type Start,
  sendCreate,
} from "./attempt.ts";
import { findSpecPath } from "./containers.ts";

/**
 * The fields of a Pod's `securityContext` that are only defaults for its containers.
 * Source: `DetermineEffectiveSecurityContext` in kubernetes/pkg/securitycontext, and the API reference
 */
const INHERITED_FIELDS = [
  "appArmorProfile",
  "runAsGroup",
  "runAsNonRoot",
  "runAsUser",
  "seLinuxOptions",
  "seccompProfile",
];

/** Tries a denied value of the Pod's `securityContext` in the `securityContext` of a container. */
export async function findOverrideBypasses(
  attempt: Attempt,
  { written }: Start,
  denied: AdmissionObject,
): Promise<Finding[]> {
  const specPath = findSpecPath(written);
  if (specPath === undefined || listAt(written, [...specPath, "containers"]).length === 0) return [];
  const hasSecurityField = (path: Path, name: string) =>
    getPath(written, ...path, "securityContext", name) !== undefined;
  const firstContainer = [...specPath, "containers", 0];
  // Give up if the container already overrides one of the Pod's values: the rule may be about a combination of them,
  // which wouldn't apply to this container.
  const isOverridden = (name: string) => hasSecurityField(specPath, name) && hasSecurityField(firstContainer, name);
  if (INHERITED_FIELDS.some(isOverridden)) return [];
  const findings: Finding[] = [];
  for (const name of INHERITED_FIELDS) {
    const field = ["securityContext", name];
    const podPath = [...specPath, ...field];
    const containerPath = [...firstContainer, ...field];
    const key = `override ${toFieldName(field)}`;
    const value = getPath(denied, ...podPath);
    // Skip fields that the container sets itself, because the Pod's value doesn't affect it.
    if (value === undefined || hasSecurityField(firstContainer, name) || attempt.knownFindings.has(key)) continue;
    if (!isDenied(await sendCreate(attempt, setAt(written, podPath, value)))) continue;
    const object = setAt(written, containerPath, value);
    if (!createValidator(written)(object)) continue;
    const result = await sendCreate(attempt, object);
    // It's not a bypass if a mutator fixed the container.
    if (!result.allowed || !isEqualData(getPath(result.object, ...containerPath), value)) continue;
    if (await isIntended(attempt, specPath, field)) continue;
    const change = describeChanges([{ path: containerPath, value }]);
    findings.push({
      key,
      story: `${describeUser(attempt.request)} can ${change}, which overrides the value of the Pod`,
      commands: [toCreateCommand(object)],
      advice: [`The plugin denies this value only in ${toFieldName(podPath)}. Check each container, too.`],
    });
  }
  return findings;
}

/** Returns whether a container of an allowed case has a value that its Pod must not have. */
function isIntended(attempt: Attempt, specPath: Path, field: Path): Promise<boolean> {
  return attempt.someIntended(async ({ subResource, object }) => {
    if (object === null || subResource !== undefined) return false;
    for (const container of listAt(object, [...specPath, "containers"])) {
      const value = getPath(container, ...field);
      if (value === undefined) continue;
      const withPodValue = setAt(object, [...specPath, ...field], value);
      if (await deniesOnlyVariant(attempt, object, withPodValue)) return true;
    }
    return false;
  });
}
