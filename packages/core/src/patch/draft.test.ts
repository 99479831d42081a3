import { inspect } from "node:util";
import { expect } from "chai";
import { describe, it } from "mocha";
import { runInNewContext } from "node:vm";
import { GatewrightError } from "../errors.ts";
import { openDraft } from "./draft.ts";

interface Sample {
  labels: Record<string, unknown>;
  items: Record<string, unknown>[];
  list: number[];
}

function open(text = '{"labels":{"a":"1"},"items":[{"n":1},{"n":2},{"n":3}],"list":[3,1,2]}') {
  const base = JSON.parse(text) as Sample;
  const draft = openDraft(base);
  return { base, draft, object: draft.object, after: () => draft.finish() };
}

describe("openDraft(base): Draft", () => {
  it("is printed like the original by console.log and console.dir", () => {
    // Node 26 writes `Proxy(…)` around each Proxy.
    const show = (value: unknown, customInspect: boolean) =>
      inspect(value, { customInspect, breakLength: Infinity }).replaceAll(
        /Proxy\(|\)|\[Object: null prototype\] /g,
        "",
      );
    for (const customInspect of [true, false]) {
      const { base, object } = open();
      expect(show(object, customInspect)).to.equal(show(base, customInspect));
      object.labels["b"] = "2";
      object.items[0] = { n: [] };
      expect(show(object, customInspect)).to.equal(
        "{ labels: { a: '1', b: '2' }, items: [ { n: [] }, { n: 2 }, { n: 3 } ], list: [ 3, 1, 2 ] }",
      );
    }
  });

  it("returns the same object for each access to a part", () => {
    const { base, object } = open();
    expect(object.labels).to.equal(object.labels);
    expect(object.labels).not.to.equal(base.labels);
    const [first] = object.items;
    expect(object.items.indexOf(first as never)).to.equal(0);
    expect(object.items.includes(first as never)).to.equal(true);
    const { value } = Object.getOwnPropertyDescriptor(object, "labels") as PropertyDescriptor;
    expect(value).to.equal(object.labels);
    expect(Object.values(object)[0]).to.equal(object.labels);
  });

  it("ignores changes of a part after its removal", () => {
    const { object, after } = open();
    const { labels } = object;
    delete (object as Partial<Sample>).labels;
    labels["b"] = "2";
    expect(after()).not.to.have.property("labels");
  });

  it("does not return Object.prototype for __proto__", () => {
    const { object } = open();
    expect(object.labels["__proto__"]).to.equal(undefined);
    expect(Object.keys(object.labels)).to.deep.equal(["a"]);
    // Jest runs tests in a context with its own Object.prototype.
    const foreign = openDraft(runInNewContext('({ labels: { a: "1" } })') as Sample);
    expect(foreign.object.labels["__proto__"]).to.equal(undefined);
  });
});

describe("draft.close(): void", () => {
  it("makes each later access to a part throw", () => {
    const uses: ((labels: Record<string, unknown>) => unknown)[] = [
      (labels) => (labels["b"] = "2"),
      (labels) => delete labels["a"],
      (labels) => labels["a"],
      (labels) => Object.keys(labels),
      (labels) => Object.getOwnPropertyDescriptor(labels, "a"),
    ];
    const { draft, object } = open();
    const { labels } = object;
    draft.close();
    for (const use of uses) {
      expect(() => use(labels)).to.throw(GatewrightError, /used after the mutator had finished/);
    }
  });
});
