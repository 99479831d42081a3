import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import { mergeApplied } from "./server-side-apply.ts";

describe("mergeApplied", () => {
  it("adds and removes keys that Object.prototype also has, such as constructor", async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...Object.getOwnPropertyNames(Object.prototype)), (key) => {
        const [withKey, withoutKey] = [{ data: { a: "1", [key]: "2" } }, { data: { a: "1" } }];
        expect(mergeApplied(withoutKey, withoutKey, withKey)).to.deep.equal(withKey);
        expect(mergeApplied(withKey, withKey, withoutKey)).to.deep.equal(withoutKey);
      }),
    );
  });
});
