// A server's reconcilers with a fake clock.
import { createFakeCluster } from "@gatewright/testing";
import { Registry } from "@prometheus-io/client";
import { expect } from "chai";
import { startPluginCaches } from "../src/features/cluster/cache/cache.ts";
import { createScopedCluster } from "../src/features/cluster/scoped-cluster.ts";
import { startControllers } from "../src/features/reconcile/manager.ts";
import type { ReconcilingPlugin } from "../src/features/reconcile/watched-caches.ts";
import type { DeepReadonly, KubernetesObject } from "../src/k8s/object.ts";
import { definePlugin } from "../src/plugin/define-plugin.ts";
import type { AnyReconcileHook } from "../src/plugin/reconcile-types.ts";
import { loadWebhooks } from "../src/webhook/load-webhooks.ts";
import { createFakeClock, settled } from "./fake-clock.ts";
import { createRecordingLogger } from "./log-recorder.ts";

export const SECOND = 1_000;
export const asTest = { fieldManager: "test" };
export const namespace = (name: string, labels: Record<string, string> = {}): KubernetesObject => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name, labels },
});
export const configMap = (namespaceName: string, name: string, team = namespaceName) =>
  ({
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name, namespace: namespaceName, labels: { team } },
  }) as const;

/** Keeps the labels of an object. Ignores objects with the label `ignored`, and throws for the label `broken`. */
function keep({ metadata }: DeepReadonly<KubernetesObject>) {
  const { labels = {} } = metadata ?? {};
  if ("broken" in labels) throw new Error("a bug");
  return "ignored" in labels ? undefined : labels;
}

/**
 * Starts the reconciler of the plugin `quota`, with an in-memory cluster and a fake clock. By default, it reconciles
 * Namespaces, and the cluster has the Namespace `shop`. The returned `close` also checks that no timer is left.
 */
export async function startReconciler(
  hook: Partial<AnyReconcileHook> & Pick<AnyReconcileHook, "handle">,
  { connection = createFakeCluster({ namespace: "default", objects: [namespace("shop")] }), identity = "one" } = {},
) {
  const clock = createFakeClock();
  const log = createRecordingLogger();
  const plugin = definePlugin({
    name: "quota",
    reads: { "v1/namespaces": keep, "v1/configmaps": keep },
    writes: { "v1/configmaps": ["create"] },
    reconcile: { resource: "v1/namespaces", ...hook },
  })();
  const [webhook] = await loadWebhooks({ "a.example.com": { plugins: [plugin] } }, log);
  const [loaded] = (webhook?.plugins ?? []) as ReconcilingPlugin[];
  if (loaded === undefined) throw new Error("no plugin");
  const reads = [...loaded.access.reads.values()];
  const registry = new Registry();
  const caches = startPluginCaches({ connection, reads, log, clock, registry });
  const backend = { connection, getCaches: caches.forRead, username: async () => "gatewright" };
  const connectedPlugin = {
    ...loaded,
    run: <T>(code: () => T) => code(),
    openCluster: createScopedCluster(loaded.name, loaded.access, backend),
  };
  const reconcilers = startControllers([connectedPlugin], backend, { leaderElection: { identity }, registry }, clock);
  const metric = async (name: string) => {
    const snapshot = await registry.getSingleMetric(`gatewright_reconcile_${name}`)?.get();
    return snapshot?.values.map(({ value }) => value);
  };
  const close = async () => {
    await reconcilers.close();
    await caches.close();
    expect(clock.waiting()).to.equal(0);
  };
  await settled();
  return { connection, clock, log, reconcilers, metric, close };
}

/** Returns a `reconcile` handler that records each object: `shop/cart`, or `shop/cart is gone` without an object. */
export function createRecordingReconciler() {
  const seen: string[] = [];
  const handle: AnyReconcileHook["handle"] = ({ name, namespace: namespaceName, object }) => {
    const key = namespaceName === undefined ? name : `${namespaceName}/${name}`;
    seen.push(object === undefined ? `${key} is gone` : key);
  };
  return { seen, handle, takeRecorded: () => seen.splice(0) };
}
