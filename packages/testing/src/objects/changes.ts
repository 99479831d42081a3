import { copyJson, getPath, isEqualData, isRecord } from "@gatewright/core/k8s";

export type Fields = Record<string, unknown>;
export type Path = readonly (string | number)[];

/** A field in which two objects differ. */
export interface Change {
  readonly path: Path;
  /** Undefined removes the field. */
  readonly value: unknown;
}

export const CONTAINER_LISTS = ["containers", "initContainers", "ephemeralContainers"];

/** Returns the same text for equal JSON values, whatever the order of their keys. */
export function toSortedJson(value: unknown): string {
  return JSON.stringify(value, (_key, member: unknown) =>
    isRecord(member) ? Object.fromEntries(Object.entries(member).sort(([a], [b]) => (a < b ? -1 : 1))) : member,
  );
}

export function listAt(value: unknown, path: Path): Fields[] {
  const list = getPath(value, ...path);
  return Array.isArray(list) ? (list as Fields[]) : [];
}

/**
 * Returns the changes that turn `from` into `to`. Containers are compared field by field, without their names. Other
 * lists are replaced as a whole, because a mix of two elements is often invalid.
 */
export function listChanges(from: unknown, to: unknown, path: Path = []): Change[] {
  if (isEqualData(from ?? null, to ?? null)) return [];
  if (CONTAINER_LISTS.includes(String(path.at(-1))) && Array.isArray(from) && Array.isArray(to)) {
    if (from.length !== to.length) return [{ path, value: to }];
    return (from as Fields[]).flatMap((container, index) =>
      listChanges(container, { ...(to[index] as Fields), name: container["name"] }, [...path, index]),
    );
  }
  // Treat a missing object as an empty one, so that each of its fields becomes a separate change.
  const [before, after] = [from ?? {}, to ?? {}];
  const keys = isRecord(before) && isRecord(after) ? Object.keys({ ...before, ...after }) : [];
  if (keys.length === 0) return [{ path, value: to ?? undefined }];
  return keys.flatMap((key) => listChanges(getPath(before, key), getPath(after, key), [...path, key]));
}

/** Returns a changed copy. An object that loses its last field is removed, too. */
export function applyChanges<T>(object: T, changes: readonly Change[]): T {
  const removals = changes.filter(({ value }) => value === undefined);
  const additions = changes.filter(({ value }) => value !== undefined);
  return copyJson(
    [...removals, ...additions].reduce<unknown>((result, { path, value }) => withValueAt(result, path, value), object),
  ) as T;
}

export const setAt = <T>(object: T, path: Path, value: unknown): T => applyChanges(object, [{ path, value }]);

/** Returns a copy of `target` that has the values of `source` in the fields of `changes`. */
export function copyFields<T>(target: T, changes: readonly Change[], source: unknown): T {
  return applyChanges(
    target,
    changes.map(({ path }) => ({ path, value: getPath(source, ...path) })),
  );
}

/** Returns a copy of `parent` with a value at a path, or undefined if that leaves it without fields. */
function withValueAt(parent: unknown, [key, ...childPath]: Path, value: unknown): unknown {
  if (key === undefined) return value;
  if (Array.isArray(parent)) {
    // Keep an element that loses its last field, so that the indexes of the others stay the same.
    return parent.map((item, index) => (index === key ? (withValueAt(item, childPath, value) ?? {}) : item));
  }
  const changed = { ...(parent as Fields), [key]: withValueAt(getPath(parent, key), childPath, value) };
  return Object.values(changed).some((member) => member !== undefined) ? changed : undefined;
}

/** Returns the paths of all fields, also of those in lists. Parents come before their children. */
export function listFields(value: unknown, path: Path = []): Path[] {
  if (Array.isArray(value)) return value.flatMap((item, index) => listFields(item, [...path, index]));
  if (!isRecord(value)) return [];
  return Object.entries(value).flatMap(([key, member]) => [[...path, key], ...listFields(member, [...path, key])]);
}

/** Returns a copy without a field. Unlike `setAt`, keeps an empty parent. */
export function omit<T>(object: T, path: Path): T {
  const copy = copyJson(object);
  const parent = getPath(copy, ...path.slice(0, -1));
  if (isRecord(parent)) delete parent[String(path.at(-1))];
  return copy;
}

/** Returns a path such as `spec.containers[0].image` or `metadata.labels["example.com/team"]`. */
export function formatPath(path: Path): string {
  const format = (key: string | number) => {
    if (typeof key === "number") return `[${key}]`;
    return /^[\w-]+$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`;
  };
  return path.map(format).join("").replace(/^\./, "");
}

/** Returns a path without indexes, such as `spec.containers.image`. It stays the same when a test case changes. */
export const toFieldName = (path: Path): string => path.filter((key) => typeof key === "string").join(".");

const MAX_SHOWN_VALUE_LENGTH = 60;

/** Returns a text such as `set spec.type to LoadBalancer`. */
export function describeChanges(changes: readonly Change[]): string {
  const describe = ({ path, value }: Change) => {
    if (value === undefined) return `remove ${formatPath(path)}`;
    const text = typeof value === "string" && /^\S+$/.test(value) ? value : JSON.stringify(value);
    return text.length > MAX_SHOWN_VALUE_LENGTH ? `change ${formatPath(path)}` : `set ${formatPath(path)} to ${text}`;
  };
  return changes.map(describe).join(" and ");
}

/** The changes for which a plugin denies an object. */
export interface Cause {
  /** A minimal set of changes that the plugin denies. */
  readonly denied: readonly [Change, ...Change[]];
  /** `denied`, plus any other changes that are needed to keep the object valid. */
  readonly changes: readonly Change[];
}

const MAX_CAUSES = 3;

/**
 * Separates the changes that cause a denial from unrelated ones, by calling the plugin without each of them. An object
 * can be denied for several independent reasons.
 */
export async function findCauses(
  candidates: readonly Change[],
  isDenied: (changes: readonly Change[]) => Promise<boolean>,
  isValid: (changes: readonly Change[]) => boolean,
): Promise<Cause[]> {
  const isValidAndDenied = async (changes: readonly Change[]) => isValid(changes) && (await isDenied(changes));
  const causes: Cause[] = [];
  let remaining = candidates;
  for (let count = 0; count < MAX_CAUSES; count++) {
    if (remaining.length === 0 || !(await isDenied(remaining))) break;
    const [first, ...others] = await minimize(remaining, isDenied);
    if (first === undefined) break;
    const denied = [first, ...others] as const;
    if (isValid(denied)) {
      causes.push({ denied, changes: denied });
    } else if (await isValidAndDenied(candidates)) {
      // On their own, the denied changes make the object invalid, so also keep the changes that they depend on.
      causes.push({ denied, changes: await minimize(candidates, isValidAndDenied, denied) });
    }
    remaining = remaining.filter((change) => !denied.includes(change));
  }
  return causes;
}

/** Drops each change that isn't `required`, as long as `isEnough` still holds for the remaining ones. */
async function minimize(
  candidates: readonly Change[],
  isEnough: (changes: readonly Change[]) => Promise<boolean>,
  required: readonly Change[] = [],
): Promise<readonly Change[]> {
  let kept = candidates;
  for (const change of candidates.toReversed()) {
    const fewer = kept.filter((other) => other !== change);
    if (!required.includes(change) && (await isEnough(fewer))) kept = fewer;
  }
  return kept;
}
