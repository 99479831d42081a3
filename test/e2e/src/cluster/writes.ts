import { setTimeout as delay } from "node:timers/promises";
import type { ClusterConnection } from "@gatewright/core";

/** The results of Pod creations: how many, and which of them had no response or no review. */
export interface Writes {
  writes: number;
  failed: number;
  unreviewed: number;
  /** Duration of the slowest write, in seconds. */
  slowest: number;
  /** The number of failures with each message. */
  messages: Map<string, number>;
}

/** Number of clients that create Pods at the same time. */
export const CLIENTS = 3;

/**
 * Creates Pods as dry runs until `signal` aborts. The webhook sets `runAsUser: 1234` in each reviewed Pod.
 */
export async function createPods(cluster: ClusterConnection, namespace: string, signal: AbortSignal): Promise<Writes> {
  const result: Writes = { writes: 0, failed: 0, unreviewed: 0, slowest: 0, messages: new Map() };
  const note = (kind: "failed" | "unreviewed", message: string) => {
    result[kind]++;
    // Mask review IDs and ports, so that otherwise identical messages are counted together.
    const key = message.replaceAll(/[0-9a-f-]{36}|:\d+(?=->)/g, "…");
    result.messages.set(key, (result.messages.get(key) ?? 0) + 1);
  };
  const client = async (name: string) => {
    while (!signal.aborted) {
      const began = performance.now();
      try {
        const created = await cluster.create(
          "v1/pods",
          {
            apiVersion: "v1",
            kind: "Pod",
            metadata: { name, namespace },
            spec: { containers: [{ name: "main", image: "busybox:1.37" }] },
          },
          { dryRun: true, fieldManager: "test", timeoutMs: 40_000 },
        );
        const { securityContext } = created["spec"] as { securityContext?: { runAsUser?: number } };
        if (securityContext?.runAsUser !== 1234) note("unreviewed", "created without a review");
      } catch (error) {
        note("failed", (error as Error).message);
        await delay(200);
      }
      result.writes++;
      result.slowest = Math.max(result.slowest, (performance.now() - began) / 1_000);
      await delay(20);
    }
  };
  await Promise.all(Array.from({ length: CLIENTS }, (_, index) => client(`write-${index}`)));
  return result;
}
