import type { Kinds } from "@gatewright/kubernetes-types";
import type { ObjectMeta } from "@gatewright/kubernetes-types/meta/v1";
import type { DeepReadonly, KubernetesObject } from "../../k8s/object.ts";
import type { ObjectOf } from "../../plugin/cluster.ts";

/** The versions that `Kinds` has for a resource such as `example.com/widgets`. Any string if it has none. */
export type VersionOf<Resource extends string> = Resource extends `${infer Group}/${infer Plural}`
  ? Extract<keyof Kinds, `${Group}/${string}/${Plural}`> extends infer Keys
    ? [Keys] extends [never]
      ? string
      : Keys extends `${Group}/${infer Version}/${Plural}`
        ? Version
        : never
    : never
  : string;

/** The type of the objects of a resource such as `example.com/widgets` in one version. */
export type ObjectInVersion<
  Resource extends string,
  Version extends string,
> = Resource extends `${infer Group}/${infer Plural}` ? ObjectOf<`${Group}/${Version}/${Plural}`> : KubernetesObject;

/**
 * The result of `toHub` or `fromHub`: every field of the target version, including `status`. The server sets
 * `apiVersion` and `kind`. API servers let a conversion change only the labels and annotations of `metadata`. Each of
 * the two is preserved if it is omitted, undefined or null, and replaced otherwise, so `{}` removes all entries. Any
 * other field with the value undefined is dropped.
 */
export type ConvertedObject<T> = ConvertedFields<Omit<T, "apiVersion" | "kind" | "metadata">> & {
  readonly metadata?: ConvertedFields<ObjectMeta> | undefined;
};

type ObjectToConvert<T> = {
  readonly [K in keyof T]: K extends "apiVersion" | "kind" | "metadata" ? DeepReadonly<T[K]> : ConvertedField<T[K]>;
};

/** A required key stays required, so that the compiler finds a field that a function forgets. */
type ConvertedFields<T> = T extends readonly (infer Item)[]
  ? readonly ConvertedFields<Item>[]
  : T extends object
    ? { readonly [K in keyof T]: ConvertedField<T[K]> }
    : T;

/** Server-side apply removes a field manager's fields, and leaves null if that empties an object or a list. */
type ConvertedField<T> = ConvertedFields<T> | undefined | (T extends object ? null : never);

/**
 * Converts between one version and the hub. Both functions must be synchronous. They receive a frozen object and return
 * a new one. Any field can be missing, even `spec`, and any nested object or list can be null. Throwing an error fails
 * the request and shows the message to the user.
 */
export interface VersionConverter<Version = KubernetesObject, Hub = KubernetesObject> {
  toHub(object: ObjectToConvert<Version>): ConvertedObject<Hub>;
  fromHub(object: ObjectToConvert<Hub>): ConvertedObject<Version>;
}

/** The argument of `defineConversion`. */
export interface ConversionDefinition<Resource extends string, Hub extends string> {
  /** API group and plural of a custom resource, without a version: `example.com/widgets`. */
  readonly resource: Resource;
  /** The kind of its objects: `Widget`. A ConversionReview has no resource name, so objects are recognized by this. */
  readonly kind: NoInfer<ObjectInVersion<Resource, Hub> extends { kind: infer Kind } ? Kind : string>;
  /**
   * The URL path. Conversions can share one, such as Kubebuilder's `/convert`.
   * @default `/convert/<plural>.<group>`
   */
  readonly path?: string;
  /** The version that all others are converted through. It doesn't have to be the storage version. */
  readonly hub: Hub;
  /** Converters for every other version of the CustomResourceDefinition, including those that aren't served. */
  readonly versions: NoInfer<{
    readonly [Version in string extends VersionOf<Resource>
      ? string
      : Exclude<VersionOf<Resource>, Hub>]: VersionConverter<
      ObjectInVersion<Resource, Version>,
      ObjectInVersion<Resource, Hub>
    >;
  }>;
}

/** The result of `defineConversion`. Pass it in the server's `conversions` option. */
export interface Conversion<Resource extends string = string> {
  readonly resource: Resource;
  readonly kind: string;
  readonly path?: string;
  readonly hub: string;
  readonly versions: Readonly<Record<string, VersionConverter>>;
}

/**
 * Defines how a custom resource is converted between its versions. Object types come from `Kinds`. The server validates
 * the definition at startup.
 *
 * @example
 * export default defineConversion({
 *   resource: "example.com/widgets",
 *   kind: "Widget",
 *   hub: "v2",
 *   versions: {
 *     v1: {
 *       toHub: (widget) => ({ ...widget, spec: widget.spec && { replicas: widget.spec.size } }),
 *       fromHub: (widget) => ({ ...widget, spec: widget.spec && { size: widget.spec.replicas } }),
 *     },
 *   },
 * });
 */
export function defineConversion<const Resource extends string, const Hub extends VersionOf<Resource>>(
  definition: ConversionDefinition<Resource, Hub>,
): Conversion<Resource> {
  return definition as unknown as Conversion<Resource>;
}
