import { readFileSync } from "node:fs";
import { expect } from "chai";
import { describe, it } from "mocha";
import { drawComparison } from "./comparison-chart.ts";

const read = (file: string) => readFileSync(new URL(`../../${file}`, import.meta.url), "utf8");

describe("drawComparison", () => {
  it("draws the published chart from the published results", () => {
    expect(drawComparison(read("RESULTS.md"))).to.equal(read("benchmark.svg"));
  });

  it("draws nothing without the peers' results", () => {
    expect(drawComparison("# Benchmarks\n")).to.equal(undefined);
  });
});
