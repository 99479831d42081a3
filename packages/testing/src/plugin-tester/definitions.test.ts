import { definePlugin } from "@gatewright/core";
import { createFakeCluster } from "@gatewright/simulator/cluster";
import { expect } from "chai";
import { describe, it } from "mocha";
import { runSuite } from "../../test/run-suite.ts";
import { creates, deletes, type RequestOptions, updates } from "../admission/requests.ts";
import { listCases } from "./cases.ts";

describe("crdFile with a cluster-scoped CRD that has an irregular plural", () => {
  const crdFile = new URL("../../test/cacti.crd.yaml", import.meta.url);
  const cactus = { apiVersion: "example.com/v1", kind: "Cactus", metadata: { name: "a" }, spec: {} };

  it("sends the request to the plugin, with the CRD's defaults", async () => {
    const plugin = definePlugin({
      name: "cacti",
      validate: {
        on: { "example.com/v1/cacti": ["CREATE"] },
        scope: "Cluster",
        handle: ({ object }, { warn }) => warn(JSON.stringify(object.spec)),
      },
    });
    const allows = [{ request: creates(cactus), warnings: ['{"size":1}'] }];
    expect(await runSuite(plugin, { crdFile, allows })).to.have.property("allows: CREATE cacti a", undefined);
  });

  it("shows the entry of customResources that a fake cluster needs", async () => {
    const plugin = definePlugin({
      name: "cacti",
      reads: { "example.com/v1/cacti": ({ metadata }) => metadata.name },
      validate: {
        on: { "example.com/v1/cacti": ["CREATE"] },
        scope: "Cluster",
        async handle(_, { cluster }) {
          await cluster.list("example.com/v1/cacti");
        },
      },
    });
    const run = async (customResources = {}) => {
      const cluster = () => createFakeCluster({ customResources });
      return (await runSuite(plugin, { crdFile, cluster, allows: [creates(cactus)] }))["allows: CREATE cacti a"];
    };
    expect((await run())?.message).to.include('customResources: { "example.com/v1/cacti": { kind: "<Kind>" } }');
    expect(await run({ "example.com/v1/cacti": { kind: "Cactus", namespaced: false } })).to.equal(undefined);
  });

  it("sets the plural and removes the namespace for every operation and subresource", () => {
    const scale = { apiVersion: "autoscaling/v1", kind: "Scale", metadata: { name: "a" } };
    const build = (options: RequestOptions) => [
      creates(cactus, options),
      updates(cactus, cactus, options),
      deletes(cactus, options),
      updates(scale, scale, { ...options, resource: "example.com/v1/cacti", subResource: "scale" }),
    ];
    const requests = listCases({ crdFile, allows: build({ uid: "1" }) }).map(({ request }) => request);
    expect(requests).to.deep.equal(build({ uid: "1", resource: "cacti", namespace: "" }));
  });

  it("doesn't change requests for other groups and kinds", () => {
    const allows = [creates({ ...cactus, apiVersion: "example.org/v1" }), creates({ ...cactus, kind: "Fern" })];
    expect(listCases({ crdFile, allows }).map(({ request }) => request)).to.deep.equal(allows);
  });
});
