import type { AdmissionObject } from "@gatewright/core";
import {
  applyChanges,
  type Change,
  copyFields,
  describeChanges,
  findCauses,
  formatPath,
  getAt,
  listChanges,
  toFieldName,
} from "../objects/changes.ts";
import { getName, kubectl, toCreateCommand, toKubectlName, toUpdateCommand } from "../objects/commands.ts";
import { findWriters } from "../objects/fields.ts";
import { createValidator, isValidUpdate } from "../objects/validation.ts";
import {
  create,
  describeObject,
  describeUser,
  explainAllowed,
  type Finding,
  isDenied,
  toStored,
  toUpdatePermissions,
  type Attempt,
  vary,
} from "./attempt.ts";

/**
 * Removes the label or annotation that protects an object, and retries the denied request. Other fields are left alone,
 * because they are usually preconditions, as in "scale to zero before you delete".
 *
 * @param target - the result of the denied update, or null for a deletion
 */
export async function findProtections(
  attempt: Attempt,
  stored: AdmissionObject,
  target: AdmissionObject | null,
): Promise<Finding[]> {
  const { request } = attempt;
  const { resource } = request;
  const toRequest = (oldObject: AdmissionObject, object: AdmissionObject | null, subResource?: string) =>
    vary({ ...request, options: null }, { operation: object ? "UPDATE" : "DELETE", subResource, object, oldObject });
  const send = (oldObject: AdmissionObject, object: AdmissionObject | null) =>
    attempt.send(toRequest(oldObject, object), toStored(oldObject));
  const retry = (changes: readonly Change[]) =>
    send(applyChanges(stored, changes), target && applyChanges(target, changes));
  const denial = await send(stored, target);
  if (!isDenied(denial)) return [];
  const isValid = (object: AdmissionObject) => createValidator(stored)(object) && isValidUpdate(stored, object);
  const { labels, annotations } = stored.metadata ?? {};
  const removals = listChanges({ labels, annotations }, {}, ["metadata"]).filter(
    ({ path }) => target === null || getAt(target, path) === getAt(stored, path),
  );
  const [cause] = await findCauses(
    removals,
    async (changes) => (await retry(changes)).allowed,
    (changes) => isValid(applyChanges(stored, changes)),
  );
  if (cause === undefined) return [];
  const { path } = cause.denied[0];
  if (recommendsRemoval(denial.status?.message ?? "", String(path.at(-1)))) return [];
  const isProtected = (object: unknown) => getAt(object, path) === getAt(stored, path);
  if (attempt.intended.some(({ object, oldObject }) => object && isProtected(oldObject) && !isProtected(object)))
    return [];

  for (const writer of findWriters(resource, path) ?? []) {
    const subResource = writer === "update" ? undefined : writer;
    // A plugin can deny the removal, but allow another value.
    for (const value of [undefined, "false", ""]) {
      const changes = cause.changes.map((change) => ({ ...change, value }));
      const unprotected = applyChanges(stored, changes);
      const update = toRequest(stored, unprotected, subResource);
      const result = await attempt.send(update, toStored(stored));
      if (!result.allowed || isProtected(result.object)) continue;
      const { allowed, object: changed } = await retry(changes);
      if (!allowed) continue;
      const commands = [toUpdateCommand(resource, stored, unprotected, subResource)];
      if (target === null || changed === null) {
        commands.push(kubectl(stored, ["delete", toKubectlName(resource, stored), getName(stored), "--wait=false"]));
      } else {
        // Opting out of a rule is not a bypass, unless the changed object can get its label back.
        const restored = await send(changed, copyFields(changed, changes, stored));
        if (!restored.allowed || !isDenied(await send(stored, restored.object))) continue;
        const between = applyChanges(target, changes);
        commands.push(toUpdateCommand(resource, unprotected, between), toUpdateCommand(resource, between, target));
      }
      const action = target === null ? "delete the object" : "make the denied update, and restore the value";
      const hint = `Deny an UPDATE that removes or changes ${formatPath(path)}, and allow unrelated updates.`;
      const finding: Finding = {
        key: subResource ? `${subResource} ${toFieldName(path.slice(0, 2))}` : `unprotect ${toFieldName(path)}`,
        story: `${describeUser(request)} can take the protected ${describeObject(stored)}, ${describeChanges(changes)}, and then ${action}`,
        commands: [...((await create(attempt, stored)).allowed ? [toCreateCommand(stored)] : []), ...commands],
        advice: [explainAllowed(attempt, update, result, hint)],
        ...toUpdatePermissions(request, subResource),
        ...(target === null && !subResource && { permissions: `patch and delete ${resource.resource}` }),
      };
      return [finding];
    }
  }
  return [];
}

/** Returns whether a denial tells the user how to lift the protection. Such a rule only guards against accidents. */
function recommendsRemoval(message: string, key: string): boolean {
  const subject = `(?:label|annotation|it first|${key.replaceAll(/\W/g, "\\$&")})`;
  const instruction = `(?<!(?:not|n't|can|may|never) )\\b(?:remove|unset|set) (?:(?:the|its|this) )?\\W?${subject}`;
  return new RegExp(`${instruction}|kubectl (?:label|annotate)`, "i").test(message);
}
