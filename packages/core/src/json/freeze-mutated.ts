import { GatewrightError, toJsonPointer } from "../diagnostics/errors.ts";
import { copyShallow } from "./clone.ts";
import { type Container, isContainer, isPlain, isRecord } from "./values.ts";

/** A review has a maximum nesting depth of 1,000, and its object starts on the third level. */
const MAX_DEPTH = 998;

/** Number of keys of a path to show in the error for excessive nesting. */
const REPORTED_DEPTH = 8;

/** Maximum number of objects and arrays that a mutator can add or change. */
const MAX_CHANGED = 2 ** 18;

/** The objects and arrays that mutators have added in earlier calls, unless the plugin had already frozen them. */
const addedEarlier = new WeakSet<object>();

type Path = (string | number)[];

/** The state of one traversal of a mutator's object. */
interface Walk {
  /** The keys that lead to the value that is being visited. */
  readonly path: Path;
  /** Collected separately from `addedEarlier`, because one call can add the same value in several places. */
  readonly added: object[];
  changedCount: number;
  sharedPath: string | undefined;
}

export interface Mutated<T> {
  /** The result as plain JSON. It shares unchanged parts with the original, so that fast-json-patch can skip them. */
  readonly object: T;
  /** The JSON Pointer of a value that an earlier call has also added, such as a constant that wasn't cloned. */
  readonly sharedPath: string | undefined;
}

/**
 * Freezes the copy that a mutator has edited, and checks that its changes are JSON. Freezing makes two bugs throw: a
 * write after the mutator has finished, and a write to a constant that it added in an earlier request.
 *
 * @throws GatewrightError `GW_PATCH_NOT_JSON`, with the path of the value
 */
export function freezeMutated<T extends object>(copy: T, original: T): Mutated<T> {
  const walk: Walk = { path: [], added: [], changedCount: 0, sharedPath: undefined };
  try {
    const object = visit(copy, original, walk) as T;
    return { object, sharedPath: walk.sharedPath };
  } finally {
    for (const value of walk.added) addedEarlier.add(value);
  }
}

/** Validates and freezes `value`. Returns `original` if `value` equals it, and otherwise a snapshot of `value`. */
function visit(value: unknown, original: unknown, walk: Walk): unknown {
  if (!isContainer(value)) return expectJsonPrimitive(value, walk.path);
  if (walk.path.length >= MAX_DEPTH) {
    throw createNotJsonError(
      [...walk.path.slice(0, REPORTED_DEPTH), "…"],
      "a circular reference, or a value nested more than 1,000 levels deep",
    );
  }
  const result = Array.isArray(value)
    ? visitArray(value, Array.isArray(original) ? original : [], walk)
    : visitObject(value, isRecord(original) ? original : {}, walk);
  if (result !== original) recordChange(value, walk);
  Object.freeze(value);
  return result;
}

function visitArray(array: unknown[], original: unknown[], walk: Walk): unknown[] {
  let result = array.length === original.length ? original : original.slice(0, array.length);
  for (let index = 0; index < array.length; index++) {
    const item = visitMember(index, array[index], original[index], walk);
    if (item === original[index]) continue;
    if (result === original) result = original.slice();
    result[index] = item;
  }
  return result;
}

function visitObject(object: Container, original: Container, walk: Walk): Container {
  if (!isPlain(object)) throw createInstanceError(walk.path, object);
  // Most objects are unchanged, so nothing is allocated until there is a difference.
  let changes: Map<string, unknown> | undefined;
  let definedCount = 0;
  for (const key in object) {
    const value = object[key];
    if (value === undefined || !Object.prototype.hasOwnProperty.call(object, key)) continue;
    definedCount++;
    // Don't mistake the original's prototype for a member.
    const before = key === "__proto__" && !Object.hasOwn(original, key) ? undefined : original[key];
    const member = visitMember(key, value, before, walk);
    if (member !== before) (changes ??= new Map()).set(key, member);
  }
  if (changes === undefined && definedCount === countDefined(original)) return original;

  const result = copyShallow(object);
  for (const key of Object.keys(result)) {
    if (!key.isWellFormed()) throw createNotJsonError([...walk.path, key], "a lone surrogate");
    if (result[key] === undefined) delete result[key];
    else result[key] = changes?.has(key) ? changes.get(key) : original[key];
  }
  return result;
}

function visitMember(key: string | number, value: unknown, original: unknown, walk: Walk): unknown {
  // Skip unchanged values, except for array holes and inherited methods, which only appear to be in the original.
  if (value === original && value !== undefined && typeof value !== "function") return original;
  walk.path.push(key);
  const result = visit(value, original, walk);
  walk.path.pop();
  return result;
}

function countDefined(object: Container): number {
  let count = 0;
  for (const key in object) if (object[key] !== undefined) count++;
  return count;
}

/** Counts a new or changed container, and detects whether an earlier call has added the same one. */
function recordChange(value: Container, walk: Walk): void {
  // Cap the changes, because a few objects that refer to each other repeatedly can expand into millions of values.
  if (++walk.changedCount > MAX_CHANGED) {
    throw createNotJsonError(walk.path.slice(0, 1), `more than ${MAX_CHANGED} changed objects and lists`);
  }
  if (!Object.isFrozen(value)) {
    walk.added.push(value);
  } else if (addedEarlier.has(value) && Object.keys(value).length > 0) {
    // An empty value doesn't count, because it has no data that could leak.
    // Parents are recorded after their members, so the path ends up at the value that needs cloning.
    walk.sharedPath = toJsonPointer(...walk.path);
  }
}

function expectJsonPrimitive(value: unknown, path: Path): unknown {
  if (typeof value === "string" && !value.isWellFormed()) {
    throw createNotJsonError(path, "a string with a lone surrogate");
  }
  if (value === null || typeof value === "string" || typeof value === "boolean" || Number.isFinite(value)) return value;
  throw createNotJsonError(path, typeof value === "number" ? String(value) : typeof value);
}

function createInstanceError(path: Path, instance: object): GatewrightError {
  let advice = "use a plain object, such as an object literal or JSON.parse(JSON.stringify(value))";
  if (instance instanceof Promise) advice = "await it";
  if (instance instanceof Date) advice = "use toISOString()";
  // `JSON.stringify` would silently turn a Map or a Set into `{}`.
  if (Symbol.iterator in instance) advice = "convert it to an array, a string or a plain object";
  return createNotJsonError(path, `an instance of ${instance.constructor?.name ?? "a class"}`, advice);
}

function createNotJsonError(path: Path, description: string, advice?: string): GatewrightError {
  const message = `${toJsonPointer(...path)} was set to ${description}, which JSON does not support`;
  return new GatewrightError("GW_PATCH_NOT_JSON", advice === undefined ? message : `${message}: ${advice}`);
}
