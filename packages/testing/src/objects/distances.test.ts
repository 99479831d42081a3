import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import { listChanges } from "./changes.ts";
import { indexDistances } from "./distances.ts";

describe("indexDistances", () => {
  it("counts the changes that listChanges lists", async () => {
    // Few keys and values, so that the objects have much in common.
    const { record } = fc.letrec((tie) => ({
      record: fc.record({ a: tie("value"), name: tie("value"), containers: tie("containers") }, { requiredKeys: [] }),
      containers: fc.oneof({ maxDepth: 2 }, fc.constantFrom(null, "1", {}), fc.array(tie("record"), { maxLength: 2 })),
      value: fc.oneof(
        { maxDepth: 2 },
        fc.constantFrom<unknown>(null, 1, "1", [], [{ a: 1, b: 2 }], [{ b: 2, a: 1 }]),
        tie("record"),
      ),
    }));
    const property = fc.property(fc.array(record), record, (objects, other) => {
      const expected = objects.map((object) => listChanges(object, other).length);
      expect([...indexDistances(objects)(other)]).to.deep.equal(expected);
    });
    await fc.assert(property, { seed: 1, numRuns: 300 });
  });
});
