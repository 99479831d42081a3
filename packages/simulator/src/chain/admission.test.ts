import { expect } from "chai";
import { describe, it } from "mocha";
import { getVerdict } from "./admission.ts";

const rejectingCall = (kind: string) => ({ isRejection: true, outcome: { kind } });
const gap = (phase: string, enforcement = "enforce") => ({ endpoint: { phase }, reason: "conversion", enforcement });

describe("getVerdict(admission)", () => {
  for (const [verdict, situation, calls, unchecked] of [
    ["unchecked", "an unchecked validator", [], [gap("validate")]],
    ["unchecked", "an unchecked validator and an error", [rejectingCall("error")], [gap("validate")]],
    ["unchecked", "an unchecked mutator and a denial", [rejectingCall("deny")], [gap("mutate")]],
    ["denied", "an unchecked validator and a denial", [rejectingCall("deny")], [gap("validate")]],
    ["allowed", "an unchecked validator that only warns", [], [gap("validate", "warn")]],
    ["failed", "an error", [rejectingCall("error")], []],
  ] as const) {
    it(`returns ${verdict} for ${situation}`, () => {
      expect(getVerdict({ calls, unchecked, rejection: undefined } as never)).to.equal(verdict);
    });
  }
});
