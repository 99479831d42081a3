/**
 * JSON Schema (draft-07) of a plugin's configuration. TypeScript infers the type of the configuration from the schema.
 * Keywords that do not affect the type, such as `minimum`, are checked only at run time.
 */
export interface ConfigSchema {
  readonly type: "object";
  readonly properties?: { readonly [key: string]: PropertySchema };
  readonly required?: readonly string[];
  /** `false` rejects unknown keys, so that a typo is an error. */
  readonly additionalProperties: boolean | PropertySchema;
  readonly [keyword: string]: unknown;
}

/** JSON Schema of one value in a plugin's configuration. */
export interface PropertySchema {
  readonly type?: TypeName | readonly TypeName[];
  readonly [keyword: string]: unknown;
}

/**
 * A configuration schema from a library such as zod, Valibot or ArkType. It must implement both Standard Schema and
 * Standard JSON Schema (https://standardschema.dev). For Valibot, use `toStandardJsonSchema()`.
 */
export interface StandardConfigSchema<Input = unknown, Output = unknown> {
  readonly "~standard": {
    readonly version: 1;
    readonly vendor: string;
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
    readonly validate: (value: unknown) => StandardResult<Output> | Promise<StandardResult<Output>>;
    readonly jsonSchema: {
      readonly input: (options: {
        readonly target: "draft-07";
        readonly libraryOptions?: Record<string, unknown>;
      }) => Record<string, unknown>;
    };
  };
}

/** The result of Standard Schema validation: either the output or the issues. */
type StandardResult<Output> =
  | { readonly value: Output; readonly issues?: undefined }
  | {
      readonly issues: readonly {
        readonly message: string;
        readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
      }[];
    };

type TypeName = "string" | "number" | "integer" | "boolean" | "null" | "array" | "object";

/**
 * Type of the configuration that a plugin reads, inferred from the plugin's schema. Properties with a default
 * value are always set.
 */
export type ConfigOf<S> = S extends StandardConfigSchema
  ? Frozen<NonNullable<S["~standard"]["types"]>["output"]>
  : S extends ConfigSchema
    ? TypeOf<S, "read">
    : undefined;

/**
 * Type of the configuration that a user writes for a plugin, inferred from the plugin's schema. Properties with a
 * default value are optional.
 */
export type ConfigInput<S> = S extends StandardConfigSchema
  ? Frozen<NonNullable<S["~standard"]["types"]>["input"]>
  : S extends ConfigSchema
    ? TypeOf<S, "write">
    : undefined;

/** The type of a service's answer, inferred from its schema. */
export type AnswerOf<Schema> = Schema extends { readonly "~standard": { readonly types?: infer Types } }
  ? NonNullable<Types>["output" & keyof NonNullable<Types>]
  : TypeOf<Schema, "read">;

/** Unlike `DeepReadonly`, it leaves functions and instances of classes as they are. */
type Frozen<T> = T extends readonly unknown[] | Record<string, unknown> ? { readonly [K in keyof T]: Frozen<T[K]> } : T;

/** Whether the type is for the plugin, which reads the defaulted configuration, or for the user who writes it. */
type Side = "read" | "write";

/** The type of the values that the JSON Schema `S` accepts. */
type TypeOf<S, For extends Side> = S extends { readonly const: infer C }
  ? C
  : S extends { readonly enum: readonly (infer E)[] }
    ? E
    : S extends { readonly anyOf: readonly (infer A)[] } | { readonly oneOf: readonly (infer A)[] }
      ? TypeOfEach<A, For>
      : S extends { readonly type: readonly (infer T)[] }
        ? FromTypeKeyword<T, S, For>
        : S extends { readonly type: infer T }
          ? FromTypeKeyword<T, S, For>
          : unknown;

/** Applies `TypeOf` to each schema in a union. */
type TypeOfEach<A, For extends Side> = A extends unknown ? TypeOf<A, For> : never;

/** Maps `T`, the `type` keyword of the schema `S`, to a TypeScript type. */
type FromTypeKeyword<T, S, For extends Side> = T extends "string"
  ? string
  : T extends "number" | "integer"
    ? number
    : T extends "boolean"
      ? boolean
      : T extends "null"
        ? null
        : T extends "array"
          ? S extends { readonly items: infer I }
            ? readonly TypeOf<I, For>[]
            : readonly unknown[]
          : T extends "object"
            ? ObjectOf<S, For>
            : unknown;

/** The type for a schema with `type: "object"`, whose `properties` are `P`. */
type ObjectOf<S, For extends Side> = S extends { readonly properties: infer P }
  ? Flat<
      { readonly [K in keyof P as K extends RequiredKeys<S, P, For> ? K : never]: TypeOf<P[K], For> } & {
        readonly [K in keyof P as K extends RequiredKeys<S, P, For> ? never : K]?: TypeOf<P[K], For>;
      } & OtherKeys<S>
    >
  : S extends { readonly additionalProperties: infer A extends PropertySchema }
    ? { readonly [key: string]: TypeOf<A, For> }
    : { readonly [key: string]: unknown };

/** An index signature for the keys that aren't in `properties`, unless the schema forbids them. */
type OtherKeys<S> = S extends { readonly additionalProperties: false } ? unknown : { readonly [key: string]: unknown };

/** Names of the non-optional properties. A default makes a property always set for reading, but optional to write. */
type RequiredKeys<S, P, For extends Side> =
  | (For extends "read" ? KeysWithDefault<P> : never)
  | (S extends { readonly required: readonly (infer R)[] }
      ? For extends "read"
        ? R
        : Exclude<R, KeysWithDefault<P>>
      : never);

type KeysWithDefault<P> = {
  [K in keyof P]: P[K] extends { readonly default: unknown } ? K : never;
}[keyof P];

/** Merges an intersection into a single object type. */
type Flat<T> = { [K in keyof T]: T[K] };
