/**
 * Finds errors in the argument of `definePlugin` at compile time. Each type here takes a part of the definition as it
 * was written. It returns `unknown` for a correct value, and otherwise a message, which the compiler shows at the
 * value.
 */
import type { Kinds } from "@gatewright/kubernetes-types";
import type { ReadSelection } from "./read-types.ts";
import type { ReviewedResources } from "./request-types.ts";

/**
 * The argument type of `definePlugin`: `Definition`, or error messages if `Written` has a known issue.
 *
 * The compiler checks an argument twice, first without its callbacks, and `Written` is then `never`. This first check
 * must pass. Otherwise, the types of `state` and `cluster` stay unknown, and correct handlers get errors.
 *
 * `Known` has the keys of a definition, and `AnyHook` is the type of any hook.
 */
export type Checked<Definition, Written, Known, AnyHook> =
  | (Definition & ([Issues<Written, Known, AnyHook>] extends [never] ? unknown : never))
  // The compiler infers `Written` from the first branch.
  | ([Written] extends [never] ? Written | object : Issues<Written, Known, AnyHook>);

/** `never` for a valid definition. Otherwise, its expected shape with a message at each invalid value. */
type Issues<Written, Known, AnyHook> =
  Expected<Written, Known, AnyHook> extends infer Messages ? ([Written] extends [Messages] ? never : Messages) : never;

type Expected<Written, Known, AnyHook> = {
  [Key in keyof Written]: Key extends "mutate" | "validate"
    ? Hooks<Written[Key], Key, AnyHook>
    : Key extends "reads" | "writes"
      ? Part<Written[Key], Key>
      : // Accept computed keys, whose type is `string`.
        Key extends Known | (string extends Key ? Key : never)
        ? unknown
        : UnknownKey<Key, Known, "name, config, reads, writes, setup, mutate, validate or reconcile">;
};

/** Checks `mutate` or `validate`, which is one hook or a list of hooks. */
type Hooks<Written, Phase, AnyHook> = Written extends undefined
  ? unknown
  : Written extends readonly unknown[]
    ? { [Index in keyof Written]: Hook<Written[Index], Phase, AnyHook> }
    : Hook<Written, Phase, AnyHook>;

type Hook<Written, Phase, AnyHook> = Written extends Callback
  ? `Write ${Phase & string}: { on: { 'v1/pods': ['CREATE'] }, handle(request, context) { … } }`
  : // Skip a value typed as `ValidateHook`, which is already checked and may be generic.
    keyof AnyHook extends keyof Written
    ? unknown
    : Written extends HookKeys<Written, Phase, AnyHook>
      ? Written extends { on: unknown; handle: unknown }
        ? unknown
        : AnyHook
      : HookKeys<Written, Phase, AnyHook> & Completions<AnyHook>;

type HookKeys<Written, Phase, AnyHook> = {
  [Key in keyof Written]: Key extends "on"
    ? Part<Written[Key], Phase>
    : Key extends "handle"
      ? Handler<Written[Key], Phase>
      : Key extends "scope" | "sideEffects"
        ? AnyHook[Key & keyof AnyHook]
        : Key extends keyof AnyHook | (string extends Key ? Key : never)
          ? unknown
          : UnknownKey<
              Key,
              keyof AnyHook,
              "on, handle, scope, sideEffects, exemptUsernames, objectLabel, mustReceive or alwaysApply"
            >;
};

type Handler<Written, Phase> = Written extends (...parameters: never) => void | Promise<void>
  ? unknown
  : Written extends Callback
    ? Phase extends "mutate"
      ? "Return nothing: change the object in place, as in { object.spec.replicas = 1; }"
      : "Return nothing: to deny the request, call deny('why') of the second parameter"
    : unknown;

/** Checks `on`, `reads` or `writes`. For a function of the configuration, checks its result. */
type Part<Written, Name> = Written extends (config: never) => infer Returned
  ? (config: never) => Resources<Returned, Name>
  : Resources<Written, Name>;

/** Checks a map keyed by resource. `Name` is `reads`, `writes`, or the phase of the hook that has this `on`. */
type Resources<Written, Name> = Written extends readonly unknown[] | string
  ? `Write an object: ${Examples[Name & keyof Examples]}`
  : {
      [Key in keyof Written]: Name extends "reads" | "writes"
        ? [Correction<Key>] extends [never]
          ? Name extends "reads"
            ? Read<Written[Key]>
            : Items<Written[Key], "create" | "update" | "patch" | "delete", "create">
          : UnknownResource<Key>
        : [Correction<Key>] extends [never]
          ? Key extends keyof ReviewedResources
            ? Operations<Written[Key], Name>
            : string extends Key
              ? unknown
              : `Kubernetes has no resource ${Key & string}: write the apiVersion and the plural, as in apps/v1/deployments`
          : UnknownResource<Key>;
    };

interface Examples {
  mutate: "on: { 'v1/pods': ['CREATE'] }";
  validate: "on: { 'v1/pods': ['CREATE'] }";
  reads: "reads: { 'v1/secrets': { cache: false }, 'v1/pods': (pod) => pod.spec.nodeName }";
  writes: "writes: { 'v1/configmaps': ['create', 'patch'] }";
}

type Operations<Written, Phase> = Phase extends "mutate"
  ? Written extends readonly (infer Item)[]
    ? [Item & ("DELETE" | "*")] extends [never]
      ? Items<Written, "CREATE" | "UPDATE" | "CONNECT", "CREATE">
      : string extends Item
        ? NoLiterals
        : "A DELETE cannot be mutated: write ['CREATE', 'UPDATE'], or use validate"
    : Items<Written, never, "CREATE">
  : Items<Written, "CREATE" | "UPDATE" | "DELETE" | "CONNECT" | "*", "CREATE">;

/** Checks a list of operations or verbs. For a wrong item, the compiler itself lists the allowed ones. */
type Items<Written, Allowed, Example extends string> = Written extends readonly (infer Item)[]
  ? string extends Item
    ? NoLiterals
    : readonly Allowed[]
  : Written extends undefined
    ? unknown
    : `Write a list, such as ['${Example}']`;

/** The message for a list that was widened to `string[]`, so its items can't be checked. */
type NoLiterals = "Add 'as const' to this list";

/** Checks one value in `reads`. */
type Read<Written> = Written extends Callback | undefined
  ? unknown
  : Written extends readonly unknown[] | string | boolean
    ? "Write a function that returns what the cache keeps, or { cache: false } to get whole objects"
    : [Exclude<keyof Written, keyof Selection>] extends [never]
      ? Written extends { keep: unknown } | { cache: false }
        ? unknown
        : CachedRead<"Add keep: (object) => what the cache keeps, or cache: false to get whole objects">
      : {
          [Key in keyof Written]: Key extends keyof Selection
            ? unknown
            : UnknownKey<
                Key,
                keyof Selection,
                "keep, cache, namespaces, ownNamespace, names, labelSelector or optional"
              >;
        } & Completions<Selection>;

type Selection = ReadSelection<never, never>;

/** Unlike a plain message, this type lets an editor complete the keys. */
interface CachedRead<_Message> extends Selection {
  readonly keep: (object: never) => never;
}

/** Lets an editor complete a key that is only half written. */
type Completions<Type> = { [Key in keyof Type]?: unknown };

type Callback = (...parameters: never) => unknown;

/** Suggests similar known keys, or the `Usual` ones if none is similar. */
type UnknownKey<Key, Known, Usual extends string> = `Unknown key ${Key & string}: write ${[
  Similar<Key, Known>,
] extends [never]
  ? Usual
  : Similar<Key, Known>}`;

/** The known keys that begin with the same three letters. */
type Similar<Key, Known> = Key extends `${infer A}${infer B}${infer C}${string}`
  ? Extract<Known, `${Lowercase<`${A}${B}${C}`>}${string}`>
  : never;

type UnknownResource<Key> = `Kubernetes has no resource ${Key & string}: write ${Correction<Key>}`;

/**
 * The key of `Kinds` that a misspelled key probably means, or `never`. A group with a dot is never replaced, because a
 * custom resource can share its plural with a resource in another group.
 */
type Correction<Key> = Key extends keyof Kinds
  ? never
  : Key extends `${infer Group}/${infer Version}/${infer Name}`
    ? Group extends `${string}.${string}` | "*" | "v1"
      ? Extract<`${Group}/${Version}/${Plurals<Name>}`, keyof Kinds>
      : Version extends "*"
        ? never
        : InAnyGroup<Name>
    : Key extends `${infer Version}/${infer Name}`
      ? Version extends "*"
        ? never
        : InAnyGroup<Name>
      : InAnyGroup<Key & string>;

/** The keys of `Kinds` for a kind or resource name in any group: `Deployment` gives `apps/v1/deployments`. */
type InAnyGroup<Name extends string> = string extends Name ? never : Extract<keyof Kinds, `${string}/${Plurals<Name>}`>;

type Plurals<Name extends string> =
  `${Lowercase<Name>}${"" | "s" | "es"}` | (Lowercase<Name> extends `${infer Stem}y` ? `${Stem}ies` : never);
