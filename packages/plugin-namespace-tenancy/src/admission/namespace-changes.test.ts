import { expect } from "chai";
import { describe, it } from "mocha";
import { namespace } from "../../test/objects.ts";
import { findChanges } from "./namespace-changes.ts";

describe("namespace-tenancy: many managedFields entries of the plugin", () => {
  const keys = Array.from({ length: 500 }, (_, index) => `f:${index}`);

  for (const [title, newKeys, expected] of [
    ["finds no change in unchanged entries", keys, []],
    ["finds one added field", [...keys, "f:added"], ["metadata.managedFields"]],
  ] as const) {
    it(`${title}, without comparing all pairs`, () => {
      let reads = 0;
      const toEntry = (key: string) => ({
        manager: "gatewright-namespace-tenancy",
        fieldsV1: {
          get "f:metadata"() {
            reads++;
            return { "f:annotations": { [key]: {} } };
          },
        },
      });
      const before = namespace("team-a", {}, { managedFields: keys.map(toEntry) });
      const after = namespace("team-a", {}, { managedFields: newKeys.map(toEntry) });
      expect(findChanges(before, after, []).protectedFields).to.deep.equal(expected);
      expect(reads).to.be.within(keys.length, 10 * keys.length);
    });
  }
});
