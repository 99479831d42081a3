import { expect } from "chai";
import { describe, it } from "mocha";
import { openDraft } from "./draft.ts";
import { GatewrightError } from "../errors.ts";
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

function changed<T extends object>(base: T, make: (draft: T) => unknown): T {
  const draft = openDraft(base);
  make(draft.object);
  return draft.finish();
}

describe("Draft.finish(): object", () => {
  it("returns the original if nothing was changed", () => {
    const base = pod();
    expect(changed(base, (draft) => JSON.stringify(draft))).to.equal(base);
  });

  it("returns the original parts that were not changed", () => {
    const base = pod();
    const after = changed(base, (draft) => {
      JSON.stringify(draft);
      (draft.spec.containers[0] as { name: string }).name = "z";
      draft.copy = draft.metadata;
    });
    expect(after).not.to.equal(base);
    expect(after.copy).to.equal(base.metadata);
    expect(after.spec).not.to.equal(base.spec);
    expect(after.metadata).to.equal(base.metadata);
    expect(after.spec.extra).to.equal(base.spec.extra);
    expect(after.spec.containers[1]).to.equal(base.spec.containers[1]);
    const [changedContainer, baseContainer] = [after, base].map(({ spec }) => spec.containers[0] as { env: object });
    expect(changedContainer).not.to.equal(baseContainer);
    expect(changedContainer?.env).to.equal(baseContainer?.env);
  });

  it("returns copies of the added values, and freezes these values", () => {
    const template = { image: "sidecar", env: [{ name: "A" }] };
    const frozen = Object.freeze({ deep: Object.freeze([template]) });
    const { groups = {} } = /(?<app>.*)/.exec("web") as RegExpExecArray;
    const oldObject = deepFreeze({ labels: { old: "1" } });
    const { metadata, spec } = changed(pod(), (draft) => {
      draft.spec.containers.push(template);
      draft.spec["frozen"] = frozen;
      draft.metadata.labels = groups;
      draft.metadata["old"] = oldObject.labels;
    });
    expect(template.env).to.be.frozen;
    expect(spec.containers[2]).not.to.equal(template);
    expect(spec.containers[2]).to.deep.equal({ image: "sidecar", env: [{ name: "A" }] });
    expect(spec["frozen"]).to.deep.equal({ deep: [{ image: "sidecar", env: [{ name: "A" }] }] });
    expect(metadata).to.deep.equal({ labels: { app: "web" }, old: { old: "1" } });
    Object.assign(metadata["old"] as object, { more: "2" });
    expect(oldObject).to.deep.equal({ labels: { old: "1" } });
  });

  it("accepts parts of the draft within new values, even if these are frozen", () => {
    const { copy } = changed(pod(), (draft) => {
      draft.copy = Object.freeze({ of: draft.metadata, list: [draft.spec.containers[1]] });
      draft.metadata.labels["b"] = "2";
    });
    expect(copy).to.deep.equal({ of: { labels: { a: "1", b: "2" } }, list: [{ name: "y" }] });
  });

  it("omits undefined members, as JSON.stringify does", () => {
    const { metadata, spec } = changed(pod(), (draft) => {
      Object.assign(draft.metadata, { labels: undefined });
      draft.spec.extra["new"] = { a: undefined, b: 1 };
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
    "a class instance": [new Quantity(), /^\/spec\/extra\/x .*instance of Quantity/],
    NaN: [NaN, /^\/spec\/extra\/x was set to NaN/],
    "a function": [{ toJSON: () => 1 }, /^\/spec\/extra\/x\/toJSON .*function/],
    "a bigint": [1n, /bigint/],
    "undefined in an array": [[undefined], /^\/spec\/extra\/x\/0 .*undefined/],
    "a lone surrogate": ["\ud800", /a lone surrogate/],
    "a lone surrogate as a key": [{ "\udc00": "x" }, /a lone surrogate/],
    "a circle": [circle, /^\/spec\/extra\/x\/self\/self\/.*a circular reference/],
  };
  const changes: Record<string, [make: (draft: Pod) => unknown, message: RegExp]> = {
    "a hole by length": [(d) => (d.spec.containers.length = 3), /^\/spec\/containers\/2 .*undefined/],
    "a circle in the draft": [(d) => (d.spec.extra["spec"] = d.spec), /\/extra\/spec\/.*a circular reference/],
    "a bad value under a key to be escaped": [(d) => (d.metadata.labels["a/b~"] = NaN), /^\/metadata\/labels\/a~1b~0 /],
  };
  for (const [what, [value, message]] of Object.entries(values)) {
    changes[what] = [(draft) => (draft.spec.extra["x"] = value), message];
  }
  for (const [what, [make, message]] of Object.entries(changes)) {
    it(`rejects ${what}, with its path`, () => {
      const base = pod();
      expect(() => changed(base, make))
        .to.throw(GatewrightError, message)
        .with.property("code", "GW_PATCH_NOT_JSON");
      expect(base).to.deep.equal(pod());
    });
  }

  it("rejects objects with more levels than a review can have", () => {
    const nested = (levels: number): object => {
      let value = {};
      for (let level = 1; level < levels; level++) value = { a: value };
      return value;
    };
    // The review is on the first level, its request on the second, and the object on the third.
    const after = changed<{ a?: object }>({}, (draft) => (draft.a = nested(997)));
    expect(createPatch({}, after, new Map())).to.have.length(1);
    const deeper = () => changed<{ a?: object }>({}, (draft) => (draft.a = nested(998)));
    expect(deeper).to.throw(/more than 1,000 levels/);
  });
});

function deepFreeze<T>(value: T): T {
  if (typeof value === "object" && value !== null) Object.values(value).forEach(deepFreeze);
  return Object.freeze(value);
}
