import { inspect } from "node:util";
import { getHeapStatistics } from "node:v8";
import type { Registry } from "@prometheus-io/client";
import { ADD_CLUSTER_ADVICE, ConfigurationError, GatewrightError } from "../../diagnostics/errors.ts";
import type { Logger } from "../../diagnostics/logger.ts";
import type { ClusterAccess } from "../../plugin/cluster.ts";
import type { ClusterConnection } from "../../plugin/connection.ts";
import { readsJobs } from "../../webhook/exceptions.ts";
import type { LoadedWebhook } from "../../webhook/loaded-plugin.ts";
import { type Cache, startPluginCaches } from "./cache/cache.ts";
import { monitorCacheMemory } from "./cache/cache-memory.ts";
import { type AroundClusterCall, instrumentConnection } from "./call-metrics.ts";
import { systemClock } from "./clock.ts";
import { findMissingClusterIssues } from "./missing-cluster.ts";
import type { ClusterBackend } from "./scoped-cluster.ts";
import { createUsernameLookup } from "./username.ts";

/**
 * Connection to a Kubernetes cluster, or a function that creates the connection. If you pass a connection, close it
 * yourself. If you pass a function, Gatewright closes the connection.
 */
export type ClusterSource = ClusterConnection | (() => ClusterConnection | Promise<ClusterConnection>);

/** The plugins' access to the cluster, from `openCluster`. */
export interface OpenCluster {
  /** Connection and caches for all plugins; undefined without a cluster. */
  readonly backend: ClusterBackend | undefined;
  /** Returns the connection, which may only be opened on first use; undefined without a cluster. */
  readonly connect: (() => Promise<ClusterConnection>) | undefined;
  /** Returns the resources in a plugin's `reads` whose stale cache makes the server unready. */
  getStaleReads(access: ClusterAccess, ignoreUnserved: boolean): string[];
  /** Returns the reads in other namespaces that haven't worked yet, such as `v1/configmaps in team-a`. */
  getPendingForeignReads(access: ClusterAccess): string[];
  close(): Promise<void>;
}

interface OpenClusterOptions {
  readonly log: Logger;
  readonly registry: Registry;
  readonly aroundCall: AroundClusterCall | undefined;
  /** Returns whether this server is the conversion webhook of a resource. */
  readonly isConverted: (resource: string) => boolean;
}

const NO_CLUSTER: OpenCluster = {
  backend: undefined,
  connect: undefined,
  getStaleReads: () => [],
  getPendingForeignReads: () => [],
  close: async () => {},
};

/**
 * Connects to the Kubernetes cluster if a plugin needs it, and starts caches for the resources that plugins read.
 *
 * @throws ConfigurationError if a plugin needs a cluster and `source` is undefined.
 * @throws GatewrightError `GW_CLUSTER_CONFIG` if the connection fails.
 */
export async function openCluster(
  webhooks: readonly LoadedWebhook[],
  source: ClusterSource | undefined,
  { log, registry, aroundCall, isConverted }: OpenClusterOptions,
): Promise<OpenCluster> {
  const issuesWithoutCluster = findMissingClusterIssues(webhooks);
  const needsCluster = issuesWithoutCluster.length > 0;
  const plugins = webhooks.flatMap((webhook) => webhook.plugins);
  if (needsCluster && source === undefined) throw new ConfigurationError(issuesWithoutCluster);
  if (source === undefined) return NO_CLUSTER;
  const lazyConnection = shareConnection(source);
  let instrumentedConnection: ClusterConnection | undefined;
  const getConnection = async () => {
    const opened = await lazyConnection.connection();
    return (instrumentedConnection ??= instrumentConnection(opened, registry, aroundCall));
  };
  // If no plugin declares resources and no exception has to look up Jobs, only connect on first use, such as a call
  // to `can`.
  if (!needsCluster && !plugins.some(readsJobs)) {
    return {
      ...NO_CLUSTER,
      connect: getConnection,
      close: lazyConnection.close,
    };
  }
  const connection = await getConnection();
  const owners = new Map(plugins.flatMap(({ name, access }) => [...access.reads.values()].map((read) => [read, name])));
  const monitorCache = monitorCacheMemory(log, getHeapStatistics);
  const caches = startPluginCaches({
    connection,
    reads: [...owners.keys()],
    isConverted,
    monitorRead: (read) => monitorCache({ plugin: owners.get(read) ?? "", resource: read.resource }),
    log,
    clock: systemClock,
    registry,
  });
  const backend = { connection, getCaches: caches.forRead, username: createUsernameLookup(connection) };
  const isForeign = ({ selection: { namespace } }: Cache) =>
    namespace !== undefined && namespace !== connection.namespace;
  // The administrator of another namespace can delete the server's Role there. That must not keep a restarted replica
  // from serving the other plugins.
  const isBlocking = (cache: Cache) => !cache.isReady() && !(isForeign(cache) && cache.wasForbidden());
  return {
    backend,
    connect: getConnection,
    getStaleReads: (access, ignoreUnserved) =>
      [...access.reads.values()]
        .filter(({ resource }) => !isConverted(resource))
        .filter((read) =>
          caches.forRead(read).some((cache) => isBlocking(cache) && !(ignoreUnserved && cache.isUnserved())),
        )
        .map(({ resource }) => resource),
    getPendingForeignReads: (access) =>
      [...access.reads.values()]
        .flatMap(caches.forRead)
        .filter((cache) => isForeign(cache) && !cache.isReady())
        .map(({ resource, selection }) => `${resource} in ${selection.namespace}`),
    async close() {
      await caches.close();
      await lazyConnection.close();
    },
  };
}

async function connect(source: ClusterSource): Promise<ClusterConnection> {
  try {
    return typeof source === "function" ? await source() : source;
  } catch (cause) {
    if (cause instanceof GatewrightError) throw cause;
    const reason = cause instanceof Error ? cause.message : inspect(cause);
    const message = `cannot connect to the cluster: ${reason}`;
    throw new GatewrightError("GW_CLUSTER_CONFIG", message, { cause });
  }
}

/**
 * Connection from the server to the Kubernetes cluster, created on first use. The plugins, the TLS certificate and the
 * registration of the webhooks share this connection.
 */
export interface LazyConnection {
  /**
   * Returns the connection, which is created on the first call. After a failure, the next call tries again.
   * @throws GatewrightError `GW_CLUSTER_CONFIG` without a cluster, or if the connection fails.
   */
  connection(): Promise<ClusterConnection>;
  /** Closes the connection, unless the `cluster` option was already a connection. */
  close(): Promise<void>;
}

export function shareConnection(source: ClusterSource | undefined): LazyConnection {
  let connecting: Promise<ClusterConnection> | undefined;
  return {
    async connection() {
      if (source === undefined) {
        const message = `a certificate in a Secret and a registration need a cluster: ${ADD_CLUSTER_ADVICE}`;
        throw new GatewrightError("GW_CLUSTER_CONFIG", message);
      }
      return (connecting ??= connect(source).catch((error: unknown) => {
        connecting = undefined;
        throw error;
      }));
    },
    async close() {
      if (typeof source !== "function") return;
      // Ignore a failure to connect, which the callers of `connection` have already seen.
      const connection = await connecting?.catch(() => undefined);
      await connection?.close();
    },
  };
}
