import { expect } from "chai";
import { describe, it } from "mocha";
import { createRecordedCluster } from "../../test/recorded-cluster.ts";
import { podRequest } from "../../test/reviews.ts";
import { currentCode } from "../features/guards/current-plugin.ts";
import { definePlugin } from "../plugin/define-plugin.ts";
import { startPipeline } from "./pipeline.ts";

describe("a pipeline with the watchdog", () => {
  it("calls the API server outside of a plugin's context, where a termination can't interrupt the call", async () => {
    const callers: unknown[] = [];
    const cluster = {
      ...createRecordedCluster(),
      list: async () => ({ items: [{ metadata: { name: "shop", resourceVersion: "1" } }], resourceVersion: "1" }),
      async get() {
        callers.push(currentCode.getStore()?.plugin);
        return undefined;
      },
    };
    const handle = async (_: unknown, context: { cluster: { get(...args: unknown[]): Promise<unknown> } }) =>
      void (await context.cluster.get("v1/configmaps", "settings", { namespace: "shop" }));
    const reader = definePlugin({
      name: "reader",
      reads: { "v1/namespaces": { keep: () => ({}) }, "v1/configmaps": { cache: false } },
      validate: { on: { "v1/pods": ["CREATE"] }, handle },
      reconcile: { resource: "v1/namespaces", handle },
    } as never);
    const webhooks = { "a.example.com": { plugins: [reader()] } };
    const pipeline = await startPipeline({ webhooks, cluster, reconcile: false }, { watchdog: true });
    try {
      await pipeline.reviewers.get("/validate/a.example.com")?.review(podRequest());
      await pipeline.reconcile();
    } finally {
      await pipeline.close();
    }
    expect(callers).to.deep.equal([undefined, undefined]);
  });
});
