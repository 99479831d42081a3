import { Counter, type Registry } from "@prometheus-io/client";
import { getClusterErrorFields } from "../../diagnostics/errors.ts";
import type { ClusterConnection } from "../../plugin/connection.ts";

const SELF_SUBJECT_REVIEWS = "authentication.k8s.io/v1/selfsubjectreviews";

/**
 * Wraps every API request made by a plugin or its caches, for example to trace it. It must call `next` exactly once and
 * return the result. For a watch, `next` resolves once the watch is established.
 */
export type AroundClusterCall = <Result>(
  call: {
    /** `get`, `list`, `watch`, `create`, `update`, `apply` or `delete`. */
    readonly verb: string;
    /** The resource, such as `apps/v1/deployments`, or just the API version or group for a discovery request. */
    readonly resource: string;
  },
  next: () => Promise<Result>,
) => Promise<Result>;

/** Wraps a connection, so that each call goes through `around` and is counted in `gatewright_cluster_calls_total`. */
export function instrumentConnection(
  connection: ClusterConnection,
  registry: Registry,
  around: AroundClusterCall = (_, next) => next(),
): ClusterConnection {
  const calls = new Counter({
    name: "gatewright_cluster_calls_total",
    help: "Calls to the API server, by HTTP status; 0 for calls that got no response",
    // To keep cardinality low, the error's reason isn't a label: webhooks can return arbitrary reasons.
    labelNames: ["resource", "verb", "code"],
    registers: [registry],
  });
  const count = async <T>(verb: string, resource: string, call: () => Promise<T>): Promise<T> => {
    try {
      const result = await around({ verb, resource }, call);
      // `get` resolves with undefined for a missing object, instead of rejecting.
      const code = verb === "get" && result === undefined ? "404" : "2xx";
      calls.inc({ resource, verb, code });
      return result;
    } catch (error) {
      calls.inc({ resource, verb, code: getCodeLabel(error) });
      throw error;
    }
  };
  return {
    url: connection.url,
    namespace: connection.namespace,
    usesKubeconfig: connection.usesKubeconfig,
    username: (options) => count("create", SELF_SUBJECT_REVIEWS, () => connection.username(options)),
    listResources: (version, ...args) => count("get", version, () => connection.listResources(version, ...args)),
    listVersions: (group, ...args) => count("get", group, () => connection.listVersions(group, ...args)),
    get: (resource, ...args) => count("get", resource, () => connection.get(resource, ...args)),
    list: (resource, ...args) => count("list", resource, () => connection.list(resource, ...args)),
    watch: (resource, ...args) => count("watch", resource, () => connection.watch(resource, ...args)),
    create: (resource, ...args) => count("create", resource, () => connection.create(resource, ...args)),
    update: (resource, ...args) => count("update", resource, () => connection.update(resource, ...args)),
    apply: (resource, ...args) => count("apply", resource, () => connection.apply(resource, ...args)),
    delete: (resource, ...args) => count("delete", resource, () => connection.delete(resource, ...args)),
    close: () => connection.close(),
  };
}

function getCodeLabel(error: unknown): string {
  const { code, status } = getClusterErrorFields(error);
  // Errors other than ClusterError come from an abort signal, or from a bug.
  return code === "GW_CLUSTER" ? String(status) : "aborted";
}
