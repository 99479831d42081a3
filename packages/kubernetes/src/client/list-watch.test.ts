import { setImmediate } from "node:timers/promises";
import type { KubernetesObject } from "@gatewright/core";
import { copyWithDigits, createTransform, startCache } from "@gatewright/core/cluster";
import { expect } from "chai";
import { describe, it } from "mocha";
import { collectGarbage } from "../../../core/test/kept-memory.ts";
import { createRecordingLogger } from "../../../core/test/log-recorder.ts";
import { useFaultyServers } from "../../test/faulty-server.ts";

const resource = "apps/v1/deployments";
const keepName = createTransform({ resource, keep: ({ metadata }) => metadata?.name });

function getUsedMegabytes(): number {
  collectGarbage();
  const { heapUsed, external, arrayBuffers } = process.memoryUsage();
  // Node.js keeps long decoded strings outside of the heap.
  return (heapUsed + external - arrayBuffers) / 1e6;
}

/** Returns the JSON of an object that takes about 6 MB when it's parsed. */
const pad = (name: string, text = "") =>
  `{"metadata":{"name":"${name}","resourceVersion":"2"},"text":"${text}","spec":[${'{"34":0},'.repeat(18_000)}0]}`;

describe("lists and watches of padded objects", () => {
  const startFaultyServer = useFaultyServers();
  const serveList = (items: string[]) => {
    const page = Buffer.from(`{"kind":"DeploymentList","items":[${items.join()}]}`);
    return startFaultyServer((_request, response) => response.end(page));
  };

  it("hold only one whole object of a page at a time", async () => {
    const { cluster } = await serveList(Array.from({ length: 8 }, (_, index) => pad(`web-${index}`)));
    const before = getUsedMegabytes();
    const used: number[] = [];
    const transform = (object: KubernetesObject) => (used.push(getUsedMegabytes() - before), keepName(object));
    expect((await cluster.list(resource, { transform })).items).to.have.length(8);
    expect(Math.max(...used)).to.be.below(15);
  });

  it("retain no object of a page while the next one loads", async () => {
    const page = Buffer.from(`{"metadata":{"continue":"next"},"items":[${pad("a")},${pad("b")},${pad("c")}]}`);
    let used = Infinity;
    const { cluster } = await startFaultyServer(({ url }, response) => {
      const isLast = url?.includes("continue=");
      if (isLast) used = getUsedMegabytes() - before;
      response.end(isLast ? "{}" : page);
    });
    const before = getUsedMegabytes();
    expect((await cluster.list(resource, { transform: keepName })).items).to.have.length(3);
    expect(used).to.be.below(9);
  });

  it("keep the type and the exact integers of the objects in a large page", async () => {
    const { cluster } = await serveList([`{"text":"${"x".repeat(2 ** 20)}"}`, '{"id":9007199254740993}']);
    const { items } = await cluster.list(resource);
    expect(JSON.stringify(copyWithDigits(items[1]))).to.equal('{"id":9007199254740993,"kind":"Deployment"}');
  });

  it("fail for an item of a large page that is not a JSON object", async () => {
    for (const item of ["{oops}", "null"]) {
      const { cluster } = await serveList([`{"text":"${"x".repeat(2 ** 20)}"}`, item]);
      expect(await cluster.list(resource).catch((error: unknown) => error)).to.include({ reason: "InternalError" });
    }
  });

  it("retain neither the object nor the text of an idle watch's last event", async () => {
    const event = Buffer.from(`{"type":"ADDED","object":${pad("a", "x".repeat(3_000_000))}}\n`);
    const { cluster } = await startFaultyServer(({ url }, response) => {
      if (url?.includes("watch=true")) response.write(event);
      else response.end('{"metadata":{"resourceVersion":"1"},"items":[]}');
    });
    const before = getUsedMegabytes();
    const options = { connection: cluster, resource, transform: keepName, log: createRecordingLogger() };
    const caches = Array.from({ length: 6 }, () => startCache(options));
    await Promise.all(caches.map((cache) => new Promise((resolve) => cache.subscribe(resolve))));
    await setImmediate();
    const used = getUsedMegabytes() - before;
    await Promise.all(caches.map((cache) => cache.close()));
    // The six texts alone would take 18 MB.
    expect(used).to.be.below(15);
  });
});
