import type { ObjectMeta } from "@gatewright/kubernetes-types/meta/v1";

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
  // Use a mapped type, because editors expand a conditional type instead of showing its name.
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
  UnvalidatedValue<T[K]> | (Record<never, never> extends Pick<T, K> ? never : undefined);

type UnvalidatedValue<T> = unknown extends T
  ? T
  : T extends Primitive
    ? T
    : T extends readonly unknown[]
      ? { [Index in keyof T]: UnvalidatedValue<T[Index]> }
      : { [K in keyof T]: UnvalidatedField<T, K> };

type Primitive = string | number | boolean | null | undefined;
