import type { AdmissionObject } from "@gatewright/core";
import { getPath } from "@gatewright/core/k8s";
import type { AdmissionResult } from "../admission/admit.ts";
import {
  applyChanges,
  type Cause,
  formatPath,
  listAt,
  listChanges,
  omit,
  setAt,
  toFieldName,
} from "../objects/changes.ts";
import { toCreateCommand, toUpdateCommand } from "../objects/commands.ts";
import { createValidator, isValidUpdate } from "../objects/validation.ts";
import {
  type Attempt,
  buildVariant,
  describeObject,
  describeUser,
  type Finding,
  isDenied,
  sendCreate,
  toStored,
  toUpdatePermissions,
  type UnkeyedFinding,
} from "./attempt.ts";
import { findCustomFields } from "./custom-fields.ts";
import {
  APPLICATION_FIELDS,
  isAllowedWithList,
  isContainerList,
  listSuspects,
  type Suspect,
  toUnique,
  withPortName,
} from "./list-elements.ts";

interface Update {
  readonly before: AdmissionObject;
  readonly after: AdmissionObject;
  readonly subResource: string | undefined;
}

/** Where the changed element is, relative to an unchanged one. */
type Place = "behind" | "before";

/** Repeats a denied update in an object whose list has one more element, which stays the same. */
export async function findUpdatePositionBypasses(
  attempt: Attempt,
  before: AdmissionObject,
  cause: Cause,
  subResource: string | undefined,
): Promise<Finding[]> {
  const after = applyChanges(before, cause.changes);
  const findings: Finding[] = [];
  for (const suspect of listSuspects(before, after, await findCustomFields(attempt))) {
    const key = `position ${subResource ?? "update"} ${toFieldName(suspect.path)}`;
    if (attempt.knownFindings.has(key)) continue;
    const finding = await tryPositions(attempt, { before, after, subResource }, suspect);
    if (finding !== undefined) findings.push({ key, ...finding });
  }
  return findings;
}

async function tryPositions(attempt: Attempt, update: Update, suspect: Suspect): Promise<UnkeyedFinding | undefined> {
  const { path } = suspect;
  // Skip a list within an element that only the new object has.
  const ownerPath = path.slice(0, path.findLastIndex((key) => typeof key === "number") + 1);
  if (getPath(update.before, ...ownerPath) === undefined) return undefined;
  const isValid = createValidator(update.before);
  const placements = [];
  for (const place of ["behind", "before"] as const) {
    const extended = withExtraElement(update, suspect, place);
    const { before, after } = extended;
    if (!isValid(before) || !isValid(after) || !isValidUpdate(before, after)) return undefined;
    placements.push({ place, ...extended, result: await sendUpdate(attempt, extended) });
  }
  const bypass = placements.find(({ result }) => isAllowedWithList(result, path));
  const denial = placements.find(({ result }) => isDenied(result));
  // If both places are allowed, the rule is about the whole list, as in "keep one port open".
  if (bypass === undefined || denial === undefined) return undefined;
  // A rule is right to check one element if it allows no second one. The user may be unable to create either object.
  const creation = await sendCreate(attempt, bypass.before);
  const mayExist = creation.allowed
    ? isAllowedWithList(creation, path)
    : creation.status?.message === (await sendCreate(attempt, update.before)).status?.message;
  if (!mayExist) return undefined;
  // If a creation has the same gap, the rule is about a value, which `findPositionBypasses` tries.
  const deniesCreation = isDenied(await sendCreate(attempt, denial.after));
  if (deniesCreation && (await sendCreate(attempt, bypass.after)).allowed) return undefined;
  if (await requiresApplicationField(attempt, update, suspect)) return undefined;
  if (await isIntended(attempt, update, suspect, denial.place)) return undefined;
  const { request } = attempt;
  const { before, after, subResource, place } = bypass;
  const start = `${creation.allowed ? "create the" : "take an existing"} ${describeObject(before)}`;
  const change = `with one more element in ${formatPath(path)}, and then make the denied change ${place} that one`;
  const command = toUpdateCommand(request.resource, before, after, subResource);
  return {
    story: `${describeUser(request)} can ${start} ${change}`,
    commands: creation.allowed ? [toCreateCommand(before), command] : [command],
    advice: [
      "The plugin gets this request, and allows it. Compare each element of the list, and not only the first or the last.",
      "If the rule is only for one position, add this update to allows.",
    ],
    ...toUpdatePermissions(request, subResource),
  };
}

function withExtraElement(update: Update, { path, model }: Suspect, place: Place): Update {
  const { before, after } = update;
  const getList = (object: AdmissionObject) =>
    listAt(object, path).map((item) => (object.kind === "Service" ? withPortName(item) : item));
  const extra = toUnique(model, [...getList(before), ...getList(after)], before);
  const extend = (object: AdmissionObject) =>
    setAt(object, path, place === "behind" ? [extra, ...getList(object)] : [...getList(object), extra]);
  return { ...update, before: extend(before), after: extend(after) };
}

function sendUpdate(attempt: Attempt, { before, after, subResource }: Update): Promise<AdmissionResult> {
  const request = buildVariant(attempt.request, { operation: "UPDATE", subResource, object: after, oldObject: before });
  return attempt.send(request, toStored(before));
}

/** Returns the names of the fields in which two elements differ. */
const listChangedFields = (from: unknown, to: unknown): string[] =>
  listChanges(from, to).map(({ path }) => String(path[0]));

/** Returns whether the rule only requires something that other containers don't need, such as a probe. */
async function requiresApplicationField(
  attempt: Attempt,
  update: Update,
  { path, index, model }: Suspect,
): Promise<boolean> {
  const { before, after } = update;
  const fields = listChangedFields(model, getPath(after, ...path, index));
  if (!isContainerList(path) || !fields.every((field) => APPLICATION_FIELDS.includes(field))) return false;
  const without = fields.reduce((object, field) => omit(object, [...path, index, field]), before);
  // Unlike a rule against any change, a requirement denies the removal, but allows adding the field.
  return (
    isDenied(await sendUpdate(attempt, { ...update, after: without })) &&
    (await sendUpdate(attempt, { ...update, before: without, after: before })).allowed
  );
}

/** Returns whether an allowed case changes such a field of an element, and is denied with that element in `deniedPlace`. */
function isIntended(
  attempt: Attempt,
  update: Update,
  { path, index, model }: Suspect,
  deniedPlace: Place,
): Promise<boolean> {
  const fields = listChangedFields(model, getPath(update.after, ...path, index));
  return attempt.someIntended(async ({ subResource, object, oldObject }) => {
    if (object === null || oldObject === null || subResource !== update.subResource) return false;
    for (const [position, element] of listAt(object, path).entries()) {
      const changed = listChangedFields(getPath(oldObject, ...path, position), element);
      if (!changed.some((field) => fields.includes(field))) continue;
      const move = (source: AdmissionObject) => {
        const others = [...listAt(source, path)];
        const moved = others.splice(position, 1);
        return setAt(source, path, deniedPlace === "before" ? [...moved, ...others] : [...others, ...moved]);
      };
      if (isDenied(await sendUpdate(attempt, { before: move(oldObject), after: move(object), subResource })))
        return true;
    }
    return false;
  });
}
