import { expect } from "chai";
import { describe, it } from "mocha";
import { createFakeClock, settled } from "../../../../test/fake-clock.ts";
import { createRecordingLogger } from "../../../../test/log-recorder.ts";
import { createScriptedCluster, expired, namespace, unreachable } from "../../../../test/scripted-cluster.ts";
import type { ObjectListOptions } from "../../../plugin/connection.ts";
import { startCache } from "./cache.ts";
import { monitorCacheMemory } from "./cache-memory.ts";
import { estimateBytes } from "./estimate-bytes.ts";

const MIB = 2 ** 20;

describe("monitorCacheMemory(log, getHeapStatistics)", () => {
  /** Monitors a heap of 100 MiB. */
  function startMonitor(usedMiB: number) {
    const log = createRecordingLogger();
    const addCache = monitorCacheMemory(log, () => ({ heap_size_limit: 100 * MIB, used_heap_size: usedMiB * MIB }));
    const getWarnings = () => log.lines.map(({ plugin, estimatedMiB }) => [plugin, estimatedMiB]);
    return { add: (plugin: string) => addCache({ plugin, resource: "v1/pods" }), getWarnings };
  }

  it("names the growing cache from 40% of the heap on, and again for each further 10%", () => {
    const { add, getWarnings } = startMonitor(70);
    const [small, large] = [add("small"), add("large")];
    small(5 * MIB);
    for (let count = 0; count < 56; count++) large(MIB);
    expect(getWarnings()).to.deep.equal([35, 45, 55].map((size) => ["large", size]));
  });

  it("also names a cache that grows beside a larger one", () => {
    const { add, getWarnings } = startMonitor(70);
    add("steady")(39 * MIB);
    const growing = add("growing");
    for (let count = 0; count < 25; count++) growing(MIB);
    expect(getWarnings().flat()).to.deep.equal(["steady", 39, "growing", 20]);
  });

  it("is silent if something else fills the heap, or if the estimate is too high", () => {
    for (const [usedMiB, estimatedMiB] of [[95, 39] as const, [39, 95] as const]) {
      const { add, getWarnings } = startMonitor(usedMiB);
      add("innocent")(estimatedMiB * MIB);
      expect(getWarnings()).to.deep.equal([]);
    }
  });
});

describe("startCache({ onResize })", () => {
  it("reports the size of what it holds, through failed lists, events and relists", async () => {
    const [clock, cluster] = [createFakeClock(), createScriptedCluster()];
    const padded = (name: string, version: string) => ({ ...namespace(name, version), spec: "x".repeat(1_000) });
    let bytes = 0;
    let bytesWhileLoading = 0;
    const list = (resource: string, options: ObjectListOptions = {}) => {
      options.transform?.(padded("a", "7"));
      bytesWhileLoading = bytes;
      return cluster.list(resource, options);
    };
    cluster.listed = unreachable();
    const cache = startCache({
      connection: { ...cluster, list },
      resource: "v1/namespaces",
      onResize: (change) => void (bytes += change),
      log: createRecordingLogger(),
      clock,
    });
    const expectObjects = (count: number) => {
      expect(cache.size()).to.equal(count);
      expect(bytes).to.equal(cache.list().reduce((sum, object) => sum + estimateBytes(object), 0));
    };
    await settled();
    expect(bytesWhileLoading).to.be.above(1_000);
    expectObjects(0);

    cluster.listed = { items: [padded("a", "7"), padded("b", "8")], resourceVersion: "10" };
    await clock.advance(5_000);
    expectObjects(2);
    cluster.newest().send("MODIFIED", namespace("a", "11"));
    cluster.newest().send("DELETED", namespace("b", "12"));
    cluster.newest().send("DELETED", padded("unknown", "13"));
    await settled();
    expectObjects(1);
    cluster.newest().fail(expired());
    await clock.advance(5_000);
    expectObjects(2);
    await cache.close();
  });
});
