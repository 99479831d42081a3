import { expect } from "chai";
import { describe, it } from "mocha";
import { hasChanged } from "../k8s/has-changed.ts";
import { clone } from "./clone.ts";
import { deepFreeze } from "./freeze.ts";

describe("clone(value)", () => {
  it("returns a writable copy that shares no object or array", () => {
    const original = deepFreeze({ a: [{ b: 1 }, [2]], c: { d: null } });
    const copy = clone(original);
    expect(copy).to.deep.equal(original);
    expect([copy, copy.a, copy.a[0], copy.a[1], copy.c].some((value) => Object.isFrozen(value))).to.equal(false);
  });

  it("copies a nesting depth of 10,000", () => {
    const original: object = JSON.parse(`${'{"a":['.repeat(5_000)}${"]}".repeat(5_000)}`);
    const copy = clone(original);
    expect(copy === original).to.equal(false);
    expect(hasChanged({ object: copy, oldObject: original }, (object) => object)).to.equal(false);
  });

  it("throws for a circular reference", () => {
    const circular: Record<string, unknown> = {};
    circular.self = [circular];
    expect(() => clone(circular)).to.throw("cannot clone a circular reference");
  });
});
