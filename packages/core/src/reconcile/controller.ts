import { inspect } from "node:util";
import { Counter, Gauge, type Registry } from "prom-client";
import type { Cache } from "../cluster/cache.ts";
import type { DeclaredRead } from "../cluster/cluster.ts";
import type { Clock } from "../cluster/clock.ts";
import { getKept, isIgnored } from "../cluster/keep.ts";
import type { ClusterBackend } from "../cluster/scoped-cluster.ts";
import { GatewrightError } from "../errors.ts";
import type { ObjectKey, ReconcileResult } from "../plugin/reconcile-types.ts";
import type { KubernetesObject } from "../k8s/object.ts";
import type { WatchedCall } from "../watchdog-types.ts";
import type { LoadedPlugin } from "../webhook/loaded-plugin.ts";
import { startWorkQueue } from "./work-queue.ts";

const RESULTS = ["success", "requeue_after", "error"] as const;

export type ReconcileMetrics = ReturnType<typeof createReconcileMetrics>;

/** Creates the metrics of the calls of `reconcile.handle`, with a 0 for each plugin. */
export function createReconcileMetrics(registry: Registry, plugins: readonly string[]) {
  const name = (end: string) => `gatewright_reconcile_${end}`;
  const registers = [registry];
  const metrics = {
    total: new Counter({
      name: name("total"),
      help: "Calls to reconcile.handle, by result",
      registers,
      labelNames: ["plugin", "result"],
    }),
    seconds: new Counter({
      name: name("seconds_total"),
      help: "Total duration of calls to reconcile.handle",
      labelNames: ["plugin"],
      registers,
    }),
    active: new Gauge({
      name: name("active"),
      help: "In-flight calls to reconcile.handle",
      labelNames: ["plugin"],
      registers,
    }),
  };
  for (const plugin of plugins) {
    for (const result of RESULTS) metrics.total.inc({ plugin, result }, 0);
    metrics.active.set({ plugin }, 0);
    metrics.seconds.inc({ plugin }, 0);
  }
  return metrics;
}

/**
 * Calls one plugin's `reconcile.handle` for existing and changed objects, while this server holds the plugin's Lease.
 */
export interface Controller {
  /** Returns the number of objects that wait in the queue. */
  depth(): number;
  /** Aborts running calls and starts no new ones. Resolves when all calls have ended. */
  end(): Promise<void>;
}

export interface ControllerOptions {
  readonly plugin: ReconcilingPlugin;
  readonly keys: MappedKeys;
  readonly caches: readonly WatchedCache[];
  readonly metrics: ReconcileMetrics;
  readonly clock: Clock;
  isHeld(): boolean;
}

/** Starts to reconcile the objects of one plugin: all existing objects, and then each object that changes. */
export function startController(options: ControllerOptions): Controller {
  const { plugin, keys, caches, metrics, clock, isHeld } = options;
  const labels = { plugin: plugin.name };
  const count = (result: (typeof RESULTS)[number]) => metrics.total.inc({ ...labels, result });
  const ending = new AbortController();
  const { signal } = ending;

  const work = async (key: string): Promise<void> => {
    const log = plugin.log.child({ object: formatKey(key) });
    const started = clock.now();
    metrics.active.inc(labels);
    try {
      const seconds = await handleObject(plugin, key, caches, { signal, isHeld });
      count(seconds > 0 ? "requeue_after" : "success");
      const failures = queue.forget(key);
      if (failures > 0) log.info({ failures }, "reconciled after failures");
      if (seconds > 0) queue.addAfter(key, seconds * 1_000);
    } catch (err) {
      if (signal.aborted) log.debug({ err }, "reconcile was aborted");
      else {
        count("error");
        const level = queue.retry(key) === 0 ? "warn" : "debug";
        log[level]({ err }, "reconcile failed; retrying");
      }
    } finally {
      metrics.active.dec(labels);
      metrics.seconds.inc(labels, (clock.now() - started) / 1_000);
    }
  };

  const { maxConcurrentReconciles: concurrency = 1 } = plugin.reconcile;
  const queue = startWorkQueue({ work, concurrency, clock, signal });
  const unfollow = keys.follow(queue.add);
  // Most existing objects are up to date, so changes need not wait for them.
  for (const key of keys.all()) queue.addLast(key);
  return {
    depth: queue.depth,
    end() {
      unfollow();
      const reason = leadershipLostError(`plugin "${plugin.name}" continued`);
      // The listeners of the signal are the plugin's code.
      plugin.run(() => ending.abort(reason));
      return queue.ended();
    },
  };
}

/** Shows whether this server still holds the Lease of a plugin, and is allowed to reconcile the plugin's objects. */
export interface LeadershipTerm {
  /** Aborts at the end of the term. */
  readonly signal: AbortSignal;
  /** Returns whether the server still holds the Lease. This can be false before `signal` aborts. */
  isHeld(): boolean;
}

/**
 * Calls a plugin's `reconcile.handle` for one object.
 *
 * @returns the delay until the next call, in seconds; 0 for no delayed call
 * @throws the error of the handler, or of a forbidden cluster call, even if the handler caught it
 */
export async function handleObject(
  plugin: ReconcilingPlugin,
  key: string,
  caches: readonly WatchedCache[],
  term: LeadershipTerm,
): Promise<number> {
  const { name, namespace } = getObjectKey(key);
  let ended = false;
  let misused: Error | undefined;
  const { config, state, log, watchdog } = plugin;
  const lines = log.child({ object: formatKey(key) });
  const logsWrites = plugin.enforcement !== "enforce" && plugin.reconcile.alwaysApply !== true;
  const cluster = plugin.openCluster({
    ...(logsWrites && {
      logWrite: (verb, resource, { name, namespace }) =>
        lines.info({ verb, resource, namespace, name }, "would write, not enforced"),
    }),
    dryRun: false,
    sideEffects: "NoneOnDryRun",
    assertActive(verb) {
      const pluginCall = `plugin "${plugin.name}" called ${verb}()`;
      if (ended) {
        const reason = "after reconcile.handle had finished: await all promises";
        throw new GatewrightError("GW_CONTEXT_ENDED", `${pluginCall} ${reason}`);
      }
      if (term.signal.aborted || !term.isHeld()) throw leadershipLostError(pluginCall);
    },
    recordMisuse(error) {
      misused ??= error;
      return error;
    },
    signal: term.signal,
  });
  const context = { config, state, cluster, log: lines, signal: term.signal };
  const object = getKept(caches.map((cache) => cache.get(name, namespace)).find(Boolean)) as never;
  const handle = (watched?: WatchedCall) =>
    plugin.run(() => plugin.reconcile.handle({ name, namespace, object }, context), { watched });
  try {
    const result = await (watchdog === undefined
      ? handle()
      : watchdog.isolate((onTerminated) => handle(watchdog.watch({ object: formatKey(key) }, onTerminated))));
    if (misused !== undefined) throw misused;
    return toSeconds(result);
  } finally {
    ended = true;
  }
}

/**
 * Returns the error for a plugin that continues to reconcile after this server lost the Lease or was closed.
 *
 * @param pluginCall - the beginning of the message: the plugin and its call
 */
function leadershipLostError(pluginCall: string): GatewrightError {
  const reason = "after this server lost the Lease or was closed; another server may reconcile now";
  return new GatewrightError("GW_RECONCILE_ENDED", `${pluginCall} ${reason}`);
}

function toSeconds(result: void | ReconcileResult): number {
  const unknownKey = Object.keys(result ?? {}).find((key) => key !== "requeueAfterSeconds");
  if (unknownKey !== undefined) {
    throw new TypeError(`reconcile.handle returned ${unknownKey}: return { requeueAfterSeconds } or nothing`);
  }
  const seconds: unknown = result?.requeueAfterSeconds ?? 0;
  if (typeof seconds === "number" && seconds >= 0 && seconds < Number.POSITIVE_INFINITY) {
    return seconds;
  }
  throw new TypeError(`requeueAfterSeconds must be a number of 0 or more, not ${inspect(seconds)}`);
}

export type ReconcilingPlugin = LoadedPlugin & {
  readonly reconcile: NonNullable<LoadedPlugin["reconcile"]>;
};

type WatchedCache = Omit<Cache, "close">;
type GetCaches = (resource: string) => readonly WatchedCache[];

/** Returns a function that finds the caches for the resources of a plugin's `reconcile` hook. */
export function createGetCaches(plugin: ReconcilingPlugin, backend: ClusterBackend): GetCaches {
  // These resources are always in the plugin's `reads`.
  return (resource) => backend.getCaches(plugin.access.reads.get(resource) as DeclaredRead);
}

/** Finds the objects that a plugin must reconcile, and returns their names as `namespace/name`. */
export interface MappedKeys {
  /** Returns the keys for all existing objects. */
  all(): string[];
  /**
   * Calls `enqueue` after each change, with the key of each object to reconcile.
   *
   * @returns a function that ends these calls
   */
  follow(enqueue: (key: string) => void): () => void;
}

/** Finds the objects that a plugin must reconcile, in the caches of the resources that the plugin watches. */
export function createConcernedKeys(plugin: ReconcilingPlugin, getCaches: GetCaches): MappedKeys {
  const { reconcile, log, run } = plugin;
  const broken = new Set<string>();
  type KeysOf = (object: KubernetesObject) => string[];
  const getOwnKeys: KeysOf = (object) => (isIgnored(object) ? [] : keysIn(object.metadata as ObjectKey));
  const watched = Object.entries(reconcile.watches ?? {}).map(([resource, concerned]): [string, KeysOf] => [
    resource,
    (object) => {
      try {
        const kept = getKept(object) as object | undefined;
        if (kept === undefined) return [];
        const { name = "", namespace } = object.metadata ?? {};
        const keys = run(() => concerned({ name, namespace: namespace || undefined, object: kept }));
        return [keys ?? []].flat().flatMap((key) => keysIn(key));
      } catch (err) {
        // The cache must not get this error. It would treat the error as its own and list all objects again.
        const level = broken.has(resource) ? "debug" : "error";
        broken.add(resource);
        log[level](
          { err, resource },
          "reconcile.watches threw an error; objects that depend on this one are not reconciled",
        );
        return [];
      }
    },
  ]);
  const sources = [[reconcile.resource, getOwnKeys] as const, ...watched];
  return {
    all: () => [
      ...new Set(
        sources.flatMap(([resource, getKeys]) => getCaches(resource).flatMap((cache) => cache.list().flatMap(getKeys))),
      ),
    ],
    follow(enqueue) {
      const stops = sources.flatMap(([resource, getKeys]) =>
        getCaches(resource).map((cache) =>
          cache.subscribe((before, after) => {
            const objects = [before, after].filter((object) => object !== undefined);
            // The objects that the old state concerned must be reconciled, too.
            for (const key of new Set(objects.flatMap(getKeys))) enqueue(key);
          }),
        ),
      );
      return () => {
        for (const stop of stops) stop();
      };
    },
  };
}

function keysIn(key: ObjectKey | undefined): string[] {
  // The slash is a safe separator, because names and namespaces never contain a slash.
  return key?.name ? [`${key.namespace ?? ""}/${key.name}`] : [];
}

function getObjectKey(key: string): { name: string; namespace: string | undefined } {
  const slash = key.indexOf("/");
  return { name: key.slice(slash + 1), namespace: key.slice(0, slash) || undefined };
}

/** Formats the name of an object for logs and errors: `shop/cart`, or only the name of a cluster-scoped object. */
export function formatKey(key: string): string {
  return key.startsWith("/") ? key.slice(1) : key;
}
