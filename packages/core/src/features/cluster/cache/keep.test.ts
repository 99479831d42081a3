import { createFakeCluster } from "@gatewright/testing";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { settled } from "../../../../test/fake-clock.ts";
import { measureKeptMegabytes } from "../../../../test/kept-memory.ts";
import { asTest, namespace } from "../../../../test/reconcile-fixture.ts";
import { type Handler, plugin, podRequest } from "../../../../test/reviews.ts";
import { formatCause } from "../../../diagnostics/format-cause.ts";
import type { Labels } from "../../../k8s/label-selector.ts";
import { createPipeline } from "../../../server/pipeline.ts";
import { createTransform, getKept } from "./keep.ts";

describe("a function in reads", () => {
  let close = async () => {};
  afterEach(() => close());

  /** Starts a plugin for each function. Each review lists what the plugins keep of the labels of Namespaces. */
  async function start(functions: Record<string, (labels: Labels) => unknown>) {
    const cluster = createFakeCluster({ objects: [namespace("shop", { a: "1", b: "2" })] });
    let lists: Record<string, unknown> = {};
    const plugins = Object.entries(functions).map(([name, keep]) => {
      const validate: Handler = async (_request, context) => {
        lists[name] = await context.cluster.list("v1/namespaces");
      };
      return plugin(name, {
        validate,
        reads: { "v1/namespaces": ({ metadata }) => keep(metadata?.labels) },
      });
    });
    const pipeline = await createPipeline({ webhooks: { "a.example.com": { plugins } }, cluster });
    close = () => pipeline.close();
    const review = async () => {
      await settled();
      lists = {};
      expect(await pipeline.unready()).to.deep.equal([]);
      const outcome = await pipeline.reviewers.get("/validate/a.example.com")?.review(podRequest());
      const errors = outcome?.errors.map((error) => `${error.plugin}: ${JSON.stringify(formatCause(error.cause))}`);
      return { lists, errors: errors ?? [] };
    };
    return { cluster, review };
  }

  it("gives each plugin only its own results, without objects for which it returns undefined", async () => {
    const { review } = await start({ a: (labels) => labels?.["a"], b: (labels) => labels?.["b"] });
    expect(await review()).to.deep.equal({ lists: { a: ["1"], b: ["2"] }, errors: [] });
  });

  it("freezes a result with a nesting depth of 9,900", async () => {
    // `clone` doesn't copy class instances, so the innermost list is the one in the cache.
    class Wrapper {
      list: unknown[] = [];
    }
    const wrapper = new Wrapper();
    const innermost = wrapper.list;
    for (let depth = 1; depth < 9_900; depth++) wrapper.list = [wrapper.list];
    const { review } = await start({ deep: () => wrapper });
    expect((await review()).errors).to.deep.equal([]);
    expect(Object.isFrozen(innermost)).to.equal(true);
  });

  it("can return class instances that share a constant", () => {
    const defaults = { tier: "free of any charge" };
    class Team {
      readonly limits = defaults;
    }
    const transform = createTransform({ resource: "v1/namespaces", keep: () => new Team() });
    for (const name of ["a", "b"]) expect(getKept(transform(namespace(name)))).to.have.property("limits", defaults);
  });

  const smallResults: Record<string, (text: string) => unknown> = {
    "returns a substring": (text) => text.slice(0, 100),
    "returns nested substrings": (text) => ({ parts: [text.slice(0, 100)], last: `${text.slice(-100)}.` }),
    "throws in a callback": (text) =>
      text
        .toUpperCase()
        .split(",")
        .map((part) => JSON.parse(part.slice(0, 5)) as unknown),
  };
  for (const [title, keep] of Object.entries(smallResults)) {
    it(`doesn't keep a padded field in memory if it ${title}`, () => {
      const transform = createTransform({
        resource: "v1/namespaces",
        keep: ({ metadata }) => keep(metadata?.labels?.["a"] ?? ""),
      });
      const cached: unknown[] = [];
      expect(measureKeptMegabytes((a) => cached.push(transform(namespace("shop", { a }))))).to.be.below(5);
      expect(cached).to.have.length(20);
    });
  }

  const brokenFunctions: Record<string, [keep: () => unknown, cause: string]> = {
    throws: [() => JSON.parse("{") as unknown, "SyntaxError"],
    "returns a Map": [() => ({ all: [new Map()] }), "must return JSON data, not a Map"],
    "returns a promise": [async () => 1, "must return JSON data, not a Promise"],
    "returns a function": [() => ({ get: () => 1 }), "must return JSON data, not a Function"],
  };
  for (const [title, [keep, cause]] of Object.entries(brokenFunctions)) {
    it(`fails only its own plugin if it ${title}, and recovers when the object changes`, async () => {
      const { cluster, review } = await start({
        broken: (labels) => (labels?.["a"] === "1" ? keep() : labels?.["a"]),
        healthy: (labels) => labels?.["a"],
      });
      const { lists, errors } = await review();
      expect(lists).to.deep.equal({ healthy: ["1"] });
      expect(errors).to.have.length(1);
      expect(errors[0])
        .to.match(/^broken: .*failed for the object shop/)
        .and.include(cause);
      await cluster.update("v1/namespaces", namespace("shop", { a: "2" }), asTest);
      expect(await review()).to.deep.equal({
        lists: { broken: ["2"], healthy: ["2"] },
        errors: [],
      });
    });
  }
});
