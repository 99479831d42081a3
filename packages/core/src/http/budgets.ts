import { getHeapStatistics } from "node:v8";
import { Buffers } from "./buffers.ts";
import { Limiter } from "./limiter.ts";

/** How many requests of the maximum size fit into the buffers of one budget. */
const BUFFERED_REQUESTS = 4;

// The rest of the heap is for the caches of plugins, and for the requests that overshoot these budgets.
const ADMISSION_HEAP_SHARE = 1 / 4;
const CONVERSION_HEAP_SHARE = 1 / 16;

/** The resources that one kind of request can use. */
export interface Budget {
  /** Limits the raw bodies that are being received or sent. */
  readonly buffers: Buffers;
  /** Limits the requests that are being processed. */
  readonly limiter: Limiter;
  /** Runs huge requests one at a time. Both kinds share it, because two such requests don't fit into the heap. */
  readonly hugeLimiter: Limiter;
}

/**
 * Creates separate budgets for admission and conversion. They can't share one, because an admission request can wait
 * for a conversion, and because anyone can send conversions without a client certificate.
 */
export function createBudgets(maxRequestBytes: number): Record<"admission" | "conversion", Budget> {
  const createBuffers = () => new Buffers(BUFFERED_REQUESTS * maxRequestBytes);
  const { heap_size_limit: heapBytes } = getHeapStatistics();
  const hugeLimiter = new Limiter(0);
  const admission = { buffers: createBuffers(), limiter: new Limiter(heapBytes * ADMISSION_HEAP_SHARE), hugeLimiter };
  const conversion = {
    buffers: createBuffers(),
    limiter: new Limiter(heapBytes * CONVERSION_HEAP_SHARE, admission.limiter),
    hugeLimiter,
  };
  return { admission, conversion };
}
