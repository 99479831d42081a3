// An API server whose responses a test sets.

import { ClusterError } from "../src/diagnostics/errors.ts";
import type { KubernetesObject } from "../src/k8s/object.ts";
import type {
  ClusterConnection,
  ObjectList,
  ObjectListOptions,
  WatchEvent,
  WatchOptions,
} from "../src/plugin/connection.ts";

/** Watch on the objects of a fake API server. A test decides which events the watch sends. */
export interface ScriptedWatch {
  readonly options: WatchOptions;
  send(type: WatchEvent["type"], object: KubernetesObject): void;
  /** Ends the watch, as the API server does after `timeoutSeconds`. */
  end(): void;
  fail(reason: unknown): void;
}

/** Response of a fake API server to a list or watch call. With `hang`, the server never responds. */
type ScriptedResponse<T> = T | Promise<T> | Error | "hang";

export interface ScriptedCluster extends Pick<ClusterConnection, "list" | "watch" | "listResources" | "listVersions"> {
  /** The resources in the discovery of each API version. */
  served: string[];
  /** The response to all lists from now on. */
  listed: ScriptedResponse<ObjectList>;
  /** The current `resourceVersion`, for lists with the option `limit`. */
  revision: ScriptedResponse<string>;
  /** The response to the start of all watches from now on. */
  opened: ScriptedResponse<"ok">;
  /** The number of full lists so far, not counting those with the option `limit`. */
  readonly lists: number;
  readonly watches: readonly ScriptedWatch[];
  /** Returns the newest watch. */
  newest(): ScriptedWatch;
}

export const namespace = (name: string, resourceVersion: string): KubernetesObject => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name, resourceVersion, managedFields: [] },
});

export const unreachable = () => new ClusterError("connection reset", { status: 0, reason: "Unreachable" });
export const expired = () => new ClusterError("too old", { status: 410, reason: "Expired" });

export function createScriptedCluster(): ScriptedCluster {
  const watches: ScriptedWatch[] = [];
  const respond = async <T>(response: ScriptedResponse<T>, signal: AbortSignal | undefined): Promise<T> => {
    if (response instanceof Error) throw response;
    if (response !== "hang") return response;
    return new Promise<T>((_resolve, reject) => {
      signal?.addEventListener("abort", () => reject(signal.reason as Error));
    });
  };
  const cluster = {
    listed: { items: [], resourceVersion: "10" } as ScriptedResponse<ObjectList>,
    revision: "1000" as ScriptedResponse<string>,
    opened: "ok" as ScriptedResponse<"ok">,
    served: [] as string[],
    listResources: async () => cluster.served,
    listVersions: async () => [],
    lists: 0,
    watches,
    newest: () => {
      const last = watches.at(-1);
      if (last === undefined) throw new Error("nothing is watched");
      return last;
    },
    async list(_resource: string, { signal, limit }: ObjectListOptions = {}) {
      // The reflector only sets a limit to probe the current `resourceVersion`.
      if (limit !== undefined) {
        return { items: [], resourceVersion: await respond(cluster.revision, signal) };
      }
      cluster.lists++;
      return respond(cluster.listed, signal);
    },
    async watch(_resource: string, options: WatchOptions) {
      const { watch, events } = openWatch(options);
      watches.push(watch);
      await respond(cluster.opened, options.signal);
      return events;
    },
  };
  return cluster;
}

function openWatch(options: WatchOptions): {
  watch: ScriptedWatch;
  events: AsyncIterable<WatchEvent>;
} {
  const { readable, writable } = new TransformStream<WatchEvent>(undefined, { highWaterMark: 99 });
  const writer = writable.getWriter();
  // Ignore errors from here on: `fail` rejects `closed`, and a test can use a watch that has already ended.
  writer.closed.catch(() => {});
  const watch: ScriptedWatch = {
    options,
    send: (type, object) => void writer.write({ type, object }).catch(() => {}),
    end: () => void writer.close().catch(() => {}),
    fail: (reason) => void writer.abort(reason).catch(() => {}),
  };
  options.signal.addEventListener("abort", () => watch.fail(options.signal.reason));
  return { watch, events: readable };
}
