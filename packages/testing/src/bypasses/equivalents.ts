import type { AdmissionObject } from "@gatewright/core";
import { getPath, isEqualData, isRecord } from "@gatewright/core/k8s";
import {
  type Change,
  copyFields,
  describeChanges,
  type Fields,
  listAt,
  listChanges,
  type Path,
  setAt,
  toFieldName,
} from "../objects/changes.ts";
import { toCreateCommand } from "../objects/commands.ts";
import { isKnownKind, toDefaulted } from "../objects/shapes.ts";
import { createValidator } from "../objects/validation.ts";
import { type Attempt, deniesOnlyVariant, describeUser, type Finding, isDenied, sendCreate } from "./attempt.ts";
import { EQUIVALENTS, type Equivalent, type Rewrite } from "./equivalents-table.ts";

/** The maximum number of parts of one object that the tester rewrites, for each equivalent. */
const MAX_PARTS = 4;

/** Tries other spellings of the denied object, and objects that only look like the allowed one. */
export async function findEquivalentBypasses(
  attempt: Attempt,
  denied: AdmissionObject,
  allowed: AdmissionObject | undefined,
): Promise<Finding[]> {
  const findings: Finding[] = [];
  for (const [name, equivalent] of Object.entries(EQUIVALENTS)) {
    const key = `equivalent ${name}`;
    const original = equivalent.isLookalike ? allowed : denied;
    if (original === undefined || attempt.knownFindings.has(key)) continue;
    for (const path of listMatchingPaths(original, equivalent).slice(0, MAX_PARTS)) {
      // In an unknown kind, only the metadata has a known meaning.
      if (!isKnownKind(original) && toFieldName(path) !== "metadata") continue;
      const object = await tryEquivalent(attempt, equivalent, original, path);
      if (object === undefined) continue;
      const verdict = equivalent.isLookalike ? "allowed" : "denied";
      const changes = describeRewrite(getPath(original, ...path) as Fields, getPath(object, ...path) as Fields, path);
      findings.push({
        key,
        story: `${describeUser(attempt.request)} can take the ${verdict} ${object.kind}, and ${changes}`,
        commands: [toCreateCommand(object)],
        advice: [equivalent.reason, "The plugin gets this request, and allows it."],
        isNote: equivalent.isNote === true,
      });
      break;
    }
  }
  return findings;
}

/** Describes the changes of a rewrite. A removed parent is named once, instead of each of its fields. */
function describeRewrite(before: Fields, after: Fields, path: Path): string {
  const changes = Object.keys({ ...before, ...after }).flatMap((key) =>
    key in after ? listChanges(before[key], after[key], [...path, key]) : [{ path: [...path, key], value: undefined }],
  );
  return describeChanges(changes);
}

/** Returns the rewritten object, if it bypasses the plugin. */
async function tryEquivalent(
  attempt: Attempt,
  equivalent: Equivalent,
  original: AdmissionObject,
  path: Path,
): Promise<AdmissionObject | undefined> {
  const part = getPath(original, ...path) as Fields;
  const apply = (rewrite: Rewrite) => setAt(original, path, { ...part, ...rewrite(part) });
  const object = apply(equivalent.rewrite);
  const isValid = createValidator(original);
  if (isEqualData(object, original) || !isValid(object)) return undefined;
  const result = await sendCreate(attempt, object);
  if (!result.allowed || equivalent.unless?.test(JSON.stringify(result.object))) return undefined;
  const changes = listChanges(part, getPath(object, ...path));
  // It's not a bypass if a mutator fixed the object.
  const defaultedChanges = withValuesFrom(changes, getPath(toDefaulted(object), ...path));
  if (!hasValues(getPath(result.object, ...path), defaultedChanges)) return undefined;
  if (equivalent.ifAllowed && !(await sendCreate(attempt, apply(equivalent.ifAllowed))).allowed) return undefined;
  if (equivalent.ifDenied && !isDenied(await sendCreate(attempt, apply(equivalent.ifDenied)))) return undefined;
  if (!equivalent.isLookalike && (await isElementRequired(attempt, original, path))) return undefined;
  return (await isIntended(attempt, equivalent, part, changes)) ? undefined : object;
}

/**
 * Returns whether the plugin also denies the object without the list element at `path`. Such a rule requires an element
 * instead of forbidding one, so a broader element isn't a bypass.
 */
async function isElementRequired(attempt: Attempt, denied: AdmissionObject, path: Path): Promise<boolean> {
  const [list, index] = [path.slice(0, -1), path.at(-1)];
  if (typeof index !== "number" || list.at(-1) === "containers") return false;
  const without = setAt(denied, list, listAt(denied, list).toSpliced(index, 1));
  return createValidator(denied)(without) && isDenied(await sendCreate(attempt, without));
}

/** Returns whether an allowed case has the rewritten values, and would be denied with the original ones. */
function isIntended(
  attempt: Attempt,
  equivalent: Equivalent,
  part: Fields,
  changes: readonly Change[],
): Promise<boolean> {
  return attempt.someIntended(async ({ subResource, object }) => {
    if (object === null || subResource !== undefined) return false;
    for (const path of listMatchingPaths(object, equivalent)) {
      const other = getPath(object, ...path);
      if (!hasValues(other, changes)) continue;
      if (equivalent.isLookalike) return true;
      const reverted = setAt(object, path, copyFields(other, changes, part));
      if (await deniesOnlyVariant(attempt, object, reverted)) return true;
    }
    return false;
  });
}

const withValuesFrom = (changes: readonly Change[], source: unknown) =>
  changes.map(({ path }) => ({ path, value: getPath(source, ...path) }));

const hasValues = (part: unknown, changes: readonly Change[]) =>
  changes.every(({ path, value }) => isEqualData(getPath(part, ...path) ?? null, value ?? null));

/** Returns the paths of the parts of an object to which an equivalent applies. */
function listMatchingPaths(object: AdmissionObject, equivalent: Equivalent, path: Path = []): Path[] {
  const value = getPath(object, ...path);
  if (Array.isArray(value)) return value.flatMap((_, index) => listMatchingPaths(object, equivalent, [...path, index]));
  if (!isRecord(value)) return [];
  const children = Object.keys(value).flatMap((key) => listMatchingPaths(object, equivalent, [...path, key]));
  return equivalent.at.test(`${object.kind} ${toFieldName(path)}`) ? [path, ...children] : children;
}
