import type { AdmissionObject, AdmissionRequest } from "@gatewright/core";
import { getPath } from "@gatewright/core/k8s";
import type { AdmissionResult } from "../admission/admit.ts";
import {
  applyChanges,
  type Change,
  copyFields,
  describeChanges,
  findCauses,
  formatPath,
  listChanges,
  type Path,
  toFieldName,
} from "../objects/changes.ts";
import { kubectl, toCreateCommand, toTarget, toUpdateCommand } from "../objects/commands.ts";
import { findWriters } from "../objects/fields.ts";
import { createValidator, isValidUpdate } from "../objects/validation.ts";
import {
  type Attempt,
  buildVariant,
  describeObject,
  describeUser,
  explainAllowed,
  type Finding,
  isDenied,
  sendCreate,
  toStored,
  toUpdatePermissions,
} from "./attempt.ts";

/** An update or a deletion that the plugin denies. */
interface DeniedWrite {
  readonly stored: AdmissionObject;
  /** Null for a deletion. */
  readonly target: AdmissionObject | null;
}

/** An update that removes or changes the protecting label or annotation at `path`. */
interface Unprotection {
  readonly path: Path;
  readonly changes: readonly Change[];
  readonly subResource: string | undefined;
}

/**
 * Removes the label or annotation that protects an object, and retries the denied request. Other fields are left alone,
 * because they are usually preconditions, as in "scale to zero before you delete".
 *
 * @param target - the result of the denied update, or null for a deletion
 */
export async function findProtectionBypasses(
  attempt: Attempt,
  stored: AdmissionObject,
  target: AdmissionObject | null,
): Promise<Finding[]> {
  const write = { stored, target };
  const denial = await sendWrite(attempt, stored, target);
  if (!isDenied(denial)) return [];
  const isValid = (object: AdmissionObject) => createValidator(stored)(object) && isValidUpdate(stored, object);
  const { labels, annotations } = stored.metadata ?? {};
  const removals = listChanges({ labels, annotations }, {}, ["metadata"]).filter(
    ({ path }) => target === null || getPath(target, ...path) === getPath(stored, ...path),
  );
  // `findCauses` minimizes changes for any predicate. Here, it finds the fewest removals that get the write allowed.
  const [cause] = await findCauses(
    removals,
    async (changes) => (await retryWrite(attempt, write, changes)).allowed,
    (changes) => isValid(applyChanges(stored, changes)),
  );
  if (cause === undefined) return [];
  const { path } = cause.denied[0];
  if (recommendsRemoval(denial.status?.message ?? "", String(path.at(-1)))) return [];
  const isProtected = (object: unknown) => getPath(object, ...path) === getPath(stored, ...path);
  const liftsProtection = ({ object, oldObject }: AdmissionRequest) =>
    object !== null && isProtected(oldObject) && !isProtected(object);

  for (const writer of findWriters(attempt.request.resource, path) ?? []) {
    const subResource = writer === "update" ? undefined : writer;
    // Also try other values, because a plugin may deny only the removal.
    for (const value of [undefined, "false", ""]) {
      const changes = cause.changes.map((change) => ({ ...change, value }));
      const finding = await tryUnprotection(attempt, write, { path, changes, subResource });
      if (finding === undefined) continue;
      return attempt.knownFindings.has(finding.key) || (await attempt.someIntended(liftsProtection)) ? [] : [finding];
    }
  }
  return [];
}

/** Returns a finding if the plugin allows both the update that lifts the protection, and then the denied write. */
async function tryUnprotection(
  attempt: Attempt,
  write: DeniedWrite,
  { path, changes, subResource }: Unprotection,
): Promise<Finding | undefined> {
  const { request } = attempt;
  const { resource } = request;
  const { stored, target } = write;
  const unprotected = applyChanges(stored, changes);
  const update = toWriteRequest(request, stored, unprotected, subResource);
  const result = await attempt.send(update, toStored(stored));
  const isStillProtected = getPath(result.object, ...path) === getPath(stored, ...path);
  if (!result.allowed || isStillProtected) return undefined;
  const { allowed, object: changed } = await retryWrite(attempt, write, changes);
  if (!allowed) return undefined;

  const commands = [toUpdateCommand(resource, stored, unprotected, subResource)];
  if (target === null || changed === null) {
    commands.push(kubectl(stored, ["delete", ...toTarget(resource, stored), "--wait=false"]));
  } else {
    // Opting out of a rule is not a bypass, unless the changed object can get its label back.
    const restored = await sendWrite(attempt, changed, copyFields(changed, changes, stored));
    if (!restored.allowed || !isDenied(await sendWrite(attempt, stored, restored.object))) return undefined;
    const intermediate = applyChanges(target, changes);
    commands.push(
      toUpdateCommand(resource, unprotected, intermediate),
      toUpdateCommand(resource, intermediate, target),
    );
  }
  if ((await sendCreate(attempt, stored)).allowed) commands.unshift(toCreateCommand(stored));

  const user = describeUser(request);
  const action = target === null ? "delete the object" : "make the denied update, and restore the value";
  const hint = `Deny an UPDATE that removes or changes ${formatPath(path)}, and allow unrelated updates.`;
  return {
    // A subresource exposes all labels or all annotations at once, so its key doesn't name a single one.
    key: subResource ? `${subResource} ${toFieldName(path.slice(0, 2))}` : `unprotect ${toFieldName(path)}`,
    story: `${user} can take the protected ${describeObject(stored)}, ${describeChanges(changes)}, and then ${action}`,
    commands,
    advice: [explainAllowed(attempt, update, result, hint)],
    ...toUpdatePermissions(request, subResource),
    ...(target === null && !subResource && { permissions: `patch and delete ${resource.resource}` }),
  };
}

/** Builds an UPDATE, or a DELETE if `object` is null. */
function toWriteRequest(
  request: AdmissionRequest,
  oldObject: AdmissionObject,
  object: AdmissionObject | null,
  subResource?: string,
): AdmissionRequest {
  const operation = object ? "UPDATE" : "DELETE";
  return buildVariant({ ...request, options: null }, { operation, subResource, object, oldObject });
}

function sendWrite(
  attempt: Attempt,
  oldObject: AdmissionObject,
  object: AdmissionObject | null,
): Promise<AdmissionResult> {
  return attempt.send(toWriteRequest(attempt.request, oldObject, object), toStored(oldObject));
}

/** Sends the denied write again, with `changes` applied to both of its objects. */
function retryWrite(
  attempt: Attempt,
  { stored, target }: DeniedWrite,
  changes: readonly Change[],
): Promise<AdmissionResult> {
  return sendWrite(attempt, applyChanges(stored, changes), target && applyChanges(target, changes));
}

/** Returns whether a denial tells the user how to lift the protection. Such a rule only guards against accidents. */
function recommendsRemoval(message: string, key: string): boolean {
  const subject = `(?:label|annotation|it first|${key.replaceAll(/\W/g, "\\$&")})`;
  // Matches "remove the label", but not "do not remove the label" or "only admins can remove the label".
  const instruction = `(?<!(?:not|n't|can|may|never) )\\b(?:remove|unset|set) (?:(?:the|its|this) )?\\W?${subject}`;
  return new RegExp(`${instruction}|kubectl (?:label|annotate)`, "i").test(message);
}
