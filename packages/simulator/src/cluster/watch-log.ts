import { type KubernetesObject, parseLabelSelector } from "@gatewright/core";
import type { WatchEvent, WatchOptions } from "@gatewright/core/cluster";
import { copyJson } from "@gatewright/core/k8s";
import { expired } from "./errors.ts";

/**
 * The oldest resourceVersion from which a fake cluster can start a watch.
 * Older versions cause the error 410, as after a compaction of etcd.
 */
const OLDEST_VERSION = 1_000;
/** Milliseconds between bookmark events in a watch without other events, as in the API server. */
const BOOKMARK_INTERVAL_MS = 60_000;

interface LoggedEvent {
  readonly version: number;
  readonly resource: string;
  readonly event: WatchEvent;
  /** The object before the event; undefined for a new object. */
  readonly before: KubernetesObject | undefined;
}

/** Stores the watch events of all objects in a fake cluster, and serves watches from them. */
export class WatchLog {
  #version = OLDEST_VERSION;
  readonly #events: LoggedEvent[] = [];
  /** The latest state of each object, by uid. */
  readonly #latest = new Map<string | undefined, KubernetesObject>();
  /** Callbacks that wake the watches that are waiting for an event. */
  readonly #waiters = new Set<() => void>();

  /** Returns the newest resourceVersion. */
  getVersion(): string {
    return String(this.#version);
  }

  /** Creates an event with the next resourceVersion, and sends it to all watches of the resource. */
  append(resource: string, toEvent: (version: string) => WatchEvent): void {
    this.#version++;
    const event = toEvent(this.getVersion());
    const uid = event.object.metadata?.uid;
    this.#events.push({ version: this.#version, resource, event, before: this.#latest.get(uid) });
    this.#latest.set(uid, event.object);
    for (const wake of this.#waiters) wake();
  }

  /**
   * Yields the events after `options.resourceVersion`, until the watch times out or is aborted.
   *
   * @param closing - aborts when the connection to the fake cluster is closed
   */
  async *watch(resource: string, options: WatchOptions, closing: AbortSignal): AsyncIterable<WatchEvent> {
    const { namespace, name, labelSelector, resourceVersion, timeoutSeconds, signal } = options;
    const matches = parseLabelSelector(labelSelector ?? "");
    const startVersion = Number(resourceVersion);
    if (startVersion < OLDEST_VERSION) throw expired();
    const deadline = performance.now() + timeoutSeconds * 1000;
    let nextIndex = this.#events.findIndex(({ version }) => version > startVersion);
    if (nextIndex === -1) nextIndex = this.#events.length;
    for (;;) {
      for (; nextIndex < this.#events.length; nextIndex++) {
        const entry = this.#events[nextIndex];
        if (entry?.resource !== resource) continue;
        const { metadata } = entry.event.object;
        if (namespace !== undefined && metadata?.namespace !== namespace) continue;
        if (name !== undefined && metadata?.name !== name) continue;
        const event = filterEvent(entry, ({ metadata: { labels } }) => matches(labels));
        if (event !== undefined) yield copyJson(event);
      }
      const waitMs = Math.min(deadline - performance.now(), BOOKMARK_INTERVAL_MS);
      if (waitMs > 0) await this.#waitForEvent(waitMs, AbortSignal.any([signal, closing]));
      if (signal.aborted) throw signal.reason;
      if (closing.aborted) throw closing.reason;
      if (nextIndex < this.#events.length) continue;
      // No event arrived, so the bookmark interval or the watch timeout has elapsed.
      yield createBookmark(this.getVersion());
      if (performance.now() >= deadline) return;
    }
  }

  #waitForEvent(timeoutMs: number, signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const wake = () => {
        clearTimeout(timer);
        this.#waiters.delete(wake);
        signal.removeEventListener("abort", wake);
        resolve();
      };
      const timer = setTimeout(wake, timeoutMs);
      this.#waiters.add(wake);
      signal.addEventListener("abort", wake);
      if (signal.aborted) wake();
    });
  }
}

/**
 * Returns an event as a filtered watch sees it, if at all. An object that starts to match appears as added, and one
 * that stops matching as deleted.
 */
function filterEvent(
  { event, before }: LoggedEvent,
  matches: (object: KubernetesObject) => boolean,
): WatchEvent | undefined {
  const isSelected = event.type !== "DELETED" && matches(event.object);
  if (before === undefined || !matches(before)) {
    return isSelected ? { ...event, type: "ADDED" } : undefined;
  }
  if (isSelected) return { ...event, type: "MODIFIED" };
  const { resourceVersion = "" } = event.object.metadata ?? {};
  return {
    type: "DELETED",
    object: { ...before, metadata: { ...before.metadata, resourceVersion } },
  };
}

function createBookmark(resourceVersion: string): WatchEvent {
  const object = { apiVersion: "v1", kind: "Bookmark", metadata: { resourceVersion } };
  return { type: "BOOKMARK", object };
}
