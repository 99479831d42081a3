import { expect } from "chai";
import { describe, it } from "mocha";
import { GatewrightError } from "../diagnostics/errors.ts";
import { clone } from "./clone.ts";
import { freezeMutated } from "./freeze-mutated.ts";
import { createPatch } from "./json-patch.ts";

interface Pod {
  metadata: { labels: Record<string, unknown>; [key: string]: unknown };
  spec: { containers: unknown[]; extra: Record<string, unknown>; [key: string]: unknown };
  copy?: unknown;
}

function pod(): Pod {
  return {
    metadata: { labels: { a: "1" } },
    spec: { containers: [{ name: "x", env: [{ name: "A" }] }, { name: "y" }], extra: {} },
  };
}

function mutateAndFreeze<T extends object>(base: T, change: (copy: T) => unknown): T {
  const copy = clone(base) as T;
  change(copy);
  return freezeMutated(copy, base).object;
}

describe("freezeMutated", () => {
  it("freezes the whole copy and the added values, but not the original", () => {
    const base = pod();
    const template = Object.freeze({ env: [{ name: "A" }] });
    const copy = clone(base);
    copy.spec.containers.push(template);
    freezeMutated(copy, base);
    expect(template.env).to.be.frozen;
    expect(copy.metadata.labels).to.be.frozen;
    expect(base.metadata.labels).not.to.be.frozen;
  });

  it("reports a value that an earlier call has added, unless it's empty", () => {
    const addTwice = (value: object) => [1, 2].map(() => freezeMutated<object>({ value }, {}).sharedPath);
    for (const value of [{ a: 1 }, [1]]) expect(addTwice(value)).to.deep.equal([undefined, "/value"]);
    for (const value of [{}, []]) expect(addTwice(value)).to.deep.equal([undefined, undefined]);
  });

  it("shares unchanged parts with the original", () => {
    const base = pod();
    expect(mutateAndFreeze(base, () => {})).to.equal(base);
    const { metadata, spec } = mutateAndFreeze(base, (copy) => copy.spec.containers.pop());
    expect(metadata).to.equal(base.metadata);
    expect(spec.containers).to.have.ordered.members([base.spec.containers[0]]);
  });

  it("rejects repeated references that would expand into millions of values", () => {
    let value = {};
    for (let level = 0; level < 40; level++) value = { a: value, b: value };
    expect(() => mutateAndFreeze(pod(), (copy) => (copy.spec.extra = value))).to.throw(
      "more than 262144 changed objects",
    );
  });

  it("accepts parts of the copy within new values, even if these are frozen", () => {
    const { copy } = mutateAndFreeze(pod(), (draft) => {
      draft.copy = Object.freeze({ of: draft.metadata, list: [draft.spec.containers[1]] });
      draft.metadata.labels["b"] = "2";
    });
    expect(copy).to.deep.equal({ of: { labels: { a: "1", b: "2" } }, list: [{ name: "y" }] });
  });

  it("omits undefined members, as JSON.stringify does", () => {
    const { metadata, spec } = mutateAndFreeze(pod(), (copy) => {
      Object.assign(copy.metadata, { labels: undefined });
      copy.spec.extra["new"] = { a: undefined, b: 1 };
    });
    expect(Object.keys(metadata)).to.deep.equal([]);
    expect(spec.extra).to.deep.equal({ new: { b: 1 } });
  });

  class Quantity {
    value = "1";
  }
  const circle: { self?: unknown } = {};
  circle.self = circle;

  const values: Record<string, [value: unknown, message: RegExp]> = {
    "a class instance": [new Quantity(), /^\/spec\/extra\/x .*instance of Quantity.*: use a plain object/],
    "a Date": [new Date(0), /instance of Date.*: use toISOString\(\)$/],
    "a Set": [new Set(["a"]), /instance of Set.*: convert it to an array/],
    NaN: [NaN, /^\/spec\/extra\/x was set to NaN/],
    "a function": [{ toJSON: () => 1 }, /^\/spec\/extra\/x\/toJSON .*function/],
    "a bigint": [1n, /bigint/],
    "undefined in an array": [[undefined], /^\/spec\/extra\/x\/0 .*undefined/],
    "a lone surrogate": ["\ud800", /a lone surrogate/],
    "a lone surrogate as a key": [{ "\udc00": "x" }, /a lone surrogate/],
    "a circular reference": [circle, /^\/spec\/extra\/x\/self\/self\/.*a circular reference/],
  };
  const changes: Record<string, [change: (copy: Pod) => unknown, message: RegExp]> = {
    // fast-json-patch finds no difference here, so the patch alone wouldn't reveal the missing await.
    "a promise in place of an empty object": [
      (copy) => (copy.spec.extra = Promise.resolve() as never),
      /^\/spec\/extra .*Promise.*: await it$/,
    ],
    "an array hole created by setting length": [
      (copy) => (copy.spec.containers.length = 3),
      /^\/spec\/containers\/2 .*undefined/,
    ],
    "a circular reference within the copy": [
      (copy) => (copy.spec.extra["spec"] = copy.spec),
      /\/extra\/spec\/.*a circular reference/,
    ],
    "a bad value under a key to be escaped": [
      (copy) => (copy.metadata.labels["a/b~"] = NaN),
      /^\/metadata\/labels\/a~1b~0 /,
    ],
  };
  for (const [what, [value, message]] of Object.entries(values)) {
    changes[what] = [(copy) => (copy.spec.extra["x"] = value), message];
  }
  for (const [what, [change, message]] of Object.entries(changes)) {
    it(`rejects ${what}, and leaves the original unchanged`, () => {
      const base = pod();
      expect(() => mutateAndFreeze(base, change))
        .to.throw(GatewrightError, message)
        .with.property("code", "GW_PATCH_NOT_JSON");
      expect(base).to.deep.equal(pod());
    });
  }

  it("rejects objects that exceed the maximum nesting depth", () => {
    const nested = (levels: number): object => {
      let value = {};
      for (let level = 1; level < levels; level++) value = { a: value };
      return value;
    };
    // The review is on the first level, its request on the second, and the object on the third.
    const after = mutateAndFreeze<{ a?: object }>({}, (copy) => (copy.a = nested(997)));
    expect(createPatch({}, after, new Map())).to.have.length(1);
    const deeper = () => mutateAndFreeze<{ a?: object }>({}, (copy) => (copy.a = nested(998)));
    expect(deeper).to.throw(/more than 1,000 levels/);
  });
});
