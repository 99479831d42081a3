import { inspect } from "node:util";
import { GatewrightError, getClusterErrorFields } from "../../diagnostics/errors.ts";
import { withSafeMessage } from "../../diagnostics/redact-error.ts";
import type { IntegerDigits } from "../../json/exact-integers.ts";
import type { HandlerScope, ObjectName } from "../../plugin/cluster.ts";
import type { ReconcileResult } from "../../plugin/reconcile-types.ts";
import type { WatchedCall } from "../../plugin/watchdog-types.ts";
import { getKept, isIgnored } from "../cluster/cache/keep.ts";
import { formatKey, parseKey, toOwnKey } from "./keys.ts";
import type { ReconcilingPlugin, WatchedCache } from "./watched-caches.ts";

/** How often an existing object is reconciled until it reaches the cache. */
const UNCACHED_REQUEUE_SECONDS = 5;

/** Stands for an object that exists, but without the namespace of its key. */
const CLUSTER_SCOPED = Symbol("cluster-scoped");

/** The period during which this server holds a plugin's Lease, and may reconcile its objects. */
export interface LeadershipTerm {
  /** Aborts at the end of the term. */
  readonly signal: AbortSignal;
  /** Returns whether the server still holds the Lease. This can be false before `signal` aborts. */
  isHeld(): boolean;
}

/**
 * Calls a plugin's `reconcile.handle` for one object.
 *
 * @param caches - the caches of the reconciled resource
 * @returns the delay until the next call, in seconds; 0 for no delayed call
 * @throws the error of the handler, or of a forbidden cluster call, even if the handler caught it. Also throws if
 *   the API server can't confirm that an uncached object is gone
 */
export async function reconcileObject(
  plugin: ReconcilingPlugin,
  key: string,
  caches: readonly WatchedCache[],
  term: LeadershipTerm,
): Promise<number> {
  // The cluster-scoped object has reached the cache since `watches` named it, which has queued its own key.
  if (toOwnKey(key, caches) !== key) return 0;
  const { name, namespace } = parseKey(key);
  let hasEnded = false;
  let misuse: Error | undefined;
  const { config, state, watchdog } = plugin;
  const objectName = formatKey(key);
  const log = plugin.log.child({ object: objectName });
  const skipsWrites = plugin.enforcement !== "enforce" && plugin.reconcile.alwaysApply !== true;
  const logWrite = (verb: string, resource: string, target: ObjectName) =>
    log.info({ verb, resource, namespace: target.namespace, name: target.name }, "would write, not enforced");
  const readDigits = new Set<IntegerDigits>();
  // Unlike a review, a reconcile is never a dry run, and it may always write what the plugin declares in `writes`.
  const scope: HandlerScope = {
    ...(skipsWrites && { logWrite }),
    dryRun: false,
    sideEffects: "NoneOnDryRun",
    assertActive(verb) {
      const pluginAction = `plugin "${plugin.name}" called ${verb}()`;
      if (hasEnded) {
        const reason = "after reconcile.handle had finished: await all promises";
        throw new GatewrightError("GW_CONTEXT_ENDED", `${pluginAction} ${reason}`);
      }
      if (term.signal.aborted || !term.isHeld()) throw createLeadershipLostError(pluginAction);
    },
    recordMisuse(error) {
      misuse ??= error;
      return error;
    },
    signal: term.signal,
    watchdog,
    rejectsUnserved: true,
    readDigits,
  };

  const cached = caches.map((cache) => cache.get(name, namespace)).find(Boolean);
  // An ignored object may have opted in since the cache lost its watch.
  const isKept = cached !== undefined && !isIgnored(cached);
  const kept = isKept
    ? getKept(cached, (digits) => readDigits.add(digits))
    : await getUncached(plugin, key, caches, scope);
  if (kept === CLUSTER_SCOPED) return UNCACHED_REQUEUE_SECONDS;
  const object = kept as object | undefined;
  term.signal.throwIfAborted();
  let hasSkippedWrite = false;
  const services = plugin.services?.open({
    signal: term.signal,
    watchdog,
    assertActive: scope.assertActive,
    assertMayWrite(call) {
      if (!skipsWrites) return;
      // The plugin may need the answer, so end the reconciliation here. That doesn't count as an error.
      log.info({ call }, "would write, not enforced");
      hasSkippedWrite = true;
      throw new GatewrightError("GW_DRY_RUN_WRITE", `a plugin that is not enforced may not ${call}`);
    },
  });
  const context = {
    config,
    state,
    cluster: plugin.openCluster(scope),
    ...(services && { services }),
    log,
    signal: term.signal,
  };
  const handle = (watched?: WatchedCall) =>
    plugin.run(() => plugin.reconcile.handle({ name, namespace, object }, context), { watched });
  try {
    const result = await (watchdog === undefined
      ? handle()
      : watchdog.isolate((onTerminated) => handle(watchdog.watch({ object: objectName }, onTerminated))));
    if (misuse !== undefined) throw misuse;
    const seconds = getRequeueSeconds(result);
    if (isKept || object === undefined) return seconds;
    // If the object is deleted before the cache relists, no event will report that.
    return Math.min(seconds || UNCACHED_REQUEUE_SECONDS, UNCACHED_REQUEUE_SECONDS);
  } catch (error) {
    if (!hasSkippedWrite) throw error;
    return 0;
  } finally {
    hasEnded = true;
  }
}

/**
 * Reads an object that the cache lacks or ignores, and returns undefined if it's gone or the plugin doesn't select it.
 * A cache miss doesn't prove a deletion: caches reconnect independently, so a child can arrive before its parent.
 */
async function getUncached(
  plugin: ReconcilingPlugin,
  key: string,
  caches: readonly WatchedCache[],
  scope: HandlerScope,
): Promise<unknown> {
  const { name, namespace } = parseKey(key);
  const cache = caches.find(
    ({ selection }) => (selection.namespace ?? namespace) === namespace && (selection.name ?? name) === name,
  );
  if (cache === undefined) return undefined;
  try {
    const cluster = plugin.openCluster({ ...scope, confirmsDeletion: true });
    return await cluster.get(cache.resource, name, { namespace });
  } catch (error) {
    const { status } = getClusterErrorFields(error);
    // Deleting the CRD results in a 404, as does a namespace for a cluster-scoped resource. A version that is no longer
    // served has another status.
    if (status === 404) {
      const mayBeClusterScoped = namespace !== undefined && cache.selection.namespace === undefined;
      const exists = mayBeClusterScoped && (await getUncached(plugin, `/${name}`, caches, scope)) !== undefined;
      return exists ? CLUSTER_SCOPED : undefined;
    }
    // Deleting a namespace also deletes the server's Role in it, but leaves the watch open. The 403 alone proves
    // nothing, because a starting API server returns it until it has loaded the Roles.
    if (status === 403 && cache.selection.namespace !== undefined && cache.isCurrent()) {
      // The cache of an optional resource is also empty if only its version is gone.
      if (!cache.isInstalled() && (await cache.getServedKeys()).length > 0) throw error;
      return getKept(cache.get(name, namespace), (digits) => scope.readDigits?.add(digits));
    }
    throw error;
  }
}

/**
 * Returns the error for a plugin that continues to reconcile after this server lost the Lease or was closed.
 *
 * @param pluginAction - the beginning of the message, such as `plugin "quota" called create()`
 */
export function createLeadershipLostError(pluginAction: string): GatewrightError {
  const reason = "after this server lost the Lease or was closed; another server may reconcile now";
  return new GatewrightError("GW_RECONCILE_ENDED", `${pluginAction} ${reason}`);
}

function getRequeueSeconds(result: void | ReconcileResult): number {
  const unknownKey = Object.keys(result ?? {}).find((key) => key !== "requeueAfterSeconds");
  if (unknownKey !== undefined) {
    const advice = "return { requeueAfterSeconds } or nothing";
    throw withSafeMessage(new TypeError(`reconcile.handle returned ${unknownKey}: ${advice}`), advice);
  }
  const seconds: unknown = result?.requeueAfterSeconds ?? 0;
  if (typeof seconds === "number" && seconds >= 0 && seconds < Number.POSITIVE_INFINITY) {
    return seconds;
  }
  const rule = "requeueAfterSeconds must be a number of 0 or more";
  throw withSafeMessage(new TypeError(`${rule}, not ${inspect(seconds)}`), rule);
}
