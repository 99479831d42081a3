import type { AdmissionObject, AdmissionRequest, Operation } from "@gatewright/core";
import { copyJson, createRequest } from "@gatewright/core/k8s";
import { findBuiltin, inferResource, isNamespaced, parseResource } from "./resources.ts";
import { findSubresourceAdvice, toWorkloadScale } from "./subresources.ts";
import { createUserInfo, type UserOptions } from "./user-info.ts";

/** The kind of a CONNECT request's object, by the kind and subresource that it connects to. */
const CONNECT_KINDS: Readonly<Record<string, string>> = {
  "Pod/attach": "PodAttachOptions",
  "Pod/exec": "PodExecOptions",
  "Pod/portforward": "PodPortForwardOptions",
  "Pod/proxy": "PodProxyOptions",
  "Service/proxy": "ServiceProxyOptions",
  "Node/proxy": "NodeProxyOptions",
};

/** A Kubernetes object of any type. */
export interface AnyObject {
  apiVersion?: string;
  kind?: string;
  metadata?: { name?: string; generateName?: string; namespace?: string };
}

/** Options for an admission request in a test: all fields except the object. */
export interface RequestOptions extends UserOptions {
  /** @default false */
  dryRun?: boolean;
  /**
   * A subresource, such as `"status"`, `"ephemeralcontainers"` or `"scale"`. For `"scale"`, a built-in workload is
   * converted to its Scale, which has no labels or annotations.
   */
  subResource?: string;
  /**
   * The object's namespace. Use `""` for a cluster-scoped custom resource that isn't in the suite's `crdFile`.
   * @default the object's namespace, otherwise "default"; none for built-in cluster-scoped kinds
   */
  namespace?: string;
  /**
   * The object's name. Use `""` for an item of a deletecollection.
   * @default the object's name; none for a CREATE with `generateName`
   */
  name?: string;
  /**
   * The resource, if it can't be inferred from the kind. A plural such as `"widgets"` uses the object's group and
   * version, while `"apps/v1/deployments"` specifies its own.
   * @default the plural in the suite's `crdFile`, otherwise the usual plural of the kind
   */
  resource?: string;
  /** Fields of the CreateOptions, UpdateOptions or DeleteOptions, such as `fieldManager`. */
  options?: object;
  /** @default a random UUID */
  uid?: string;
}

/** Options for a CONNECT request in a test, such as the command of `kubectl exec`. */
export interface ConnectOptions extends Omit<RequestOptions, "dryRun"> {
  subResource: "attach" | "exec" | "portforward" | "proxy";
}

/** Options for a test request that evicts a pod. */
export interface EvictionOptions extends Omit<RequestOptions, "subResource" | "resource"> {
  /**
   * The Eviction's `deleteOptions`, such as `{ gracePeriodSeconds: 0 }`. With `{ dryRun: ["All"] }`, plugins get a dry
   * run, as for `kubectl drain --dry-run=server`.
   */
  deleteOptions?: object;
}

/**
 * Builds a CREATE request for a test, as kube-apiserver sends it to mutating webhooks.
 * The request contains a copy of the object. `PluginTester` and `admit` add the default values.
 *
 * @example
 * creates(pod, { user: "bob", groups: ["developers"], dryRun: true })
 * creates(binding, { resource: "v1/pods", subResource: "binding" })
 */
export function creates<T extends AnyObject>(object: T, options: RequestOptions = {}): AdmissionRequest {
  return buildRequest("CREATE", object, { object }, options);
}

/**
 * Builds an UPDATE request for a test, as sent for a PUT, a PATCH or a server-side apply of an existing object.
 *
 * @example
 * updates(pod, { ...pod, status }, { subResource: "status" })
 * updates(deployment, scaled, { subResource: "scale" })   // the plugin gets two Scales
 */
export function updates<T extends AnyObject, U extends AnyObject>(
  oldObject: T,
  object: U,
  options: RequestOptions = {},
): AdmissionRequest {
  return buildRequest("UPDATE", object, { object, oldObject }, options);
}

/**
 * Builds a DELETE request for a test.
 *
 * @example
 * deletes(pod, { options: { gracePeriodSeconds: 0 } })   // force deletion
 * deletes(pod, { name: "" })                             // as an item of a deletecollection
 */
export function deletes<T extends AnyObject>(oldObject: T, options: RequestOptions = {}): AdmissionRequest {
  return buildRequest("DELETE", oldObject, { oldObject }, options);
}

/** Builds a Pod eviction request for a test: a CREATE on `pods/eviction`, as sent by `kubectl drain`. */
export function evicts<T extends AnyObject>(pod: T, options: EvictionOptions = {}): AdmissionRequest {
  const { deleteOptions, ...requestOptions } = options;
  const { name, namespace } = pod.metadata ?? {};
  // `creates` drops the undefined fields when it copies the object.
  const eviction = { apiVersion: "policy/v1", kind: "Eviction", metadata: { name, namespace }, deleteOptions };
  return creates(eviction as AnyObject, { ...requestOptions, resource: "v1/pods", subResource: "eviction" });
}

/**
 * Builds a CONNECT request for a test, as sent by `kubectl exec`. `request.object` holds the connection options, such
 * as the command.
 *
 * @example
 * connects(pod, { subResource: "exec", options: { container: "web", command: ["sh"], stdin: true } })
 */
export function connects<T extends AnyObject>(to: T, options: ConnectOptions): AdmissionRequest {
  const { options: connectOptions, ...requestOptions } = options;
  const kind = CONNECT_KINDS[`${to.kind}/${options.subResource}`];
  if (kind === undefined) {
    throw new Error(`no ${to.kind}/${options.subResource}: ${Object.keys(CONNECT_KINDS).join(", ")}`);
  }
  return buildRequest("CONNECT", to, { object: { kind, apiVersion: "v1", ...connectOptions } }, requestOptions);
}

export function toDryRun(request: AdmissionRequest): AdmissionRequest {
  const { options } = request;
  return {
    ...request,
    dryRun: true,
    ...(options ? { options: { ...options, dryRun: ["All"] } } : {}),
  };
}

/**
 * @param target - the object that determines the resource, name and namespace of the request
 * @param objects - the objects that the request carries
 */
function buildRequest(
  operation: Operation,
  target: AnyObject,
  objects: { object?: AnyObject; oldObject?: AnyObject },
  options: RequestOptions,
): AdmissionRequest {
  const { apiVersion, kind, metadata = {} } = target;
  if (!apiVersion || !kind) throw new Error(`${operation}: the object needs apiVersion and kind`);
  const resource =
    options.resource === undefined
      ? inferResource(apiVersion, kind)
      : parseResource(options.resource, apiVersion, kind);
  const namespaced = isNamespaced(resource.group, resource.resource);
  const name = options.name ?? metadata.name ?? "";
  if (operation === "CREATE" && name === "" && !metadata.generateName) {
    throw new Error(`CREATE: the ${kind} needs metadata.name or metadata.generateName`);
  }
  const isNamespace = apiVersion === "v1" && kind === "Namespace";
  const namespace = isNamespace || namespaced === false ? "" : (options.namespace ?? metadata.namespace ?? "default");
  // Only the CustomResourceDefinition knows which field of a custom resource holds the replicas.
  const scalesBuiltin = options.subResource === "scale" && findBuiltin(resource)?.subresources.includes("scale");
  const prepare = (object: AnyObject | undefined) => {
    if (object === undefined) return null;
    const sent = scalesBuiltin && object.kind !== "Scale" ? toWorkloadScale(object as AdmissionObject) : object;
    // Don't add a namespace to the object of a CONNECT, which holds connection options and has no metadata.
    return withNamespace(sent, operation === "CONNECT" ? "" : namespace);
  };
  const request = createRequest({
    uid: options.uid,
    operation,
    resource,
    subResource: options.subResource,
    name,
    namespace,
    userInfo: createUserInfo(options),
    object: prepare(objects.object),
    oldObject: prepare(objects.oldObject),
    dryRun: options.dryRun ?? false,
    options: copyJson(options.options),
  });
  const advice = findSubresourceAdvice(request);
  if (advice === undefined) return request;
  const path = [resource.resource, options.subResource].filter(Boolean).join("/");
  throw new Error(`no API server sends this ${operation} of a ${kind} to ${path}: write ${advice}`);
}

/**
 * Copies an object and sets its namespace, as the API server does before it calls webhooks. If `namespace` is empty,
 * the copy is unchanged.
 *
 * @throws Error if the object is in another namespace
 */
export function withNamespace(object: AnyObject, namespace: string): AdmissionObject {
  const copy = copyJson(object) as AdmissionObject;
  if (namespace === "") return copy;
  const objectNamespace = copy.metadata?.namespace;
  if (objectNamespace && objectNamespace !== namespace) {
    // kube-apiserver returns 400 and calls no webhook.
    throw new Error(`the ${copy.kind} is in namespace "${objectNamespace}", but the request is in "${namespace}"`);
  }
  copy.metadata = { ...copy.metadata, namespace };
  return copy;
}
