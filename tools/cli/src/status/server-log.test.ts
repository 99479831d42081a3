import { expect } from "chai";
import { describe, it } from "mocha";
import { findLastError } from "./server-log.ts";

describe("findLastError(terminationMessage)", () => {
  for (const level of [30, "info", undefined]) {
    it(`skips a later line with the level ${level}`, () => {
      const message = `Error: connect ECONNREFUSED\n${JSON.stringify({ level, msg: "closing" })}`;
      expect(findLastError(message)).to.equal("Error: connect ECONNREFUSED");
    });
  }
});
