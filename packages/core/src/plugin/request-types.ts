import type { NamespacedKey, Unchecked } from "../cluster/cluster.ts";
import type { DeepReadonly, KubernetesObject, Unvalidated } from "../k8s/object.ts";
import type { Kinds, ServedOperations } from "@gatewright/kubernetes-types";
import type { CreateOptions, DeleteOptions, UpdateOptions } from "@gatewright/kubernetes-types/meta/v1";
import type { AdmissionRequest, Operation } from "../k8s/admission-review.ts";

/** Fields common to all admission requests, whatever the operation. */
interface RequestFacts extends DeepReadonly<Omit<AdmissionRequest, "operation" | "object" | "oldObject" | "options">> {}

/**
 * Admission request to create an object, or a subresource such as `pods/eviction`. `Received` is the type of `object`,
 * which only a `mutate` handler can change.
 */
export interface CreateRequest<T, Received = DeepReadonly<T>> extends RequestFacts {
  readonly operation: "CREATE";
  /** The new object. In a `mutate` handler, it's a copy that you modify in place. */
  readonly object: Received;
  readonly oldObject: null;
  readonly options: DeepReadonly<CreateOptions>;
}

/** Admission request to change an existing object by PUT, PATCH or server-side apply. */
export interface UpdateRequest<T, Received = DeepReadonly<T>> extends RequestFacts {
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
export interface DeleteRequest<T> extends RequestFacts {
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
export interface ConnectRequest<T, Received = DeepReadonly<T>> extends RequestFacts {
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

/** Custom resources have a dot in their API group. Patterns have a star. */
type OtherKey = `${string}.${string}/v${string}/${string}` | `${string}*${string}`;

/**
 * The requests that a hook reviews: operations by resource, with the same keys as `reads` and `writes`. The operation
 * `*` stands for all operations. Several keys can match a request, as several rules can in Kubernetes.
 *
 * - `v1/pods/exec` is a subresource. `v1/pods` does not include subresources, and `v1/pods/*` is all of them and the Pod.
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

/** Constraint of `on` in `definePlugin`. For wrong operations, the compiler takes this type, which has an unknown key. */
export type InferredResources = ReviewedResources & { readonly [invalidKey]?: never };

/** With an unknown key, the request is `any`, so that an error in `on` causes no further errors in the handler. */
type HasUnknownKey<On> = string extends keyof On ? false : keyof On extends keyof ReviewedResources ? false : true;

/** Turns a mistyped key, such as `v1/pod`, into a compile error. */
export type KnownKeys<On> = {
  readonly [Key in keyof On]: Key extends keyof ReviewedResources
    ? On[Key]
    : `Kubernetes has no resource ${Key & string}${Advice<`${Lowercase<Key & string>}s`>}`;
};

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
          [Key in keyof On]: ChangeableRequests<ObjectOf<Key>, MutatedOf<Resolve<Key>>>[Exclude<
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

interface ChangeableRequests<T, Received> {
  CREATE: CreateRequest<T, Received>;
  UPDATE: UpdateRequest<T, Received>;
  CONNECT: ConnectRequest<OptionsOf<T>, OptionsOf<T>>;
}

/** The API server decodes built-in objects into Go structs. It does not complete a custom resource in this way. */
type MutatedOf<Key> = Key extends `v1/${string}` | `${BuiltinGroup}/${string}` | `${string}/${string}/${string}/scale`
  ? KindOf<Key>
  : Key extends keyof Kinds
    ? Unvalidated<Kinds[Key]>
    : KubernetesObject;

/** The suffix does not tell: `gateway.networking.k8s.io` has custom resources. */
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
  | "storage.k8s.io";

/** The options of a CONNECT are the only objects without metadata. */
type OptionsOf<T> = KubernetesObject extends T ? UnknownConnectOptions : T;

type UnknownConnectOptions = Omit<KubernetesObject, "metadata"> & { metadata?: never };

/** The served keys of `Kinds` by their pattern for any version, such as `apps/*\/deployments`. */
type Versions = { [Key in keyof Kinds as [ServedOn<Key>] extends [never] ? never : WithAnyVersion<Key>]: Key };

type WithAnyVersion<Key> = Key extends `v1/${infer Resource}`
  ? `*/${Resource}`
  : Key extends `${infer Group}/${string}/${infer Resource}`
    ? `${Group}/*/${Resource}`
    : never;

/** The keys of `Kinds` that a key in `on` stands for. Other keys stay as they are. The first test saves time. */
type Resolve<Key> = Key extends keyof Kinds ? Key : Key extends keyof Versions ? Versions[Key] : Key;

type ObjectOf<Key> = KindOf<Resolve<Key>>;

type KindOf<Key> = Key extends keyof Kinds ? Kinds[Key] : KubernetesObject;

type ScopeOf<Key> = [Resolve<Key>] extends [NamespacedKey] ? Namespaced : unknown;

type Namespaced = {
  /** The object's namespace. */
  readonly namespace: string;
};

/** The operations of a key in `on` that the API server also knows for the resource. */
type OperationsOf<On, Key extends keyof On> = On[Key] extends readonly unknown[]
  ? ServedOn<Resolve<Key>> & (On[Key][number] extends infer One ? (One extends "*" ? AnyOperation<Key> : One) : never)
  : never;

type ServedOn<Key> = Key extends keyof ServedOperations
  ? ServedOperations[Key]
  : Key extends keyof Kinds
    ? Exclude<Operation, "CONNECT">
    : Operation;

/** A custom resource has no CONNECT, so its objects have metadata in every request. */
type AnyOperation<Key> = Key extends `${string}.${string}/${string}/${infer Resource}`
  ? Resource extends `${string}/${infer Subresource}`
    ? Subresource extends "scale" | "status"
      ? "UPDATE"
      : Operation
    : Exclude<Operation, "CONNECT">
  : Operation;
