import type { Kinds, ServedOperations } from "@gatewright/kubernetes-types";
import type { CreateOptions, DeleteOptions, UpdateOptions } from "@gatewright/kubernetes-types/meta/v1";
import type { AdmissionRequest, Operation } from "../k8s/admission-review.ts";
import type { DeepReadonly, KubernetesObject, Unvalidated } from "../k8s/object.ts";
import type { NamespacedKey, Unchecked } from "./cluster.ts";

/** Fields common to all admission requests, whatever the operation. */
interface RequestBase extends DeepReadonly<Omit<AdmissionRequest, "operation" | "object" | "oldObject" | "options">> {}

/**
 * Admission request to create an object, or a subresource such as `pods/eviction`. `Received` is the type of `object`,
 * which only a `mutate` handler can change.
 */
export interface CreateRequest<T, Received = DeepReadonly<T>> extends RequestBase {
  readonly operation: "CREATE";
  /** The new object. In a `mutate` handler, it's a copy that you modify in place. */
  readonly object: Received;
  readonly oldObject: null;
  readonly options: DeepReadonly<CreateOptions>;
}

/** Admission request to change an existing object by PUT, PATCH or server-side apply. */
export interface UpdateRequest<T, Received = DeepReadonly<T>> extends RequestBase {
  readonly operation: "UPDATE";
  /**
   * The object as it would be stored. In a `mutate` handler, it's a copy that you modify in place. Add shared values
   * with `clone(value)`, because added values are frozen after the review.
   */
  readonly object: Received;
  /** The object as it is stored now. */
  readonly oldObject: DeepReadonly<T>;
  readonly options: DeepReadonly<UpdateOptions>;
}

/**
 * Admission request to delete an object. If a user deletes a collection, the API server sends one request for each
 * object.
 */
export interface DeleteRequest<T> extends RequestBase {
  readonly operation: "DELETE";
  /** A DELETE has no new object: use `oldObject`. */
  readonly object: null;
  /** The object as it is stored now. */
  readonly oldObject: DeepReadonly<T>;
  readonly options: DeepReadonly<DeleteOptions>;
}

/**
 * An admission request for exec, attach, portforward or proxy, such as from `kubectl exec`. `object` holds the options,
 * such as the command to run.
 */
export interface ConnectRequest<T, Received = DeepReadonly<T>> extends RequestBase {
  readonly operation: "CONNECT";
  readonly object: Received;
  readonly oldObject: null;
  readonly options: null;
}

/**
 * Type of a handler's request if no request can match the hook's `on`, such as DELETE for a `mutate` handler.
 * Because this type has no `object`, a handler that uses `object` does not compile.
 */
export interface UnknownResourceRequest {
  readonly operation: never;
}

/** A key outside `Kinds`: a custom resource, whose API group contains a dot, or a wildcard pattern. */
type OtherKey = `${string}.${string}/v${string}/${string}` | `${string}*${string}`;

/**
 * The requests that a hook reviews: operations by resource, with the same keys as `reads` and `writes`. The operation
 * `*` stands for all operations. Several keys can match a request, as several rules can in Kubernetes.
 *
 * - `v1/pods/exec` is a subresource. `v1/pods` does not include subresources, and `v1/pods/*` is all of them and
 *   the Pod.
 * - `apps/*\/deployments` is any version of the API group `apps`.
 * - `*\/*\/*` is every resource, and `*\/*\/*\/*` also every subresource.
 *
 * @example
 * { "v1/pods": ["CREATE", "UPDATE"], "v1/pods/exec": ["CONNECT"], "example.com/v1/widgets": ["*"] }
 */
export type ReviewedResources = {
  readonly [Key in keyof Kinds | OtherKey]?: readonly (Operation | "*")[];
};

declare const invalidKey: unique symbol;

/**
 * The constraint for `on` in `definePlugin`. The compiler falls back to it if the operations are invalid, and its extra
 * key then triggers `HasUnknownKey`.
 */
export type InferredResources = ReviewedResources & { readonly [invalidKey]?: never };

/** With an unknown key, the request is `any`, so that an error in `on` causes no further errors in the handler. */
type HasUnknownKey<On> = string extends keyof On ? false : keyof On extends keyof ReviewedResources ? false : true;

/** Turns a mistyped key, such as `v1/pod`, into a compile error. */
export type KnownKeys<On> = {
  readonly [Key in keyof On]: Key extends keyof ReviewedResources
    ? On[Key]
    : `Kubernetes has no resource ${Key & string}${Advice<`${Lowercase<Key & string>}s`>}`;
};

/** Suggests the plural of a mistyped key, if Kubernetes has such a resource. */
type Advice<Plural> = Plural extends keyof Kinds ? `: write ${Plural}` : "";

/**
 * Type of the request that a `validate` handler receives, inferred from the hook's `on`. Use `operation` to distinguish
 * CREATE, UPDATE, DELETE and CONNECT. With `*` as the version, `object` has the union of the versions' types. For other
 * patterns, and for resources that are not in `Kinds`, `object` is a `KubernetesObject`.
 */
export type ValidateRequest<On extends ReviewedResources> =
  HasUnknownKey<On> extends true
    ? Unchecked
    : OrNone<{ [Key in keyof On]: Requests<ObjectOf<Key>>[OperationsOf<On, Key>] & ScopeOf<Key> }[keyof On]>;

/**
 * Type of the request that a `mutate` handler receives, inferred from the hook's `on`. The operation is never DELETE,
 * because a deleted object cannot be changed. The `object` of a custom resource is `Unvalidated`.
 */
export type MutateRequest<On extends ReviewedResources> =
  HasUnknownKey<On> extends true
    ? Unchecked
    : OrNone<
        {
          [Key in keyof On]: MutableRequests<ObjectOf<Key>, MutatedOf<Resolve<Key>>>[Exclude<
            OperationsOf<On, Key>,
            "DELETE"
          >] &
            ScopeOf<Key>;
        }[keyof On]
      >;

type OrNone<Request> = [Request] extends [never] ? UnknownResourceRequest : Request;

interface Requests<T> {
  CREATE: CreateRequest<T>;
  UPDATE: UpdateRequest<T>;
  DELETE: DeleteRequest<T>;
  CONNECT: ConnectRequest<OptionsOf<T>>;
}

interface MutableRequests<T, Received> {
  CREATE: CreateRequest<T, Received>;
  UPDATE: UpdateRequest<T, Received>;
  CONNECT: ConnectRequest<OptionsOf<T>, OptionsOf<T>>;
}

/**
 * The object that a mutator receives. Custom resources are `Unvalidated`, because the API server completes only
 * built-in objects, by decoding them into Go structs.
 */
type MutatedOf<Key> = Key extends `v1/${string}` | `${BuiltinGroup}/${string}` | `${string}/${string}/${string}/scale`
  ? KindOf<Key>
  : Key extends keyof Kinds
    ? Unvalidated<Kinds[Key]>
    : KubernetesObject;

/** Listed explicitly, because custom groups such as `gateway.networking.k8s.io` also end in `.k8s.io`. */
type BuiltinGroup =
  | "admissionregistration.k8s.io"
  | "apiextensions.k8s.io"
  | "apiregistration.k8s.io"
  | "apps"
  | "authentication.k8s.io"
  | "authorization.k8s.io"
  | "autoscaling"
  | "batch"
  | "certificates.k8s.io"
  | "coordination.k8s.io"
  | "discovery.k8s.io"
  | "events.k8s.io"
  | "flowcontrol.apiserver.k8s.io"
  | "networking.k8s.io"
  | "node.k8s.io"
  | "policy"
  | "rbac.authorization.k8s.io"
  | "resource.k8s.io"
  | "scheduling.k8s.io"
  | "storage.k8s.io"
  | "storagemigration.k8s.io";

/** Removes `metadata` from an untyped object, because the options of a CONNECT have none. */
type OptionsOf<T> = KubernetesObject extends T ? UnknownConnectOptions : T;

type UnknownConnectOptions = Omit<KubernetesObject, "metadata"> & { metadata?: never };

/** The served keys of `Kinds` by their pattern for any version, such as `apps/*\/deployments`. */
type Versions = { [Key in keyof Kinds as [ServedOn<Key>] extends [never] ? never : WithAnyVersion<Key>]: Key };

type WithAnyVersion<Key> = Key extends `v1/${infer Resource}`
  ? `*/${Resource}`
  : Key extends `${infer Group}/${string}/${infer Resource}`
    ? `${Group}/*/${Resource}`
    : never;

/**
 * Expands a version wildcard to the matching keys of `Kinds`. The first branch is only a fast path for the compiler.
 */
type Resolve<Key> = Key extends keyof Kinds ? Key : Key extends keyof Versions ? Versions[Key] : Key;

type ObjectOf<Key> = KindOf<Resolve<Key>>;

type KindOf<Key> = Key extends keyof Kinds ? Kinds[Key] : KubernetesObject;

/** Makes `request.namespace` required if the resource is known to be namespaced. */
type ScopeOf<Key> = [Resolve<Key>] extends [NamespacedKey] ? Namespaced : unknown;

type Namespaced = {
  /** The object's namespace. */
  readonly namespace: string;
};

/** The operations of a key in `on` that the API server also knows for the resource. */
type OperationsOf<On, Key extends keyof On> = On[Key] extends readonly unknown[]
  ? ServedOn<Resolve<Key>> &
      (On[Key][number] extends infer Item ? (Item extends "*" ? AnyOperation<Key> : Item) : never)
  : never;

/** The operations that the API server supports for a resource. For an unknown resource, any are possible. */
type ServedOn<Key> = Key extends keyof ServedOperations
  ? ServedOperations[Key]
  : Key extends keyof Kinds
    ? Exclude<Operation, "CONNECT">
    : Operation;

/**
 * Expands the operation `*`. Custom resources have no CONNECT, so their objects always have metadata. Their `scale` and
 * `status` subresources can only be updated.
 */
type AnyOperation<Key> = Key extends `${string}.${string}/${string}/${infer Resource}`
  ? Resource extends `${string}/${infer Subresource}`
    ? Subresource extends "scale" | "status"
      ? "UPDATE"
      : Operation
    : Exclude<Operation, "CONNECT">
  : Operation;
