import { randomUUID } from "node:crypto";
import { hostname } from "node:os";
import { Gauge, type Registry } from "prom-client";
import { type Clock, systemClock } from "../cluster/clock.ts";
import type { ClusterBackend } from "../cluster/scoped-cluster.ts";
import { type HeldLease, type LeaderElectionOptions, startLeaderElection } from "./leader-election.ts";
import type { LoadedPlugin } from "../webhook/loaded-plugin.ts";
import {
  createConcernedKeys,
  createGetCaches,
  createReconcileMetrics,
  type ReconcileMetrics,
  type ReconcilingPlugin,
  type Controller,
  startController,
} from "./controller.ts";
import { createLeaseLock } from "./lease-lock.ts";

/** Runs the `reconcile` handlers of plugins: in the background of a server, or when a test calls `reconcile()`. */
export interface ControllerManager {
  /** Reconciles all objects until nothing is left to do. Rejects if the plugins already reconcile by themselves. */
  reconcile(): Promise<void>;
  /** Aborts running calls, starts no new ones, and releases the Leases. */
  close(): Promise<void>;
}

export interface ControllerManagerOptions {
  /** @default true */
  reconcile?: boolean;
  /** Leader elections begin when this promise resolves. @default immediately */
  started?: Promise<void> | undefined;
  leaderElection?: LeaderElectionOptions | undefined;
  /** The registry for the metrics `gatewright_reconcile_*`. */
  registry: Registry;
}

/**
 * Starts the `reconcile` handlers of plugins in the background. Each plugin begins when its caches are filled and this
 * server holds the plugin's Lease. With the option `reconcile: false`, the handlers run only when a test calls
 * `reconcile()`.
 */
export function startControllers(
  plugins: readonly LoadedPlugin[],
  backend: ClusterBackend | undefined,
  { reconcile = true, started, leaderElection = {}, registry }: ControllerManagerOptions,
  clock: Clock = systemClock,
): ControllerManager {
  const reconciling = plugins.filter((plugin): plugin is ReconcilingPlugin => plugin.reconcile !== undefined);
  if (backend === undefined || reconciling.length === 0 || !reconcile) {
    return {
      async reconcile() {
        if (backend === undefined || reconciling.length === 0) return;
        const { reconcileAll } = await import("./reconcile-all.ts");
        await reconcileAll(reconciling, backend);
      },
      close: async () => {},
    };
  }
  const { identity = `${hostname()}_${randomUUID()}` } = leaderElection;
  const election = { ...leaderElection, identity };
  const metrics = createReconcileMetrics(
    registry,
    reconciling.map(({ name }) => name),
  );
  const all = reconciling.map((plugin) => startReconciler(plugin, backend, election, clock, started, metrics));
  const gauge = (name: string, help: string, getValue: (reconciler: Reconciler) => number) =>
    new Gauge({
      name: `gatewright_reconcile_${name}`,
      help,
      labelNames: ["plugin"],
      registers: [registry],
      collect() {
        for (const reconciler of all) this.set({ plugin: reconciler.plugin }, getValue(reconciler));
      },
    });
  gauge("queue_depth", "Objects in the queue", (reconciler) => reconciler.depth());
  gauge("leader", "1 if this server holds the plugin's Lease", (reconciler) => Number(reconciler.isHeld()));
  return {
    reconcile: () =>
      Promise.reject(new Error("reconcile() is not available, because the controllers run in the background")),
    async close() {
      await Promise.all(all.map((reconciler) => reconciler.close()));
    },
  };
}

interface Reconciler {
  readonly plugin: string;
  depth(): number;
  isHeld(): boolean;
  close(): Promise<void>;
}

function startReconciler(
  plugin: ReconcilingPlugin,
  backend: ClusterBackend,
  leaderElection: LeaderElectionOptions & { identity: string },
  clock: Clock,
  started: Promise<void> | undefined,
  metrics: ReconcileMetrics,
): Reconciler {
  const { connection } = backend;
  const getCaches = createGetCaches(plugin, backend);
  const { resource, watches = {} } = plugin.reconcile;
  const name = `gatewright-${plugin.name}`;
  const { identity, namespace = connection.namespace } = leaderElection;
  const log = plugin.log.child({ lease: `${namespace}/${name}` });
  const closing = Promise.withResolvers<"closed">();
  let term: Controller | undefined;
  let election: HeldLease | undefined;
  const begin = async (): Promise<void> => {
    const synced = [resource, ...Object.keys(watches)].flatMap(getCaches).map((cache) => cache.synced);
    const ready = Promise.all([started, ...synced]);
    if ((await Promise.race([ready, closing.promise])) === "closed") return;
    election = startLeaderElection({
      lock: createLeaseLock({ connection, name, namespace, identity, clock }),
      clock,
      log,
      task: "reconciling objects",
      lead(isHeld) {
        const keys = createConcernedKeys(plugin, getCaches);
        const caches = getCaches(resource);
        const started = startController({ plugin, keys, caches, metrics, clock, isHeld });
        term = started;
        return started;
      },
    });
  };
  const begun = begin();
  return {
    plugin: plugin.name,
    depth: () => (election?.isHeld() === true ? (term?.depth() ?? 0) : 0),
    isHeld: () => election?.isHeld() ?? false,
    async close() {
      closing.resolve("closed");
      await begun;
      await election?.close();
    },
  };
}
