import { expect } from "chai";
import { describe, it } from "mocha";
import { type Estimate, estimateRatio, estimateValue } from "./statistics.ts";
import { createRandom } from "./tools/random.ts";

const RUNS = 500;
const TURNS = 20;

/**
 * Simulates runs in which one server costs `ratio` times as much as the other. Processes differ by up to 4 %, the
 * machine's speed by up to 30 %, and every tenth turn is disturbed.
 */
function simulateRuns(ratio: number, rounds: number): Estimate[] {
  const random = createRandom(1);
  const vary = (percent: number) => 1 + (percent * random.integer(-1_000, 1_000)) / 100_000;
  const simulateProcess = (slowdowns: number[], cost: number) =>
    slowdowns.map((slowdown) => cost * slowdown * vary(5) * (random.chance(0.1) ? 3 : 1));
  return Array.from({ length: RUNS }, () => {
    const slowdowns = Array.from({ length: rounds }, () => Array.from({ length: TURNS }, () => vary(30)));
    return estimateRatio(
      slowdowns.map((round) => simulateProcess(round, ratio * vary(4))),
      slowdowns.map((round) => simulateProcess(round, vary(4))),
    );
  });
}

function getShare(estimates: Estimate[], predicate: (estimate: Estimate) => boolean): number {
  return estimates.filter(predicate).length / estimates.length;
}

describe("estimateValue", () => {
  it("counts each round once, however many values it has", () => {
    expect(estimateValue([[1, 1, 1, 1, 90], [2], [3]])).to.deep.equal({ median: 2, low: 1, high: 3 });
  });

  for (const [rounds, low, high] of [
    [1, 1, 1],
    [7, 1, 7],
    [8, 2, 7],
    [20, 6, 15],
  ] as const) {
    it(`spans ranks ${low} to ${high} of ${rounds} rounds`, () => {
      const samples = Array.from({ length: rounds }, (_, index) => [rounds - index]);
      expect(estimateValue(samples)).to.include({ low, high });
    });
  }
});

describe("estimateRatio", () => {
  for (const rounds of [5, 8, 12]) {
    it(`contains the true ratio in at least nine of ten runs with ${rounds} rounds`, () => {
      expect(getShare(simulateRuns(1, rounds), ({ low, high }) => low <= 1 && high >= 1)).to.be.at.least(0.9);
    });
  }

  it("detects a difference of a tenth with five rounds", () => {
    expect(getShare(simulateRuns(1.1, 5), ({ low }) => low > 1)).to.be.at.least(0.95);
  });

  it("skips the rounds in which the other server didn't run", () => {
    expect(estimateRatio([[2], [6], [100]], [[2], [2]])).to.deep.equal({ median: 2, low: 1, high: 3 });
  });
});
