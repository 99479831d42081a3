import { Counter, type Registry } from "prom-client";
import type { ClusterError } from "../errors.ts";
import type { ClusterConnection } from "./connection.ts";

/**
 * Wraps every API request made by a plugin or its caches, for example to trace it. It must call `next` exactly once and
 * return the result. For a watch, `next` resolves once the watch is established.
 */
export type AroundClusterCall = <Result>(
  call: {
    /** `get`, `list`, `watch`, `create`, `update`, `apply` or `delete`. */
    readonly verb: string;
    /** The resource, such as `apps/v1/deployments`, or just the API version for a discovery request. */
    readonly resource: string;
  },
  next: () => Promise<Result>,
) => Promise<Result>;

/** Wraps a connection to the API server, and counts its calls in the metric `gatewright_cluster_calls_total`. */
export function countCalls(
  connection: ClusterConnection,
  registry: Registry,
  around: AroundClusterCall = (_, next) => next(),
): ClusterConnection {
  const calls = new Counter({
    name: "gatewright_cluster_calls_total",
    help: "Calls to the API server, by HTTP status; 0 for calls that got no response",
    // All labels have few values. The reason of an error is not a label, because webhooks can return any text as the
    // reason.
    labelNames: ["resource", "verb", "code"],
    registers: [registry],
  });
  const count = async <T>(verb: string, resource: string, call: () => Promise<T>): Promise<T> => {
    try {
      const result = await around({ verb, resource }, call);
      const code = verb === "get" && result === undefined ? "404" : "2xx";
      calls.inc({ resource, verb, code });
      return result;
    } catch (error) {
      calls.inc({ resource, verb, code: getCode(error) });
      throw error;
    }
  };
  const reviews = "authentication.k8s.io/v1/selfsubjectreviews";
  return {
    url: connection.url,
    namespace: connection.namespace,
    username: (options) => count("create", reviews, () => connection.username(options)),
    listResources: (version, ...call) => count("get", version, () => connection.listResources(version, ...call)),
    get: (resource, ...call) => count("get", resource, () => connection.get(resource, ...call)),
    list: (resource, ...call) => count("list", resource, () => connection.list(resource, ...call)),
    watch: (resource, ...call) => count("watch", resource, () => connection.watch(resource, ...call)),
    create: (resource, ...call) => count("create", resource, () => connection.create(resource, ...call)),
    update: (resource, ...call) => count("update", resource, () => connection.update(resource, ...call)),
    apply: (resource, ...call) => count("apply", resource, () => connection.apply(resource, ...call)),
    delete: (resource, ...call) => count("delete", resource, () => connection.delete(resource, ...call)),
    close: () => connection.close(),
  };
}

function getCode(error: unknown): string {
  const { code, status } = (error ?? {}) as Partial<ClusterError>;
  // Errors other than ClusterError come from an abort signal, or from a bug.
  return code === "GW_CLUSTER" ? String(status) : "aborted";
}
