// A connection that records its calls, and returns the responses that a test sets.

import { ClusterError } from "../src/diagnostics/errors.ts";
import type { KubernetesObject } from "../src/k8s/object.ts";
import type { ClusterConnection } from "../src/plugin/connection.ts";

export interface RecordedCluster extends ClusterConnection {
  /** All calls in their order, such as `get v1/namespaces a`. Lists and watches of caches are included. */
  readonly calls: string[];
  /** The options of the last call. */
  last: { signal?: AbortSignal | undefined; timeoutMs?: number | undefined; fieldManager?: string };
  /** The existing objects, by name. */
  objects: Record<string, KubernetesObject>;
  /** The error of all calls from now on. */
  failing: Error | undefined;
}

export function createRecordedCluster(): RecordedCluster {
  const record = async <T>(call: string, options: object = {}, respond?: () => T): Promise<T> => {
    cluster.calls.push(call);
    cluster.last = options;
    if (cluster.failing !== undefined) throw cluster.failing;
    return respond?.() as T;
  };
  const cluster: RecordedCluster = {
    calls: [],
    last: {},
    objects: {},
    failing: undefined,
    url: "https://recorded.invalid",
    namespace: "gatewright-system",
    username: (options) => record("username", options, () => "gatewright"),
    listResources: (version, options) => record(`resources ${version}`, options, () => []),
    listVersions: (group, options) => record(`versions ${group}`, options, () => []),
    get: (resource, name, options) =>
      record(`get ${resource} ${name}`, options, () => structuredClone(cluster.objects[name])),
    list: (resource, options) =>
      record(`list ${resource}`, options, () => ({
        items: Object.values(structuredClone(cluster.objects)),
        resourceVersion: "10",
      })),
    watch: (resource, options) => record(`watch ${resource}`, options, () => emptyWatch(options.signal)),
    create: (resource, object, options) => record(`create ${resource}`, options, () => structuredClone(object)),
    update: (resource, object, options) => record(`update ${resource}`, options, () => structuredClone(object)),
    apply: (resource, object, options) => record(`apply ${resource}`, options, () => structuredClone(object)),
    delete: (resource, name, options) => record(`delete ${resource} ${name}`, options),
    close: () => record("close"),
  };
  return cluster;
}

/** Returns a watch without events, which ends when the signal aborts. */
// oxlint-disable-next-line require-yield
async function* emptyWatch(signal: AbortSignal): AsyncIterable<never> {
  await new Promise((resolve) => signal.addEventListener("abort", resolve));
  throw signal.reason;
}

export const createForbiddenError = () => new ClusterError("not you", { status: 403, reason: "Forbidden" });
