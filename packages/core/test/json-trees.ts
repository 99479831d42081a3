// Random JSON objects, and random edits. Tests apply the same edits to a mutator's copy and to a reference.
import * as fc from "fast-check";

export type Json = null | boolean | number | string | Json[] | { [key: string]: Json };

/** Generates random keys for JSON objects. Some are ordinary, and some often cause errors, such as `__proto__`. */
const keys = fc.constantFrom(
  "a",
  "b",
  "name",
  "__proto__",
  "constructor",
  "toString",
  "hasOwnProperty",
  "length",
  "",
  "/",
  "~",
  "~1",
  "a/b",
  "~0~",
  "0",
  "1",
  "-",
  "é",
  "\u0000",
  "toJSON",
);

/** Sets a property of an object or array, even the property `__proto__`. */
export function put(target: object, key: string | number, value: unknown): void {
  Object.defineProperty(target, key, {
    value,
    configurable: true,
    enumerable: true,
    writable: true,
  });
}

/** Generates random JSON objects with a few dozen nested values. Their numbers and strings come from `leaves`. */
export function objects<T>(leaves: fc.Arbitrary<T>): fc.Arbitrary<{ [key: string]: T | object }> {
  const { object } = fc.letrec<{ value: unknown; object: object }>((tie) => ({
    value: fc.oneof(
      { depthSize: "small", withCrossShrink: true },
      leaves,
      fc.array(tie("value"), { maxLength: 4 }),
      tie("object"),
    ),
    object: fc.array(fc.tuple(keys, tie("value")), { maxLength: 5 }).map((entries) => {
      const result = {};
      for (const [key, value] of entries) put(result, key, value);
      return result;
    }),
  }));
  return object as fc.Arbitrary<{ [key: string]: T | object }>;
}

const EDIT_KINDS = [
  "set",
  "replace",
  "delete",
  "push",
  "unshift",
  "pop",
  "shift",
  "splice",
  "reverse",
  "sort",
  "truncate",
  "move",
  "copyMember",
  "swap",
  "spread",
  "map",
  "assign",
] as const;

export type EditKind = (typeof EDIT_KINDS)[number];

/** Random change of a JSON object, as a plugin could make it. Its numbers wrap around, so any value is valid. */
export interface Edit {
  kind: EditKind;
  /** Selects the nested object or array to change. */
  at: number;
  /** Selects an existing key or item, or the value to move. */
  from: number;
  key: string;
  value: unknown;
}

/** Generates lists of random changes for a JSON object. New values in the object come from `values`. */
export function edits(values: fc.Arbitrary<unknown>, kinds: readonly EditKind[] = EDIT_KINDS): fc.Arbitrary<Edit[]> {
  return fc.array(
    fc.record({
      kind: fc.constantFrom(...kinds),
      at: fc.nat(),
      from: fc.nat(),
      key: keys,
      value: values,
    }),
    { maxLength: 8 },
  );
}

type Container = unknown[] | Record<string, unknown>;

/** An object or array in a tree, and where it is. The root has no `parent` and no `name`. */
interface Place {
  container: Container;
  parent: Container | undefined;
  name: string | undefined;
}

/** Bounds the search, because values that are in several places can make a tree grow exponentially. */
const MAX_PLACES = 500;

/** Applies a list of random changes to a JSON object. */
export function edit(root: object, script: readonly Edit[]): void {
  for (const step of script) editOnce(root, step);
}

/** Applies one change. It does nothing if its kind doesn't fit the selected container, such as `sort` on an object. */
function editOnce(root: object, { kind, at, from, key, value }: Edit): void {
  const places = listPlaces(root);
  const { container } = places[at % places.length] as Place;
  const newValue: unknown = structuredClone(value);
  const oldKeys = Object.keys(container);
  const oldKey = oldKeys[from % Math.max(oldKeys.length, 1)];
  if (Array.isArray(container)) editArray(container, kind, from, newValue);
  else if (kind === "set" || kind === "push") put(container, key, newValue);
  else if (oldKey === undefined) return;
  else if (kind === "replace") put(container, oldKey, newValue);
  else if (kind === "delete" || kind === "pop") Reflect.deleteProperty(container, oldKey);
  else if (kind === "assign") Object.assign(container, { extra: newValue });
  else if (kind === "copyMember") put(container, key, container[oldKey]);
  if (kind === "move") moveInto(places, container, from, key);
  if (kind === "swap") swap(container, at, from);
  if (kind === "spread") spread(places, at, key, newValue);
}

function editArray(list: unknown[], kind: EditKind, from: number, newValue: unknown): void {
  const index = from % (list.length + 1);
  if (kind === "push" || kind === "set") list.push(newValue);
  if (kind === "unshift" || kind === "assign") list.unshift(newValue);
  if (kind === "pop") list.pop();
  if (kind === "shift") list.shift();
  if (kind === "splice") list.splice(index, from % 3, newValue);
  if (kind === "delete") list.splice(index, 1);
  if (kind === "reverse") list.reverse();
  if (kind === "sort") list.sort((a, b) => rank(a) - rank(b));
  if (kind === "truncate") list.length = index;
  if (kind === "replace" && list.length > 0) list[from % list.length] = newValue;
  if (kind === "copyMember" && list.length > 0) list.push(list[from % list.length]);
  if (kind === "map") {
    const mapped = list.map((item) =>
      typeof item === "object" && item !== null && !Array.isArray(item) ? { ...item } : item,
    );
    list.splice(0, list.length, ...mapped);
  }
}

function rank(value: unknown): number {
  // All numbers have the same rank, so that exact and rounded numbers are sorted in the same way.
  if (Array.isArray(value)) return value.length;
  return typeof value === "object" ? 1 : 0;
}

/** Adds an existing object of a JSON tree to `container`, so that the object is in two places. */
function moveInto(places: Place[], container: Container, from: number, key: string): void {
  // Leave out `container` and its ancestors, which would create a circular reference.
  const others = places.filter((place) => place.parent !== undefined && !contains(place.container, container));
  const other = others[from % Math.max(others.length, 1)];
  if (other === undefined) return;
  if (Array.isArray(container)) container.push(other.container);
  else put(container, key, other.container);
}

function contains(tree: unknown, container: Container): boolean {
  if (tree === container) return true;
  if (typeof tree !== "object" || tree === null) return false;
  return Object.values(tree).some((member) => contains(member, container));
}

function swap(container: Container, a: number, b: number): void {
  const names = Object.keys(container);
  if (names.length < 2) return;
  const [firstName, secondName] = [names[a % names.length] as string, names[b % names.length] as string];
  const members = container as Record<string, unknown>;
  const firstValue = members[firstName];
  put(container, firstName, members[secondName]);
  put(container, secondName, firstValue);
}

/** Replaces a nested object by a changed copy, as in `spec.x = { ...spec.x, key: value }`. */
function spread(places: Place[], at: number, key: string, newValue: unknown): void {
  const { container, parent, name } = places[at % places.length] as Place;
  if (parent === undefined || name === undefined || Array.isArray(container)) return;
  const next = { ...container };
  put(next, key, newValue);
  put(parent, name, next);
}

function listPlaces(root: object): Place[] {
  const places: Place[] = [{ container: root as Container, parent: undefined, name: undefined }];
  for (const { container } of places) {
    if (places.length > MAX_PLACES) break;
    for (const [name, member] of Object.entries(container)) {
      if (typeof member === "object" && member !== null) {
        places.push({ container: member as Container, parent: container, name });
      }
    }
  }
  return places;
}
