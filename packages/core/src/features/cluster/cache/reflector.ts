import { ClusterError, getClusterErrorFields } from "../../../diagnostics/errors.ts";
import type { Logger } from "../../../diagnostics/logger.ts";
import type { KubernetesObject } from "../../../k8s/object.ts";
import type { ObjectSelection } from "../../../plugin/cluster.ts";
import type { ClusterConnection, ObjectList, Transform, WatchEvent } from "../../../plugin/connection.ts";
import type { Clock } from "../clock.ts";
import type { OnResize } from "./cache-memory.ts";
import { estimateBytes } from "./estimate-bytes.ts";
import { followWatch, IDLE_TIMEOUT_MS, OPEN_TIMEOUT_MS, SHORT_WATCH_MS } from "./follow-watch.ts";
import { Freshness, STALE_AFTER_MS } from "./freshness.ts";
import { ignoreNotInstalled, listServedKeys } from "./not-installed.ts";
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
   * Returns false if the store is stale, with two exceptions. An optional resource is unready only during startup or if
   * access is forbidden. A watch that has worked stays ready if it's namespaced and its permission is revoked, or while
   * `isUnserved` is true.
   */
  isReady(): boolean;
  /** Returns whether the API server keeps responding with 404, 429 or 5xx for a required third-party resource. */
  isUnserved(): boolean;
  /** Returns whether the API server has responded with 403 since the last healthy watch. */
  wasForbidden(): boolean;
  /** Returns the error of the last list, if the store is stale because an optional or third-party resource is down. */
  getOutage(): Error | undefined;
  /** Returns false if the last call showed that the cluster does not have an optional resource. */
  isInstalled(): boolean;
  /** While `isInstalled` is false, returns the resource's keys in the versions that the cluster serves instead. */
  getServedKeys(): Promise<readonly string[]>;
  /** Returns the number of successful list calls. */
  getListCount(): number;
  /** Ends the watch and any other running call. */
  close(): Promise<void>;
}

/** The objects that a reflector lists and watches, and the store that it keeps current. @internal */
export interface ReflectorOptions {
  readonly connection: Pick<ClusterConnection, "list" | "watch" | "listResources" | "listVersions">;
  readonly resource: string;
  /** With true, the store is empty and up to date while the cluster does not have the resource. @default false */
  readonly optional?: boolean | undefined;
  /** Whether it's a custom or aggregated resource that this server doesn't convert itself. @default false */
  readonly isThirdParty?: boolean | undefined;
  /** @default all objects of the resource */
  readonly selection?: ObjectSelection;
  /** Converts each object as soon as it arrives. */
  readonly transform: Transform;
  readonly store: Pick<Store, "replace" | "apply">;
  /** Called with the size of the objects of a list that is still loading. @default they aren't measured */
  readonly onResize?: OnResize | undefined;
  readonly log: Logger;
  readonly clock: Clock;
}

/** Time limit for each page of a list. */
const LIST_TIMEOUT_MS = 60_000;
/** How often to poll for a missing optional resource. Watching CRDs instead would need more permissions. */
const INSTALL_CHECK_MS = 5_000;
const INITIAL_BACKOFF_MS = 250;
const MAX_BACKOFF_MS = 5_000;
const MAX_RETRY_AFTER_MS = 60_000;
/** Milliseconds after which an open watch counts as successful, even if it has received no events. */
const HEALTHY_WATCH_MS = 10_000;
/** The API server is asked to end each watch after one to two times this duration. */
const MIN_WATCH_SECONDS = 300;

/**
 * Starts to copy a resource's objects to a store: lists the objects, and then watches their changes. Retries after each
 * error. Works like client-go's Reflector (tools/cache/reflector.go).
 */
export function startReflector(options: ReflectorOptions): Reflector {
  const loop = new ListWatchLoop(options);
  const running = loop.run();
  // Return a plain object, because `startCache` spreads it.
  return {
    isSynced: () => loop.isSynced,
    synced: loop.firstSync.promise,
    isCurrent: () => loop.freshness.isCurrent(),
    isStale: () => loop.freshness.isStale(),
    isReady: () => loop.isReady(),
    isUnserved: () => loop.isUnserved(),
    wasForbidden: () => loop.wasForbidden(),
    getOutage: () => loop.getOutage(),
    isInstalled: () => loop.isInstalled,
    getServedKeys: () => loop.servedKeys,
    getListCount: () => loop.listCount,
    close() {
      loop.stop();
      return running;
    },
  };
}

/** The consecutive failures since the last healthy watch. */
class FailureStreak {
  count = 0;
  backoffExponent = 0;
  /** Whether a watch failed soon after it was established. */
  hasBrokenWatch = false;
  /** The HTTP status of the latest failure, or 0 without a response. */
  status = 0;
  /** Whether any of the failures was a 403. */
  wasForbidden = false;
}

class ListWatchLoop {
  readonly freshness: Freshness;
  readonly firstSync = Promise.withResolvers<void>();
  isSynced = false;
  isInstalled = true;
  servedKeys: Promise<readonly string[]> = Promise.resolve([]);
  listCount = 0;

  readonly #options: ReflectorOptions;
  readonly #stopping = new AbortController();
  readonly #startedAt: number;
  /** Where the next watch resumes. Undefined forces a relist. */
  #resourceVersion: string | undefined;
  #hasWatched = false;
  #listedAt = Number.NEGATIVE_INFINITY;
  /** The error of the last list; undefined after a successful one. */
  #listError: unknown;
  #failures = new FailureStreak();

  constructor(options: ReflectorOptions) {
    this.#options = options;
    this.freshness = new Freshness(options.clock);
    this.#startedAt = options.clock.now();
  }

  async run(): Promise<void> {
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      try {
        await this.#listAndWatch().catch((error: unknown) => this.#waitIfNotInstalled(error));
      } catch (error) {
        if (signal.aborted) return;
        this.#recordFailure(error);
        await this.#backOff(error);
      }
    }
  }

  stop(): void {
    this.#stopping.abort(new ClusterError("the cache is closed", { status: 0, reason: "Unreachable" }));
  }

  isReady(): boolean {
    if (!this.freshness.isStale()) return true;
    const { selection, optional, clock } = this.#options;
    // Deleting a namespace also deletes the server's Role in it. That must not make all replicas unready.
    if (this.#failures.status === 403) return this.#hasWatched && selection?.namespace !== undefined;
    if (!optional) return this.#hasWatched && this.isUnserved();
    // Wait for a pending list, or for the discovery that follows a 404. Limit the wait, because a conversion webhook
    // can block the first list for half a minute.
    const { status } = getClusterErrorFields(this.#listError);
    const isPending = this.#listError === undefined || status === 404;
    return !isPending || clock.now() > this.#startedAt + STALE_AFTER_MS;
  }

  isUnserved(): boolean {
    const { isThirdParty = false, optional, clock } = this.#options;
    // A failed watch counts too: without its conversion webhook, a list still succeeds if its objects don't need it.
    const { status, count } = this.#failures;
    // At startup, wait until the fault has lasted, or one transient error would make a replica ready without its cache.
    if (!this.#hasWatched && (count < 2 || clock.now() <= this.#startedAt + STALE_AFTER_MS)) return false;
    return isThirdParty && !optional && (status === 404 || status === 429 || status >= 500);
  }

  wasForbidden(): boolean {
    return this.#failures.wasForbidden;
  }

  getOutage(): Error | undefined {
    const isDown = this.freshness.isStale() && (this.#options.optional || this.isUnserved());
    return isDown ? toOutageError(this.#options, this.#listError) : undefined;
  }

  async #listAndWatch(): Promise<void> {
    try {
      if (this.#resourceVersion !== undefined) await this.#probeForRestore();
      this.#resourceVersion ??= await this.#list();
      this.#listError = undefined;
    } catch (error) {
      this.#listError = error;
      throw error;
    }
    this.#stopping.signal.throwIfAborted();
    await this.#watch(this.#resourceVersion);
  }

  /** Refills the store, and returns the `resourceVersion` of the list. */
  async #list(): Promise<string> {
    const { resource, log, clock } = this.#options;
    // Take the time before the call, because a paginated list is as old as its first page.
    this.#listedAt = clock.now();
    const { items, resourceVersion } = await this.#loadList();
    if (!this.isInstalled) log.info({ resource }, "the optional resource is now installed");
    this.isInstalled = true;
    this.#syncStore(items);
    this.freshness.recordList(this.#listedAt);
    this.listCount++;
    return resourceVersion;
  }

  /** Lists all objects, and counts them toward the cache's size until the store takes them over. */
  async #loadList(): Promise<ObjectList> {
    const { connection, resource, selection, transform, onResize } = this.#options;
    let loadedBytes = 0;
    try {
      return await connection.list(resource, {
        ...selection,
        signal: this.#stopping.signal,
        timeoutMs: LIST_TIMEOUT_MS,
        transform(object) {
          const item = transform(object);
          const bytes = onResize ? estimateBytes(item) : 0;
          loadedBytes += bytes;
          onResize?.(bytes);
          return item;
        },
      });
    } finally {
      onResize?.(-loadedBytes);
    }
  }

  /** Applies the events of one watch to the store. */
  async #watch(resourceVersion: string): Promise<void> {
    const { connection, resource, selection, transform, clock } = this.#options;
    // Add jitter as client-go does, so that clients don't all reconnect at the same time.
    const timeoutSeconds = Math.floor(MIN_WATCH_SECONDS * (1 + clock.random()));
    let openedAt: number | undefined;
    try {
      await followWatch({
        clock,
        signal: this.#stopping.signal,
        open: (signal) =>
          connection.watch(resource, { ...selection, resourceVersion, timeoutSeconds, transform, signal }),
        onOpen: () => {
          openedAt = clock.now();
          this.#hasWatched = true;
          // A watch can return 200 and then send an error as its first event. If that just happened, don't trust this
          // watch until it has stayed open for a moment.
          const trustedFrom = this.#failures.hasBrokenWatch ? openedAt + SHORT_WATCH_MS : openedAt;
          this.freshness.recordWatch(trustedFrom, openedAt + IDLE_TIMEOUT_MS);
        },
        onEvent: (event) => this.#applyEvent(event),
      });
      this.#markHealthy();
    } catch (error) {
      if (openedAt === undefined) throw error;
      // If the watch worked before it broke, this failure starts a new streak.
      if (clock.now() - openedAt >= HEALTHY_WATCH_MS) this.#markHealthy();
      else this.#failures.hasBrokenWatch = true;
      throw error;
    } finally {
      this.freshness.endWatch();
    }
  }

  /** Applies an event to the store and records that the watch works. Returns false if a relist is needed instead. */
  #applyEvent(event: WatchEvent): boolean {
    const { store, clock } = this.#options;
    const eventVersion = event.object.metadata?.resourceVersion || undefined;
    if (this.#invalidateIfRestored(eventVersion)) return false;
    store.apply(event);
    this.#resourceVersion = eventVersion ?? this.#resourceVersion;
    this.freshness.recordWatch(clock.now(), clock.now() + IDLE_TIMEOUT_MS);
    this.#markHealthy();
    return true;
  }

  /** Forces a relist if etcd may have been restored since the last event. */
  async #probeForRestore(): Promise<void> {
    const { connection, resource, selection } = this.#options;
    const probeOptions = { limit: 1, signal: this.#stopping.signal, timeoutMs: OPEN_TIMEOUT_MS };
    try {
      const { resourceVersion } = await connection.list(resource, { ...selection, ...probeOptions });
      this.#invalidateIfRestored(resourceVersion);
    } catch (error) {
      if (canHideRestore(error)) this.#resourceVersion = undefined;
      throw error;
    }
  }

  /**
   * Forces a relist and returns true if the API server's revision is behind the store's. A watch from the store's
   * version would send no events, although the stored objects are wrong.
   */
  #invalidateIfRestored(revision: string | undefined): boolean {
    const before = this.#resourceVersion;
    if (revision === undefined || before === undefined || !isOlderRevision(revision, before)) return false;
    const { resource, log } = this.#options;
    const message =
      "the API server has an older state than the cache, probably because etcd was restored from a backup; relisting all objects";
    log.warn({ resource, revision, before }, message);
    this.#resourceVersion = undefined;
    this.freshness.invalidate();
    return true;
  }

  /** Empties the store until the next poll if an optional resource isn't installed. Rethrows other errors. */
  async #waitIfNotInstalled(error: unknown): Promise<void> {
    const { connection, resource, log, clock } = this.#options;
    const { signal } = this.#stopping;
    await ignoreNotInstalled(this.#options, connection, { signal })(error);
    this.#discoverServedKeys();
    if (this.isInstalled) log.info({ resource }, "the optional resource is not installed; plugins see no objects");
    this.isInstalled = false;
    this.#resourceVersion = undefined;
    this.#failures = new FailureStreak();
    this.#syncStore([]);
    this.freshness.markCurrentUntil(clock.now() + INSTALL_CHECK_MS);
    await clock.delay(INSTALL_CHECK_MS, signal);
  }

  #discoverServedKeys(): void {
    const { connection, resource } = this.#options;
    this.servedKeys = listServedKeys(resource, connection, { signal: this.#stopping.signal });
    // Only reconcilers wait for the result, so a failure doesn't affect reviews.
    this.servedKeys.catch(() => {});
  }

  #syncStore(objects: readonly KubernetesObject[]): void {
    this.#options.store.replace(objects);
    this.isSynced = true;
    this.firstSync.resolve();
  }

  #markHealthy(): void {
    const { resource, log } = this.#options;
    if (this.#failures.count > 0) log.info({ resource, failures: this.#failures.count }, "watch re-established");
    this.#failures = new FailureStreak();
  }

  /** Logs a failed list or watch, and decides whether the next attempt must relist. */
  #recordFailure(error: unknown): void {
    const { resource, log, clock } = this.#options;
    const failures = this.#failures;
    const { status } = getClusterErrorFields(error);
    if (!canResume(error)) this.#resourceVersion = undefined;
    // Relist promptly after a 410, unless the last list was a moment ago and didn't help.
    if (status === 410 && clock.now() - this.#listedAt >= HEALTHY_WATCH_MS) failures.backoffExponent = 0;
    this.freshness.endWatch();
    failures.status = status ?? 0;
    failures.wasForbidden ||= status === 403;
    // Log only the first failure of a streak prominently, so that an outage doesn't flood the log.
    const firstLevel = status === 403 ? "error" : "warn";
    const level = failures.count === 0 ? firstLevel : "debug";
    failures.count++;
    log[level]({ resource, err: error }, "cannot watch the resource; retrying");
  }

  /** Waits with exponential backoff and jitter, or for the error's Retry-After if that is longer. */
  #backOff(error: unknown): Promise<void> {
    const { clock } = this.#options;
    const { retryAfterSeconds = 0 } = getClusterErrorFields(error);
    const exponent = this.#failures.backoffExponent++;
    const backoffMs = Math.min(MAX_BACKOFF_MS, INITIAL_BACKOFF_MS * 2 ** exponent) * (1 + clock.random());
    const retryAfterMs = Math.min(retryAfterSeconds * 1000, MAX_RETRY_AFTER_MS);
    return clock.delay(Math.max(backoffMs, retryAfterMs), this.#stopping.signal);
  }
}

/** Compares two versions as Kubernetes does: as integers of any length. Returns false for versions of another form. */
function isOlderRevision(revision: string, other: string): boolean {
  const integer = /^[1-9]\d*$/;
  if (!integer.test(revision) || !integer.test(other)) return false;
  return revision.length === other.length ? revision < other : revision.length < other.length;
}

/**
 * Returns whether a watch can continue from its last `resourceVersion` after an error. This is possible if the API
 * server was only unreachable or overloaded.
 */
function canResume(error: unknown): boolean {
  const { code, status } = getClusterErrorFields(error);
  if (code !== "GW_CLUSTER" || status === undefined) return false;
  return status === 0 || status === 429 || status >= 500;
}

/**
 * Returns whether etcd could have been restored while a probe failed. A restore stops all API servers, and the new
 * revision can soon overtake the old one. Only a 429 shows that the API server is still running.
 */
function canHideRestore(error: unknown): boolean {
  return (error as Partial<ClusterError>).status !== 429;
}
