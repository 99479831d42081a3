import { expect } from "chai";
import { describe, it } from "mocha";
import { createRecordedCluster } from "../../../test/recorded-cluster.ts";
import { definePlugin } from "../../plugin/define-plugin.ts";
import { describeServer } from "../../server/describe-server.ts";
import { createScopedCluster } from "./scoped-cluster.ts";

describe("a read with ownNamespace", () => {
  const resource = "v1/configmaps";
  const keep = () => true;

  it("rejects reads and writes in other namespaces", () => {
    const connection = createRecordedCluster();
    const access = {
      reads: new Map([[resource, { resource, keep, selections: [{}], ownNamespace: true }]]),
      writes: new Map([[resource, new Set(["create", "delete"] as const)]]),
    };
    const cluster = createScopedCluster("records", access, {
      connection,
      getCaches: () => [],
      username: connection.username,
    })({
      dryRun: false,
      sideEffects: "NoneOnDryRun",
      assertActive() {},
      recordMisuse: (error) => error,
      signal: new AbortController().signal,
    });
    const metadata = { name: "a", namespace: "other" };
    for (const call of [
      () => cluster.get(resource, "a", { namespace: "other" }),
      () => cluster.list(resource, { namespace: "other" }),
      () => cluster.create(resource, { apiVersion: "v1", kind: "ConfigMap", metadata }),
      () => cluster.delete(resource, "a", { namespace: "other" }),
    ]) {
      expect(call).to.throw('with the namespace "other": use cluster.namespace');
    }
  });

  it("is rejected in combination with namespaces, or for a cluster-scoped resource", async () => {
    const plugin = definePlugin({
      name: "records",
      reads: {
        [resource]: { keep, ownNamespace: true, namespaces: ["default"] },
        "v1/nodes": { keep, ownNamespace: true },
      },
      validate: { on: { "v1/pods": ["CREATE"] }, handle() {} },
    });
    const error = await describeServer({ webhooks: { "a.example.com": { plugins: [plugin()] } } }).catch(String);
    expect(error).to.include("set only one of namespaces and ownNamespace").and.include("nodes have no namespaces");
  });
});
