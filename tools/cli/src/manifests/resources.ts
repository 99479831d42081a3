import { parseQuantity } from "@gatewright/core";
import type { Resources } from "./installation.ts";

const MIB = 2 ** 20;
const HEAP_SHARE = 0.6;

/** The CPU and memory that one replica of the server needs according to measurements. */
export const MEASURED_RESOURCES: Resources = {
  // From test/bench/RESULTS.md: a 4 KB review takes under 1 ms of CPU time, even on a slow machine. Under load, the
  // server peaks at 150 to 200 MB, and the Kubernetes client adds up to 71 MB.
  requests: { cpu: "100m", memory: "256Mi" },
  // Enough for the worst requests beside full budgets. There is no CPU limit, because a throttled webhook slows down
  // the cluster.
  limits: { memory: "2Gi" },
};

/**
 * Returns the size of Node's heap in MiB, which is 60 % of the container's memory limit. Returns undefined without a
 * memory limit.
 */
export function getHeapMebibytes({ limits }: Resources): number | undefined {
  const bytes = parseQuantity(limits?.["memory"]);
  // Node's own default is half of the memory limit, which is too little for the reviews in progress. The remaining
  // memory is for received bodies and code.
  return bytes === undefined ? undefined : Math.floor((bytes * HEAP_SHARE) / MIB);
}
