import type { Cluster, DeepReadonly, Kinds } from "@gatewright/core";
import { BREAK_GLASS_ANNOTATION } from "./config.ts";

export type Pod = ReturnType<typeof toPod>;

/** Returns those of the named Pods that exist, or undefined if the API server fails or doesn't respond in time. */
export type PodReader = (names: readonly string[], maxTimeoutMs?: number) => Promise<readonly Pod[] | undefined>;

interface PodReaderOptions {
  readonly cluster: Cluster<{ "v1/pods": Pod }>;
  readonly namespace: string;
  /** When the handler times out, in milliseconds since the epoch. A read waits for half of the remaining time. */
  readonly deadline: number;
  readonly onError: (error: unknown) => void;
}

/** Reduces a Pod to the fields that the plugin uses. */
export function toPod({ metadata, status }: DeepReadonly<Kinds["v1/pods"]>) {
  const { name = "", namespace, uid = "", creationTimestamp, deletionTimestamp } = metadata;
  const breakGlass = metadata.annotations?.[BREAK_GLASS_ANNOTATION];
  return {
    name,
    namespace,
    uid,
    creationTimestamp,
    deletionTimestamp,
    // A forged review can have nested lists here, which take quadratic time to convert to text.
    breakGlass: typeof breakGlass === "string" ? breakGlass : "",
    phase: status?.phase,
    isReady: status?.conditions?.find(({ type }) => type === "Ready")?.status === "True",
  };
}

/** Creates a reader that never throws, because `kubectl drain` exits after a failed call, but retries a denial. */
export function createPodReader({ cluster, namespace, deadline, onError }: PodReaderOptions): PodReader {
  return async (names, maxTimeoutMs = Number.POSITIVE_INFINITY) => {
    const timeout = Promise.withResolvers<never>();
    const timeoutMs = Math.max(0, Math.min(maxTimeoutMs, (deadline - Date.now()) / 2));
    const timer = setTimeout(() => timeout.reject(new Error("the API server did not respond in time")), timeoutMs);
    try {
      const reads = [...new Set(names)].map((name) => cluster.get("v1/pods", name, { namespace }));
      const pods = await Promise.race([Promise.all(reads), timeout.promise]);
      return pods.filter((pod) => pod !== undefined);
    } catch (error) {
      onError(error);
      return undefined;
    } finally {
      clearTimeout(timer);
    }
  };
}
