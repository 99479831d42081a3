import { expect } from "chai";
import { after, describe, it } from "mocha";
import { collectGarbage } from "../../../../test/kept-memory.ts";
import { attachDigits } from "../../../json/stored-integers.ts";
import type { KubernetesObject } from "../../../k8s/object.ts";
import { estimateBytes } from "./estimate-bytes.ts";
import { createTransform } from "./keep.ts";

const repeat = (count: number, getItem: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => getItem(index)).join();

const paddings: Record<string, () => string> = {
  "empty objects": () => `[${repeat(100_000, () => "{}")}]`,
  "nested arrays": () => `[${repeat(1_000, () => `${"[".repeat(100)}${"]".repeat(100)}`)}]`,
  "numeric keys": () => `[${repeat(20_000, () => '{"34":0}')}]`,
  "unique keys": () => `[${repeat(30_000, (index) => `{"k${index}":0}`)}]`,
  "a wide map": () => `{${repeat(60_000, (index) => `"w${index}":"${index}"`)}}`,
  "large integers": () => `[${repeat(15_000, (index) => `[${9_007_199_254_740_993n + BigInt(index * 4)}]`)}]`,
  "a one-byte string": () => `"${"x".repeat(5_000_000)}"`,
  "a two-byte string": () => `"${"x".repeat(3_000_000)}€"`,
};

describe("estimateBytes(object)", () => {
  const transform = createTransform({ resource: "apps/v1/deployments", keep: ({ spec }) => spec });
  const toCached = (padding: string) => {
    const text = `{"spec":${padding}}`;
    const object = JSON.parse(text) as KubernetesObject;
    attachDigits(object, text, (response) => [response]);
    // V8 retains the subject of the last match.
    /./.test(".");
    return transform(object);
  };
  const getHeapUsed = () => (collectGarbage(), process.memoryUsage().heapUsed);
  // V8 can hold on to an earlier test's object for a while, and then free it in the middle of a measurement.
  const kept: object[] = [];
  after(() => kept.splice(0));

  for (const [shape, createPadding] of Object.entries(paddings)) {
    it(`is close to the memory that a cache needs for ${shape}`, () => {
      const before = getHeapUsed();
      const cached = (() => toCached(createPadding()))();
      kept.push(cached);
      const used = getHeapUsed() - before;
      expect(estimateBytes(cached) / used).to.be.within(0.6, 2);
    });
  }

  it("measures the greatest nesting depth that an API server accepts", () => {
    expect(estimateBytes(JSON.parse(`${"[".repeat(10_000)}${"]".repeat(10_000)}`) as object)).to.be.above(10_000);
  });
});
