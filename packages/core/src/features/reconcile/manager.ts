import { Gauge, type Registry } from "@prometheus-io/client";
import type { RunningPlugin } from "../../webhook/running-plugin.ts";
import { type Clock, systemClock } from "../cluster/clock.ts";
import type { ClusterBackend } from "../cluster/scoped-cluster.ts";
import { type Controller, startController } from "./controller.ts";
import { createKeySource } from "./keys.ts";
import { createIdentity, type HeldLease, type LeaderElectionOptions, startLeaderElection } from "./leader-election.ts";
import { createLeaseLock } from "./lease-lock.ts";
import { createReconcileMetrics, type ReconcileMetrics } from "./metrics.ts";
import { getAllCaches, getCaches, type ReconcilingPlugin } from "./watched-caches.ts";

/** Runs the `reconcile` handlers of plugins: in the background of a server, or when a test calls `reconcile()`. */
export interface ControllerManager {
  /** Reconciles all objects until nothing is left to do. Rejects if the controllers run in the background. */
  reconcile(): Promise<void>;
  /** Aborts running calls, starts no new ones, and releases the Leases. */
  close(): Promise<void>;
}

export interface ControllerManagerOptions {
  /** Whether the controllers run in the background. @default true */
  reconcile?: boolean;
  /** Leader elections begin when this promise resolves. @default immediately */
  started?: Promise<void> | undefined;
  leaderElection?: LeaderElectionOptions | undefined;
  /** The registry for the metrics `gatewright_reconcile_*`. */
  registry: Registry;
}

/** One plugin's leader election, and the controller that runs while this server is the leader. */
interface Reconciler {
  readonly plugin: string;
  depth(): number;
  isHeld(): boolean;
  close(): Promise<void>;
}

interface ReconcilerOptions extends Required<LeaderElectionOptions> {
  readonly backend: ClusterBackend;
  readonly clock: Clock;
  readonly started: Promise<void> | undefined;
  readonly metrics: ReconcileMetrics;
}

/**
 * Starts the `reconcile` handlers of plugins in the background. Each plugin begins when its caches are filled and this
 * server holds the plugin's Lease. With the option `reconcile: false`, the handlers run only when a test calls
 * `reconcile()`.
 */
export function startControllers(
  plugins: readonly RunningPlugin[],
  backend: ClusterBackend | undefined,
  { reconcile = true, started, leaderElection = {}, registry }: ControllerManagerOptions,
  clock: Clock = systemClock,
): ControllerManager {
  const reconcilingPlugins = plugins.filter((plugin): plugin is ReconcilingPlugin => plugin.reconcile !== undefined);
  if (backend === undefined || reconcilingPlugins.length === 0) {
    return { reconcile: async () => {}, close: async () => {} };
  }
  if (!reconcile) {
    return {
      async reconcile() {
        // Import lazily, because a server that runs its controllers never needs this code.
        const { reconcileAll } = await import("./reconcile-all.ts");
        await reconcileAll(reconcilingPlugins, backend);
      },
      close: async () => {},
    };
  }
  const { identity = createIdentity(), namespace = backend.connection.namespace } = leaderElection;
  const pluginNames = reconcilingPlugins.map(({ name }) => name);
  const metrics = createReconcileMetrics(registry, pluginNames);
  const reconcilers = reconcilingPlugins.map((plugin) =>
    startReconciler(plugin, { backend, identity, namespace, clock, started, metrics }),
  );
  registerGauges(reconcilers, registry);
  return {
    reconcile: () =>
      Promise.reject(new Error("reconcile() is not available, because the controllers run in the background")),
    async close() {
      await Promise.all(reconcilers.map((reconciler) => reconciler.close()));
    },
  };
}

function registerGauges(reconcilers: readonly Reconciler[], registry: Registry): void {
  const addGauge = (name: string, help: string, getValue: (reconciler: Reconciler) => number) =>
    new Gauge({
      name: `gatewright_reconcile_${name}`,
      help,
      labelNames: ["plugin"],
      registers: [registry],
      collect() {
        for (const reconciler of reconcilers) this.set({ plugin: reconciler.plugin }, getValue(reconciler));
      },
    });
  addGauge("queue_depth", "Objects in the queue", (reconciler) => reconciler.depth());
  addGauge("leader", "1 if this server holds the plugin's Lease", (reconciler) => Number(reconciler.isHeld()));
}

/** Joins a plugin's leader election once its caches have synced, and runs a controller whenever this server leads. */
function startReconciler(plugin: ReconcilingPlugin, options: ReconcilerOptions): Reconciler {
  const { backend, identity, namespace, clock, started, metrics } = options;
  const { connection } = backend;
  const name = `gatewright-${plugin.name}`;
  const log = plugin.log.child({ lease: `${namespace}/${name}` });
  const closing = Promise.withResolvers<"closed">();
  let controller: Controller | undefined;
  let election: HeldLease | undefined;
  const joinElection = async (): Promise<void> => {
    const synced = getAllCaches(plugin, backend).map((cache) => cache.synced);
    const ready = Promise.all([started, ...synced]);
    if ((await Promise.race([ready, closing.promise])) === "closed") return;
    election = startLeaderElection({
      lock: createLeaseLock({ connection, name, namespace, identity, clock }),
      clock,
      log,
      task: "reconciling objects",
      lead(isHeld) {
        const keys = createKeySource(plugin, backend);
        const caches = getCaches(plugin, backend, plugin.reconcile.resource);
        controller = startController({ plugin, keys, caches, metrics, clock, isHeld });
        return controller;
      },
    });
  };
  const joined = joinElection();
  const isLeader = () => election?.isHeld() ?? false;
  return {
    plugin: plugin.name,
    // The controller of a term that has ended keeps its queue, which no longer counts.
    depth: () => (isLeader() ? (controller?.depth() ?? 0) : 0),
    isHeld: isLeader,
    async close() {
      closing.resolve("closed");
      await joined;
      await election?.close();
    },
  };
}
