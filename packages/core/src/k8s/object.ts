import type { AdmissionRequest } from "./admission-review.ts";
import type { ObjectMeta } from "@gatewright/kubernetes-types/meta/v1";

/** Returns whether a value is an object, and neither null nor an array. @internal */
export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

export function deepFreeze<T>(value: T): T {
  // The content of a frozen object is assumed to be frozen, too.
  if (typeof value !== "object" || value === null || Object.isFrozen(value)) return value;
  Object.freeze(value);
  // Object.values would be slower, and this runs for every value of every review.
  if (Array.isArray(value)) for (const item of value) deepFreeze(item);
  else for (const key in value) deepFreeze(value[key]);
  return value;
}

/**
 * Returns a frozen copy of JSON for plugins. Its objects have no prototype, so that a plugin finds only data under a
 * key from a request, such as `constructor`.
 * @internal
 */
export function toFrozenData<T>(value: T): T {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return Object.freeze(value.map((item) => toFrozenData(item))) as T;
  // This object is already a copy by this function.
  if (Object.getPrototypeOf(value) === null && Object.isFrozen(value)) return value;
  const copy = copyWithoutPrototype(value);
  for (const key in copy) {
    const member = copy[key];
    if (typeof member === "object" && member !== null) copy[key] = toFrozenData(member);
  }
  return Object.freeze(copy) as T;
}

/**
 * Returns whether two JSON values are equal. Uses no recursion, because an API server accepts 10,000 levels.
 * @internal
 */
export function isEqualData(left: unknown, right: unknown): boolean {
  const pairs: [unknown, unknown][] = [[left, right]];
  // The loop also visits the pairs that it adds.
  for (const [a, b] of pairs) {
    if (a === b) continue;
    if (!(isRecord(a) && isRecord(b)) && !(Array.isArray(a) && Array.isArray(b))) return false;
    const [own, others] = [a, b] as [Members, Members];
    const keys = Object.keys(own);
    if (keys.length !== Object.keys(others).length) return false;
    for (const key of keys) {
      if (!Object.hasOwn(others, key)) return false;
      pairs.push([own[key], others[key]]);
    }
  }
  return true;
}

/** Copies an object, but neither its members nor its prototype. */
export function copyWithoutPrototype(original: object): Members {
  // If an object has numbers as keys, they come first.
  for (const first in original) {
    if (first < "0" || first > ":") break;
    // V8 would reserve memory for all smaller indexes: 12 KB for each `{"1023":0}` in a request.
    const copy: Members = { [LAST_INDEX]: undefined, ...original, __proto__: null };
    if (!Object.hasOwn(original, LAST_INDEX)) delete copy[LAST_INDEX];
    return copy;
  }
  // If `__proto__` came first, V8 would make a hash table, which is ten times as slow and takes three times the memory.
  return { ...original, __proto__: null };
}

type Members = Record<PropertyKey, unknown>;

// The largest index that an object can have. V8 stores the members of an object with this index in a hash table.
const LAST_INDEX = 2 ** 32 - 2;

/**
 * The fields common to all Kubernetes objects. Use it for functions that accept any object, and for untyped custom
 * resources.
 */
export interface KubernetesObject {
  apiVersion: string;
  kind: string;
  metadata: ObjectMeta;
  spec?: unknown;
  status?: unknown;
}

/**
 * Makes `T` recursively read-only. Use it for function parameters that need to accept Gatewright's read-only objects.
 *
 * @example
 * function isPrivileged(spec: DeepReadonly<PodSpec>): boolean
 */
export type DeepReadonly<T> = {
  // Editors show the fields of a conditional type instead of its name. This mapped type has a name, and leaves
  // primitives as they are written.
  readonly [K in keyof T]: unknown extends T[K] ? T[K] : T[K] extends Primitive ? T[K] : DeepReadonly<T[K]>;
};

/**
 * A custom resource as a mutator receives it, before schema validation. Any field other than `apiVersion`, `kind` and
 * `metadata` can be undefined.
 *
 * @example
 * function getHours(spec: Unvalidated<BackupPlan>["spec"]): number | undefined
 */
export type Unvalidated<T> = {
  [K in keyof T]: K extends "apiVersion" | "kind" | "metadata" ? T[K] : UnvalidatedField<T, K>;
};

/** A required key stays required, so that the compiler finds a field that is forgotten in a new object. */
type UnvalidatedField<T, K extends keyof T> =
  | UnvalidatedValue<T[K]>
  | (Record<never, never> extends Pick<T, K> ? never : undefined);

type UnvalidatedValue<T> = unknown extends T
  ? T
  : T extends Primitive
    ? T
    : T extends readonly unknown[]
      ? { [Index in keyof T]: UnvalidatedValue<T[Index]> }
      : { [K in keyof T]: UnvalidatedField<T, K> };

type Primitive = string | number | boolean | null | undefined;

/**
 * Returns the request that validating webhooks get for a new object, with the name, uid and creationTimestamp that the
 * API server sets after the mutating webhooks.
 *
 * Source: `rest.BeforeCreate` in apiserver/pkg/registry/rest/create.go
 * @internal
 */
export function toValidatingRequest(request: AdmissionRequest): AdmissionRequest {
  const { operation, object, subResource } = request;
  if (operation !== "CREATE" || subResource !== undefined || object === null) return request;
  const { name, generateName } = object.metadata ?? {};
  if (!name && !generateName) return request;
  // The API server adds five random characters. The suffix is constant here, so that a test can name the object.
  const finalName = name || `${generateName?.slice(0, 58)}x7k2p`;
  const creationTimestamp = `${new Date().toISOString().slice(0, 19)}Z`;
  const uid = crypto.randomUUID();
  const metadata = { ...object.metadata, name: finalName, uid, creationTimestamp };
  return { ...request, name: finalName, object: { ...object, metadata } };
}
