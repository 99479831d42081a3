import { parseQuantity } from "@gatewright/core";
import type { Resources } from "./installation.ts";

const MIB = 2 ** 20;

/** The CPU and memory that one replica of the server needs according to measurements. */
export const MEASURED_RESOURCES: Resources = {
  // test/bench/RESULTS.md: a review of 4 KB takes less than 1 ms of CPU time, also on a slow machine. A server under load uses
  // 140 to 180 MB at its peak, and the Kubernetes client up to 71 MB more.
  requests: { cpu: "100m", memory: "256Mi" },
  // Enough for 600 large reviews at a time, and for attacks. There is no CPU limit, because a throttled
  // webhook slows down the cluster.
  limits: { memory: "768Mi" },
};

/** The same with conversion webhooks. The largest ConversionReviews take about 750 MiB, and caches need room, too. */
export const CONVERSION_RESOURCES: Resources = { ...MEASURED_RESOURCES, limits: { memory: "1Gi" } };

/**
 * Returns the size of Node's heap in MiB, which is 60 % of the container's memory limit. Returns undefined without a
 * memory limit.
 */
export function heapMebibytes({ limits }: Resources): number | undefined {
  const bytes = parseQuantity(limits?.["memory"]);
  // Node's own default is half of the memory limit, which is too little for the reviews in progress. The remaining
  // memory is for received bodies and code.
  return bytes === undefined ? undefined : Math.floor((bytes * 0.6) / MIB);
}

// `path-component` in github.com/distribution/reference, such as `my-app` in `example.com/my-app`.
const WORD = /[a-z0-9]+(?:(?:\.|__?|-+)[a-z0-9]+)*/.source;
const HOST = /(?:[\w.-]+|\[[\da-fA-F:]+\])(?::\d+)?\//.source;
const REFERENCE = new RegExp(
  `^(?:${HOST})?${WORD}(?:/${WORD})*(?::\\w[\\w.-]{0,127})?(?:@[a-z\\d]+(?:[-_+.][a-z\\d]+)*:[\\da-f]+)?$`,
);

/** Returns whether a text is a valid reference to a container image: `[host[:port]/]name[/name][:tag][@digest]`. */
export const isImageReference = (text: string): boolean => REFERENCE.test(text);
