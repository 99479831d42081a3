import type { Logger } from "../../../diagnostics/logger.ts";

/** Leaves room for requests, for an estimate that is too low, and for a relist, which holds a second copy of a cache. */
const WARNING_SHARE = 0.4;
/** The warning is repeated whenever the cache has grown by this share of the heap. */
const REPEAT_SHARE = 0.1;

const MESSAGE =
  "a plugin's cache is filling the heap: return fewer fields from its function in reads, select fewer objects, " +
  "or raise the memory limit";

/** Reports that a cache has grown by an estimated number of bytes, which is negative if it has shrunk. @internal */
export type OnResize = (bytes: number) => void;

/** The fields that identify a cache in the log. */
interface CacheName {
  readonly plugin: string;
  readonly resource: string;
}

/** Works like `getHeapStatistics` from `node:v8`. */
type GetHeapStatistics = () => { readonly heap_size_limit: number; readonly used_heap_size: number };

/**
 * Names the largest caches of plugins in the log before they fill the heap. It never limits them: an incomplete cache
 * would give wrong verdicts, and a failing one would let one tenant block all others.
 *
 * @returns a function that adds a cache
 */
export function monitorCacheMemory(log: Logger, getHeapStatistics: GetHeapStatistics): (name: CacheName) => OnResize {
  const { heap_size_limit: heapLimit } = getHeapStatistics();
  const caches: { readonly name: CacheName; bytes: number; warnAt: number }[] = [];
  let totalBytes = 0;

  const warnAboutLargest = () => {
    // Don't stop at the largest, which may always have had its size while another one grows.
    const minBytes = Math.max(...caches.map(({ bytes }) => bytes)) / 2;
    const due = caches.filter(({ bytes, warnAt }) => bytes >= Math.max(minBytes, warnAt));
    // The estimate can be too high, and the heap's usage includes garbage and requests, so both have to agree.
    if (due.length === 0 || getHeapStatistics().used_heap_size < heapLimit * WARNING_SHARE) return;
    for (const cache of due.toSorted((a, b) => b.bytes - a.bytes)) {
      cache.warnAt = cache.bytes + heapLimit * REPEAT_SHARE;
      log.warn({ ...cache.name, estimatedMiB: toMiB(cache.bytes), heapLimitMiB: toMiB(heapLimit) }, MESSAGE);
    }
  };

  return (name) => {
    const cache = { name, bytes: 0, warnAt: 0 };
    caches.push(cache);
    return (bytes) => {
      cache.bytes += bytes;
      totalBytes += bytes;
      if (bytes > 0 && totalBytes >= heapLimit * WARNING_SHARE) warnAboutLargest();
    };
  };
}

function toMiB(bytes: number): number {
  return Math.round(bytes / 2 ** 20);
}
