import { type ClusterConnection, ClusterError } from "@gatewright/core";
import { createFakeCluster } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { listInPages, mergeLists } from "./list-in-pages.ts";

describe("listInPages(connection, resource, options)", () => {
  it("yields each object once, page by page, even if the continue token expires", async () => {
    const names = Array.from({ length: 250 }, (_, index) => `n${1000 + index}`);
    const objects = names.map((name) => ({
      apiVersion: "v1",
      kind: "Namespace",
      metadata: { name },
    }));
    const cluster = createFakeCluster({ namespace: "default", objects });
    const found: unknown[] = [];
    const foundAtCall: number[] = [];
    const list: ClusterConnection["list"] = async (...call) => {
      foundAtCall.push(found.length);
      if (foundAtCall.length === 3) throw new ClusterError("too old", { status: 410, reason: "Expired" });
      return cluster.list(...call);
    };
    for await (const { metadata } of listInPages({ list }, "v1/namespaces", {})) {
      found.push(metadata?.name);
    }
    await cluster.close();
    expect(found).to.deep.equal(["default", ...names]);
    // The third call fails. The next three start over, and the first two of them return only known objects.
    expect(foundAtCall).to.deep.equal([0, 100, 200, 200, 200, 200]);
  });
});

describe("mergeLists(lists)", () => {
  it("pairs the versions of each object, even if a list lacks some objects or is empty", async () => {
    async function* list(...names: string[]) {
      yield* names.map((name) => ({ apiVersion: "v1", kind: "Namespace", metadata: { name } }));
    }
    const rows: string[] = [];
    for await (const versions of mergeLists([list(), list("a", "c", "d"), list("b", "c")])) {
      rows.push(versions.map((object) => object?.metadata?.name ?? "-").join(""));
    }
    expect(rows).to.deep.equal(["-a-", "--b", "-cc", "-d-"]);
  });
});
