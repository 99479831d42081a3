import assert from "node:assert/strict";
import * as fc from "fast-check";
import type { Case } from "./cases.ts";
import { toRow } from "./report.ts";
import type { Part } from "./runner.ts";
import { openSession, type Session } from "./session.ts";
import { createPlugins } from "./shipped.ts";

const SEED = 1;

describe("a server with all shipped plugins and the default memory limit", () => {
  let session: Session;

  before(async function () {
    // The peak memory comes from /proc.
    if (process.platform !== "linux") this.skip();
    session = await openSession();
  });

  after(() => session?.close());

  function pick(count: number, isCandidate: (worstCase: Case) => boolean = () => true): Promise<Case[]> {
    const candidates = [...session.cases.values()].filter(isCandidate);
    return fc.sample(fc.constantFrom(...candidates), { seed: SEED, numRuns: count });
  }

  async function assertSurvives(parts: readonly Part[], scale: number): Promise<readonly string[]> {
    const result = await session.runner.run(parts, scale);
    assert.equal(result.failure, undefined, toRow(result).join("  "));
    return result.outcomes;
  }

  it("has cases for the fields of every plugin", async () => {
    const covered = new Set([...session.cases.values()].flatMap(({ plugins }) => plugins));
    const uncovered = (await createPlugins("127.0.0.1:1")).filter(({ name }) => !covered.has(name));
    assert.deepEqual(
      uncovered.map(({ name }) => name),
      [],
    );
  });

  it("survives a sample of small cases", async () => {
    for (const worstCase of await pick(100)) await assertSurvives([{ case: worstCase }], 0.01);
  });

  for (const placement of ["object", "oldObject", "equal", "both", "two-objects"]) {
    it(`survives a case at the limits, with the placement "${placement}"`, async () => {
      const cases = await pick(1, (candidate) => candidate.placement === placement);
      const parts = cases.map((picked) => ({ case: picked }));
      const outcomes = await assertSurvives(parts, 1);
      assert.ok(!outcomes.includes("413") && !outcomes.includes("too complex"), "the limits in pad.ts are outdated");
    });
  }

  it("survives a conversion beside a review that a slow plugin holds", async () => {
    const reviews = await pick(1, ({ name }) => name === "pods:UPDATE:metadata.managedFields:both:empty-items");
    const conversions = await pick(1, ({ name }) => name === "convert:v1-v1beta1:spec:two-objects:wide-map");
    const held = reviews.map((review) => ({ case: review, isHeld: true }));
    await assertSurvives([...held, ...conversions.map((conversion) => ({ case: conversion }))], 1);
  });
});
