import type { ObjectSelection } from "./cluster.ts";
import type { ClusterConnection, Transform } from "./connection.ts";
import { ClusterError } from "../errors.ts";
import type { KubernetesObject } from "../k8s/object.ts";
import type { Logger } from "../logger.ts";
import type { Clock } from "./clock.ts";
import { followWatch, OPEN_MS, SHORT_WATCH_MS, SILENCE_MS } from "./follow-watch.ts";
import { Freshness, STALE_AFTER_MS } from "./freshness.ts";
import { ignoreNotInstalled } from "./not-installed.ts";
import { toOutageError } from "./outage.ts";
import type { Store } from "./store.ts";

/**
 * Copies a resource's objects from the API server to a store, and reports whether the store is up to date.
 * @internal
 */
export interface Reflector {
  /** Returns whether all objects were listed at least once. */
  isSynced(): boolean;
  /** Resolves after the first list. Never resolves if the reflector is closed before. */
  readonly synced: Promise<void>;
  /** Returns whether the store is up to date, except for events that are still on their way. */
  isCurrent(): boolean;
  /** Returns whether no watch has started yet, or the last one ended more than 10 s ago. */
  isStale(): boolean;
  /**
   * Returns false if the store is stale. An optional resource counts only at the start, and for a missing permission. A
   * permission that is revoked in a single namespace doesn't count.
   */
  isReady(): boolean;
  /** Returns the error of the last list, if the store is stale because an optional resource is not available. */
  getOutage(): Error | undefined;
  /** Returns false if the last call showed that the cluster does not have an optional resource. */
  isInstalled(): boolean;
  /** Returns the number of successful list calls. */
  lists(): number;
  /** Ends the watch and any other running call. */
  close(): Promise<void>;
}

/** The objects that a reflector lists and watches, and the store that it keeps current. @internal */
export interface ReflectorOptions {
  readonly connection: Pick<ClusterConnection, "list" | "watch" | "listResources">;
  readonly resource: string;
  /** With true, the store is empty and up to date while the cluster does not have the resource. @default false */
  readonly optional?: boolean | undefined;
  /** @default all objects of the resource */
  readonly selection?: ObjectSelection;
  /** Converts each object of a list as soon as it arrives. */
  readonly transform: Transform;
  readonly store: Pick<Store, "replace" | "apply">;
  readonly log: Logger;
  readonly clock: Clock;
}

/** Time limit for each page of a list, in milliseconds. */
const LIST_MS = 60_000;
/**
 * Milliseconds between two checks whether an optional resource was installed. A watch of CRDs would need more
 * permissions.
 */
const INSTALL_CHECK_MS = 5_000;
const BACKOFF_MS = 250;
const MAX_BACKOFF_MS = 5_000;
/** Milliseconds after which an open watch counts as successful, even if it has received no events. */
const HEALTHY_WATCH_MS = 10_000;

/**
 * Starts to copy a resource's objects to a store: lists the objects, and then watches their changes. Retries after each
 * error. Works like client-go's Reflector (tools/cache/reflector.go).
 */
export function startReflector(options: ReflectorOptions): Reflector {
  const { connection, resource, selection, transform, store, log, clock } = options;
  const stopping = new AbortController();
  const freshness = new Freshness(clock);
  const startedAt = clock.now();
  const first = Promise.withResolvers<void>();
  /** The version from which the next watch starts. Undefined if all objects must be listed. */
  let version: string | undefined;
  let synced = false;
  let hasWatched = false;
  let installed = true;
  let lists = 0;
  let listedAt = Number.NEGATIVE_INFINITY;
  /** The error of the last list; undefined after a successful one. */
  let listError: unknown;
  /** The errors since the last success. `backoff` is the exponent of the next delay. */
  let failures = { count: 0, backoff: 0, hasBrokenWatch: false, isForbidden: false };

  const markSynced = (objects: readonly KubernetesObject[]): void => {
    store.replace(objects);
    synced = true;
    first.resolve();
  };

  const markHealthy = (): void => {
    if (failures.count > 0) log.info({ resource, failures: failures.count }, "watch re-established");
    failures = { count: 0, backoff: 0, hasBrokenWatch: false, isForbidden: false };
  };

  const list = async (): Promise<string> => {
    // The list can be as old as its first request, and reading many pages takes time.
    listedAt = clock.now();
    const { items, resourceVersion } = await connection.list(resource, {
      ...selection,
      signal: stopping.signal,
      timeoutMs: LIST_MS,
      transform,
    });
    if (!installed) log.info({ resource }, "the optional resource is now installed");
    installed = true;
    markSynced(items);
    freshness.recordList(listedAt);
    lists++;
    return resourceVersion;
  };

  /**
   * Returns true if the API server has a lower `resourceVersion` than the store, and makes the reflector list all objects
   * again. A watch from the store's version would send no events, although the objects in the store are wrong.
   */
  const detectRestore = (revision: string | undefined): boolean => {
    if (revision === undefined || version === undefined || !isLower(revision, version)) return false;
    const message =
      "the API server has an older state than the cache, probably because etcd was restored from a backup; relisting all objects";
    log.warn({ resource, revision, before: version }, message);
    version = undefined;
    freshness.invalidate();
    return true;
  };

  /** Forgets `version` if etcd was possibly restored since the last event. */
  const checkRevision = async (): Promise<void> => {
    const limits = { limit: 1, signal: stopping.signal, timeoutMs: OPEN_MS };
    try {
      const { resourceVersion } = await connection.list(resource, { ...selection, ...limits });
      detectRestore(resourceVersion);
    } catch (error) {
      if (canHideRestore(error)) version = undefined;
      throw error;
    }
  };

  /** Applies the events of one watch to the store. */
  const watch = async (resourceVersion: string): Promise<void> => {
    // As in client-go: with a random duration, clients do not all reconnect at the same time.
    const timeoutSeconds = Math.floor(300 * (1 + clock.random()));
    let openedAt: number | undefined;
    try {
      await followWatch({
        clock,
        signal: stopping.signal,
        open: (signal) => connection.watch(resource, { ...selection, resourceVersion, timeoutSeconds, signal }),
        onOpen() {
          openedAt = clock.now();
          hasWatched = true;
          // The API server returns 200, and then sends the error of a watch as its first event.
          freshness.startWatch(openedAt + (failures.hasBrokenWatch ? SHORT_WATCH_MS : 0), openedAt + SILENCE_MS);
        },
        onEvent(event) {
          const eventVersion = event.object.metadata?.resourceVersion;
          if (detectRestore(eventVersion)) return false;
          store.apply(event);
          version = eventVersion ?? version;
          freshness.startWatch(clock.now(), clock.now() + SILENCE_MS);
          markHealthy();
          return true;
        },
      });
      markHealthy();
    } catch (error) {
      if (openedAt === undefined) throw error;
      // If the watch worked before it broke, this is the first failure of a new series.
      if (clock.now() - openedAt >= HEALTHY_WATCH_MS) markHealthy();
      else failures.hasBrokenWatch = true;
      throw error;
    } finally {
      freshness.endWatch();
    }
  };

  /** Logs the error of a list or watch call. Returns the milliseconds to wait before the next attempt. */
  const recordFailure = (error: unknown): number => {
    const { status, retryAfterSeconds = 0 } = (error ?? {}) as Partial<ClusterError>;
    if (!canResume(error)) version = undefined;
    // After a 410, a new list can start without a long delay, unless the last list was a moment ago and did not help.
    if (status === 410 && clock.now() - listedAt >= HEALTHY_WATCH_MS) failures.backoff = 0;
    freshness.endWatch();
    failures.isForbidden = status === 403;
    const firstLevel = failures.isForbidden ? "error" : "warn";
    log[failures.count++ === 0 ? firstLevel : "debug"]({ resource, err: error }, "cannot watch the resource; retrying");
    const wait = Math.min(MAX_BACKOFF_MS, BACKOFF_MS * 2 ** failures.backoff++) * (1 + clock.random());
    return Math.max(wait, Math.min(retryAfterSeconds * 1000, LIST_MS));
  };

  const listAndWatch = async (): Promise<void> => {
    try {
      if (version !== undefined) await checkRevision();
      version ??= await list();
      listError = undefined;
    } catch (error) {
      listError = error;
      throw error;
    }
    stopping.signal.throwIfAborted();
    await watch(version);
  };

  /** Empties the store until the next check, if the cluster does not have an optional resource. Throws other errors. */
  const waitForInstallation = async (error: unknown): Promise<void> => {
    await ignoreNotInstalled(options, connection, { signal: stopping.signal })(error);
    if (installed) log.info({ resource }, "the optional resource is not installed; plugins see no objects");
    installed = false;
    version = undefined;
    failures = { count: 0, backoff: 0, hasBrokenWatch: false, isForbidden: false };
    markSynced([]);
    freshness.confirm(clock.now() + INSTALL_CHECK_MS);
    await clock.delay(INSTALL_CHECK_MS, stopping.signal);
  };

  const run = async (): Promise<void> => {
    while (!stopping.signal.aborted) {
      try {
        await listAndWatch().catch(waitForInstallation);
      } catch (error) {
        if (stopping.signal.aborted) return;
        await clock.delay(recordFailure(error), stopping.signal);
      }
    }
  };

  const isReady = (): boolean => {
    if (!freshness.isStale()) return true;
    // Deleting a namespace also deletes the server's Role in it. That must not take down all replicas and their plugins.
    if (failures.isForbidden && hasWatched && selection?.namespace !== undefined) return true;
    if (!options.optional || failures.isForbidden) return false;
    const { status } = (listError ?? {}) as Partial<ClusterError>;
    // The first list can wait half a minute for a conversion webhook. After a 404, the discovery has yet to respond.
    if (listError === undefined || status === 404) return clock.now() > startedAt + STALE_AFTER_MS;
    return true;
  };

  const running = run();
  return {
    isSynced: () => synced,
    synced: first.promise,
    isCurrent: () => freshness.isCurrent(),
    isStale: () => freshness.isStale(),
    isReady,
    getOutage: () => (freshness.isStale() ? toOutageError(options, listError) : undefined),
    isInstalled: () => installed,
    lists: () => lists,
    close() {
      stopping.abort(new ClusterError("the cache is closed", { status: 0, reason: "Unreachable" }));
      return running;
    },
  };
}

/** Compares two versions as Kubernetes does: as integers of any length. Returns false for versions of another form. */
function isLower(revision: string, other: string): boolean {
  const isNumber = /^[1-9]\d*$/;
  if (!isNumber.test(revision) || !isNumber.test(other)) return false;
  return revision.length === other.length ? revision < other : revision.length < other.length;
}

/**
 * Returns whether a watch can continue from its last `resourceVersion` after an error. This is possible if the API
 * server was only unreachable or overloaded.
 */
function canResume(error: unknown): boolean {
  // Checks the fields and not the class, because an adapter can have another copy of `@gatewright/core`.
  const { code, status } = (error ?? {}) as Partial<ClusterError>;
  if (code !== "GW_CLUSTER" || status === undefined) return false;
  return status === 0 || status === 429 || status >= 500;
}

/**
 * Returns whether an error of the check before a new watch can hide a restore of etcd. A restore stops all API servers,
 * and the new revision can soon be higher than before. Only an overloaded API server is known to run.
 */
function canHideRestore(error: unknown): boolean {
  return (error as Partial<ClusterError>).status !== 429;
}
