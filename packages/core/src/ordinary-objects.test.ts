import assert from "node:assert";
import { createFakeCluster } from "@gatewright/testing";
import { expect } from "chai";
import { expect as expectOfJest } from "expect";
import lodash from "lodash";
import { describe, it } from "mocha";
import { z } from "zod";
import { type Handler, type PodDraft, plugin, podRequest, reviewWith } from "../test/reviews.ts";
import { convertObject } from "./features/conversion/convert-object.ts";
import { defineConversion } from "./features/conversion/define-conversion.ts";
import { definePlugin } from "./plugin/define-plugin.ts";
import { createPipeline } from "./server/pipeline.ts";

/** Reviews a pod with one handler. */
const review = (phase: "mutate" | "validate", handle: Handler) =>
  reviewWith(phase, [plugin("habit", { [phase]: handle })]);

const received = podRequest().object as unknown as PodDraft;
/** What plugins do with an object, directly or through libraries. */
const reads: Record<string, (object: PodDraft) => unknown> = {
  "expect().toEqual of Jest": (object) => expectOfJest(object).toEqual(received),
  "cloneDeep of lodash": (object) => {
    const copy = lodash.cloneDeep(object);
    copy.metadata.labels["app"] = "other";
    assert.deepEqual(object, received);
  },
  zod: (object) => {
    const labels = z.record(z.string(), z.string());
    const schema = z.looseObject({ metadata: z.looseObject({ labels }) });
    assert.deepEqual(schema.parse(object), received);
  },
  "Object.freeze": (object) => assert.equal(Object.isFrozen(Object.freeze(object)), true),
};

describe("the object of a handler", () => {
  for (const phase of ["validate", "mutate"] as const) {
    it(`can be frozen, and read by Jest, lodash and zod in ${phase}`, async () => {
      for (const [what, read] of Object.entries(reads)) {
        const outcome = await review(phase, ({ object }) => void read(object));
        expect(outcome, what).to.deep.include({ kind: "allow", errors: [], patch: [] });
      }
    });
  }
});

/** Throws unless the values equal their own JSON, including their prototypes. */
function expectOrdinary(...values: unknown[]): undefined {
  assert.deepStrictEqual(values, JSON.parse(JSON.stringify(values)));
}

describe("the data that a plugin receives", () => {
  it("is a copy if the request is reviewed in process", async () => {
    const { object, userInfo } = podRequest();
    await reviewWith("validate", [plugin("reader", { validate() {} })], { object, userInfo });
    await reviewWith("mutate", [plugin("reader", { mutate() {} })], { object, userInfo });
    expect([object, userInfo].some(Object.isFrozen)).to.equal(false);
  });

  it("consists of plain objects in a conversion", () => {
    const convert = (object: object) => expectOrdinary(object) ?? {};
    const versions = { v1: { toHub: convert, fromHub: convert } };
    const conversion = defineConversion({ resource: "example.com/things", kind: "Thing", hub: "v2", versions });
    const thing = { apiVersion: "example.com/v1", kind: "Thing", metadata: { labels: { a: "b" } } };
    expectOrdinary(convertObject(conversion, thing, "v2"));
  });

  it("is a copy in a conversion, even if the metadata is a class instance", () => {
    const versions = { v1: { toHub: () => ({}), fromHub: () => ({}) } };
    const conversion = defineConversion({ resource: "example.com/things", kind: "Thing", hub: "v2", versions });
    const metadata = new (class V1ObjectMeta {
      labels = { a: "b" };
    })();
    const converted = convertObject(conversion, { apiVersion: "example.com/v1", kind: "Thing", metadata }, "v2");
    expect([metadata.labels, converted.metadata.labels].some(Object.isFrozen)).to.equal(false);
  });

  it("consists of plain objects in the request", async () => {
    const handle: Handler = (request) => {
      const { object, userInfo, options } = request;
      const [container] = object.spec.containers;
      expectOrdinary(request, object, object.metadata.labels, container, userInfo, options);
    };
    expect((await review("validate", handle)).errors).to.deep.equal([]);
    expect((await review("mutate", handle)).errors).to.deep.equal([]);
  });

  it("consists of plain objects in the config and in cluster reads", async () => {
    const metadata = { name: "teams", namespace: "default" };
    const teams = { apiVersion: "v1", kind: "ConfigMap", metadata, data: { web: "yes" } };
    const seen: string[] = [];
    const reader = definePlugin({
      name: "reader",
      config: {
        type: "object",
        additionalProperties: false,
        properties: { allowed: { type: "object", additionalProperties: true, default: {} } },
      },
      reads: { "v1/configmaps": ({ data }) => ({ data }) },
      reconcile: {
        resource: "v1/configmaps",
        watches: { "v1/configmaps": ({ object }) => expectOrdinary(object.data) },
        async handle({ object }, { cluster, config }) {
          const [listed] = await cluster.list("v1/configmaps");
          expectOrdinary(config, config.allowed, object, object?.data, listed?.data);
          seen.push("reconciled");
        },
      },
    });
    const pipeline = await createPipeline({
      webhooks: { "a.example.com": { plugins: [reader({ allowed: { web: true } })] } },
      cluster: createFakeCluster({ objects: [teams] }),
      reconcile: false,
    });
    await pipeline.reconcile();
    await pipeline.close();
    expect(seen).to.deep.equal(["reconciled"]);
  });
});

describe("a handler that misuses its request", () => {
  for (const phase of ["validate", "mutate"] as const) {
    it(`fails with advice and its own stack trace if it changes userInfo in ${phase}`, async () => {
      const handle: Handler = ({ userInfo }) => void (userInfo as { groups: string[] }).groups.push("x");
      const [pluginError] = (await review(phase, handle)).errors;
      const { stack = "" } = (pluginError?.cause ?? {}) as Error;
      expect(stack).to.match(
        phase === "mutate"
          ? /^TypeError: Cannot .*; config, .* are read-only: change a copy, clone/
          : /^TypeError: Cannot .*; only mutate can change the object of a request/,
      );
      expect(stack).to.include("ordinary-objects.test.ts");
    });
  }
});

describe("the patch of a mutator", () => {
  it("includes changes made by lodash, and changes to an object after it was inserted", async () => {
    const { errors: pluginErrors, patch } = await review("mutate", ({ object }) => {
      lodash.merge(object, { metadata: { labels: { a: "1" } } });
      const container: Record<string, unknown> = { name: "late" };
      object.spec.containers.push(container);
      for (const item of object.spec.containers) item["tty"] ??= false;
      container["image"] = "late";
      assert.equal(object.spec.containers[1], container);
    });
    expect(pluginErrors).to.deep.equal([]);
    expect(patch).to.deep.include.members([
      { op: "add", path: "/metadata/labels/a", value: "1" },
      { op: "add", path: "/spec/containers/1", value: { name: "late", tty: false, image: "late" } },
    ]);
  });
});
