import { builtinResources } from "@gatewright/core";
import type { Labels } from "../objects/label-selector.ts";

/** A possible request to the API server, with the fields that decide which webhooks are called. */
export interface Request {
  readonly operation: "CREATE" | "UPDATE" | "DELETE" | "CONNECT";
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  /** `""` for the resource itself. */
  readonly subresource: string;
  /** `""` for a cluster-scoped resource, such as a Namespace. */
  readonly namespace: string;
  readonly name: string;
  /** Undefined for an object without metadata, such as the options of a CONNECT. */
  readonly labels: Labels | undefined;
  /** The whole object, for match conditions. @default only its name, namespace and labels are known */
  readonly object?: unknown;
  /** The stored object of an UPDATE. @default `object` */
  readonly oldObject?: unknown;
  /** The kind of `object`. @default not known */
  readonly kind?: string;
  readonly username: string;
  readonly groups: readonly string[];
  /** The result of all checks by CEL's `authorizer`. @default known only for the group `system:masters` */
  readonly isAuthorized?: boolean;
}

/**
 * Creates an example request for a resource, such as `v1/pods` or `apps/v1/deployments/scale`. The default is a CREATE
 * request from an administrator, in the namespace `default` if the resource is built-in and namespaced.
 *
 * @example
 * requestFor("v1/pods/eviction", { namespace: "shop" })
 */
export function requestFor(resource: string, given: Partial<Request> = {}): Request {
  const parts = resource.split("/");
  const group = /^v\d/.test(parts[0] ?? "") ? "" : (parts.shift() ?? "");
  const [version = "", plural = "", subresource = ""] = parts;
  const operation = given.operation ?? "CREATE";
  const served = builtinResources.find((builtin) => builtin.group === group && builtin.resource === plural);
  const namespace = given.namespace ?? (served === undefined ? "" : "default");
  return {
    operation,
    group,
    version,
    resource: plural,
    subresource,
    namespace: served?.namespaced === false ? "" : namespace,
    name: given.name ?? "example",
    labels: operation === "CONNECT" ? undefined : (given.labels ?? {}),
    object: given.object,
    username: given.username ?? "kubernetes-admin",
    groups: given.groups ?? ["system:masters", "system:authenticated"],
  };
}

/** Formats a request for messages, such as `CREATE pods/eviction`. */
export function requestText({ operation, group, resource, subresource }: Request): string {
  const of = group === "" ? resource : `${resource}.${group}`;
  return `${operation} ${subresource === "" ? of : `${of}/${subresource}`}`;
}
