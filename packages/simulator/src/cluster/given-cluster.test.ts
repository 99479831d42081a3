import type { ClusterConnection } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createFakeCluster } from "./fake-cluster.ts";
import { createGivenCluster } from "./given-cluster.ts";

const V1 = "autoscaling/v1/horizontalpodautoscalers";
const V2 = "autoscaling/v2/horizontalpodautoscalers";
const inDefault = { namespace: "default", plugin: "a" };

const toAutoscaler = (version: string, name: string, spec = {}) => ({
  apiVersion: `autoscaling/${version}`,
  kind: "HorizontalPodAutoscaler",
  metadata: { name, namespace: "default", labels: { app: name } },
  spec,
});

const objects = [toAutoscaler("v2", "web"), toAutoscaler("v2", "db")];

const clusters: Record<string, () => ClusterConnection> = {
  createFakeCluster: () => createFakeCluster({ objects }),
  createGivenCluster() {
    const cluster = createGivenCluster("gatewright", "default", { isNew: true });
    for (const object of objects) cluster.put(V2, object);
    return cluster.connection;
  },
};

for (const [name, connect] of Object.entries(clusters)) {
  describe(`the connection of ${name}`, () => {
    it("finds an object in every version of its resource", async () => {
      expect(await connect().get(V1, "web", inDefault)).to.include({ apiVersion: "autoscaling/v1" });
      const { items } = await connect().list(V1, { ...inDefault, labelSelector: "app=db" });
      expect(items.map(({ apiVersion, metadata }) => `${apiVersion} ${metadata.name}`)).to.eql(["autoscaling/v1 db"]);
    });

    it("fails to get a namespaced object without a namespace", async () => {
      const error = await connect()
        .get(V2, "web", { plugin: "a" })
        .catch((thrown: unknown) => thrown);
      expect(String(error)).to.include("is namespaced, but no namespace was given");
    });
  });
}

describe("createGivenCluster", () => {
  it("returns the requested version of an object that is given in several versions", async () => {
    const cluster = createGivenCluster("gatewright", "default", { isNew: true });
    cluster.put(V1, toAutoscaler("v1", "web", { targetCPUUtilizationPercentage: 50 }));
    cluster.put(V2, toAutoscaler("v2", "web", { metrics: [] }));
    const { items } = await cluster.connection.list(V1, inDefault);
    expect(items.map(({ spec }) => spec)).to.eql([{ targetCPUUtilizationPercentage: 50 }]);
  });

  it("reports a version that is not given as missing", async () => {
    const cluster = createGivenCluster("gatewright", "default");
    cluster.put(V2, toAutoscaler("v2", "web"));
    cluster.setComplete(V2);
    await cluster.connection.get(V1, "web", inDefault).catch(() => {});
    expect(cluster.takeMissing()).to.eql(new Map([["a", new Set([V1])]]));
  });
});
