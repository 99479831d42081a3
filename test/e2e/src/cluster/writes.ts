import { setTimeout as delay } from "node:timers/promises";
import type { ClusterConnection } from "@gatewright/core";

/** The number of attempted Pod creations, and how many of them failed or bypassed the webhook. */
export interface WriteStats {
  writes: number;
  failed: number;
  unreviewed: number;
  /** Duration of the slowest write. */
  slowestSeconds: number;
  /** The number of failures with each message. */
  messages: Map<string, number>;
}

/** What can go wrong with a write: it returns an error, or it succeeds without a review. */
export type WriteProblem = "failed" | "unreviewed";

/** Number of clients that create Pods at the same time. */
export const CLIENTS = 3;

/** The `runAsUser` that the webhook sets. A Pod without it wasn't reviewed. */
const DEFAULT_USER_ID = 1234;

/** Matches the parts of an error message that vary: a review's UID, and the source port in `:51234->10.0.0.1:443`. */
const UID_OR_PORT = /[0-9a-f-]{36}|:\d+(?=->)/g;

/** Creates Pods as dry runs until `signal` aborts, and counts the results. */
export async function createPods(
  cluster: ClusterConnection,
  namespace: string,
  signal: AbortSignal,
): Promise<WriteStats> {
  const result: WriteStats = { writes: 0, failed: 0, unreviewed: 0, slowestSeconds: 0, messages: new Map() };
  const recordProblem = (kind: WriteProblem, message: string) => {
    result[kind]++;
    // Mask review IDs and ports, so that otherwise identical messages are counted together.
    const key = message.replaceAll(UID_OR_PORT, "…");
    result.messages.set(key, (result.messages.get(key) ?? 0) + 1);
  };
  const runClient = async (name: string) => {
    while (!signal.aborted) {
      const startedAt = performance.now();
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
        if (securityContext?.runAsUser !== DEFAULT_USER_ID) recordProblem("unreviewed", "created without a review");
      } catch (error) {
        recordProblem("failed", (error as Error).message);
        await delay(200);
      }
      result.writes++;
      result.slowestSeconds = Math.max(result.slowestSeconds, (performance.now() - startedAt) / 1_000);
      await delay(20);
    }
  };
  await Promise.all(Array.from({ length: CLIENTS }, (_, index) => runClient(`write-${index}`)));
  return result;
}

/**
 * Tries to store forbidden Pods and autoscalers, and checks valid autoscalers in dry runs, until `signal` aborts.
 *
 * @returns how many forbidden objects were denied, and a line for each wrong result
 */
export async function createForbiddenObjects(
  cluster: ClusterConnection,
  namespace: string,
  signal: AbortSignal,
): Promise<{ denied: number; problems: string[] }> {
  const metadata = { generateName: "forbidden-", namespace };
  const scaleTargetRef = { apiVersion: "apps/v1", kind: "Deployment", name: "web" };
  const createAutoscaler = (maxReplicas: number, dryRun: boolean) =>
    cluster.create(
      "autoscaling/v2/horizontalpodautoscalers",
      {
        apiVersion: "autoscaling/v2",
        kind: "HorizontalPodAutoscaler",
        metadata,
        spec: { scaleTargetRef, maxReplicas },
      },
      { fieldManager: "test", dryRun },
    );
  const spec = { containers: [{ name: "main", image: "busybox:latest" }] };
  const createPod = () =>
    cluster.create("v1/pods", { apiVersion: "v1", kind: "Pod", metadata, spec }, { fieldManager: "test" });
  const result = { denied: 0, problems: [] as string[] };
  while (!signal.aborted) {
    for (const create of [createPod, () => createAutoscaler(11, false)]) {
      const message = await create().then(({ kind }) => `stored a forbidden ${kind}`, String);
      if (/has no version|must be at most 10/.test(message)) result.denied++;
      else result.problems.push(message);
    }
    await createAutoscaler(10, true).catch((error: unknown) => result.problems.push(String(error)));
    await delay(50);
  }
  return result;
}
