import { getHeapStatistics } from "node:v8";
import { Buffers } from "./buffers.ts";
import { Limiter } from "./limiter.ts";

/** The resources that one kind of request can use. */
export interface Budget {
  /** Limits the raw bodies that are being received or sent. */
  readonly buffers: Buffers;
  /** Limits the requests that are being processed. */
  readonly limiter: Limiter;
}

/**
 * Creates separate budgets for admission and conversion. They can't share one, because an admission request can wait
 * for a conversion, and because anyone can send conversions without a client certificate.
 *
 * @param onBuffersFull - called whenever a connection is closed to free memory
 */
export function createBudgets(
  maxRequestBytes: number,
  onBuffersFull: () => void,
): Record<"admission" | "conversion", Budget> {
  const createBuffers = () => new Buffers(4 * maxRequestBytes, onBuffersFull);
  // The rest of the heap is for the caches of plugins, and for the one request that overshoots its budget.
  const { heap_size_limit: heapBytes } = getHeapStatistics();
  const admission = { buffers: createBuffers(), limiter: new Limiter(heapBytes / 4) };
  const conversion = { buffers: createBuffers(), limiter: new Limiter(heapBytes / 16, admission.limiter) };
  return { admission, conversion };
}
