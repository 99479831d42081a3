import { GatewrightError, toJsonPointer } from "../errors.ts";
import { type Container, isContainer, isPlain } from "./values.ts";

/** A review has a maximum nesting depth of 1,000, and its object starts on the third level. */
const MAX_DEPTH = 998;

/** Maximum number of objects and arrays that a mutator can add or change. */
const MAX_CHANGED = 2 ** 18;

/** The objects and arrays that mutators have added in earlier calls, unless the plugin had already frozen them. */
const addedEarlier = new WeakSet<object>();

type Path = (string | number)[];

interface Walk {
  readonly path: Path;
  /** Collected separately from `addedEarlier`, because one call can add the same value in several places. */
  readonly added: object[];
  changed: number;
  hasUndefined: boolean;
  sharedPath: string | undefined;
}

export interface Mutated<T> {
  /** The mutator's object, without the properties that it has set to undefined. */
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
  const walk: Walk = { path: [], added: [], changed: 0, hasUndefined: false, sharedPath: undefined };
  try {
    visitContainer(copy as Container, original, walk);
  } finally {
    for (const value of walk.added) addedEarlier.add(value);
  }
  // If undefined properties stayed, the next mutator's patch could replace a field that doesn't exist.
  const object = walk.hasUndefined ? (JSON.parse(JSON.stringify(copy)) as T) : copy;
  return { object, sharedPath: walk.sharedPath };
}

/** Returns whether `value` contains anything that `original` doesn't. */
function visitContainer(value: Container, original: unknown, walk: Walk): boolean {
  const { path } = walk;
  if (path.length >= MAX_DEPTH) {
    throw notJson([...path.slice(0, 8), "…"], "a circular reference, or a value nested more than 1,000 levels deep");
  }
  const before = isContainer(original) ? original : undefined;
  let isChanged = before === undefined;
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index++) {
      if (visitMember(index, value[index], before?.[index], walk)) isChanged = true;
    }
  } else if (isPlain(value)) {
    for (const key of Object.keys(value)) {
      if (value[key] === undefined) walk.hasUndefined = true;
      else if (visitMember(key, value[key], before?.[key], walk)) isChanged = true;
    }
  } else {
    throw notJson(path, `an instance of ${value.constructor?.name ?? "a class"}`);
  }
  if (isChanged) recordChange(value, walk);
  Object.freeze(value);
  return isChanged;
}

function visitMember(key: string | number, value: unknown, original: unknown, walk: Walk): boolean {
  // A hole in an array and a method such as `toString` also equal their "original", but aren't part of the request.
  if (value === original && value !== undefined && typeof value !== "function") return false;
  const { path } = walk;
  path.push(key);
  if (typeof key === "string" && !key.isWellFormed()) throw notJson(path, "a lone surrogate");
  let isChanged = value !== original;
  if (isContainer(value)) isChanged = visitContainer(value, original, walk);
  else assertJsonPrimitive(value, path);
  path.pop();
  return isChanged;
}

function recordChange(value: Container, walk: Walk): void {
  // A few objects that refer to each other repeatedly would expand into a patch with millions of values.
  if (++walk.changed > MAX_CHANGED) {
    throw notJson(walk.path.slice(0, 1), `more than ${MAX_CHANGED} changed objects and lists`);
  }
  if (!Object.isFrozen(value)) walk.added.push(value);
  // Parents are recorded after their members, so the path ends up at the value that needs cloning.
  else if (addedEarlier.has(value) && Object.keys(value).length > 0) walk.sharedPath = toJsonPointer(...walk.path);
}

function assertJsonPrimitive(value: unknown, path: Path): void {
  if (value === null || typeof value === "boolean") return;
  if (typeof value === "string") {
    if (!value.isWellFormed()) throw notJson(path, "a string with a lone surrogate");
  } else if (!Number.isFinite(value)) {
    throw notJson(path, typeof value === "number" ? String(value) : typeof value);
  }
}

function notJson(path: Path, description: string): GatewrightError {
  const message = `${toJsonPointer(...path)} was set to ${description}, which JSON does not support`;
  return new GatewrightError("GW_PATCH_NOT_JSON", message);
}
