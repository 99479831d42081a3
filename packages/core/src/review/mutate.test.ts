import { expect } from "chai";
import { describe, it } from "mocha";
import { applyPatch } from "../../test/json-patch.ts";
import {
  createRecordingObserver,
  type Handler,
  loadPlugins,
  plugin,
  podRequest,
  reviewWith,
} from "../../test/reviews.ts";
import { createLatch } from "../../test/servers.ts";
import type { PatchOperation } from "../json/json-patch.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import { definePlugin } from "../plugin/define-plugin.ts";
import type { PluginEntry } from "../webhook/options.ts";
import { isApplied } from "./enforcement.ts";
import type { PluginResult } from "./handler/plugin-result.ts";
import { mutate } from "./mutate.ts";

interface Mutation {
  request: AdmissionRequest;
  results: readonly PluginResult[];
  patch: readonly PatchOperation[];
}

/** Runs each handler as a plugin named after its key, and asserts that the original request is unchanged. */
async function run(
  handlers: Record<string, Handler>,
  overrides: Partial<AdmissionRequest> = {},
  policy: Omit<PluginEntry, "plugin"> = {},
): Promise<Mutation> {
  const request = podRequest(overrides);
  const before = structuredClone(request);
  const entries = Object.entries(handlers).map(([name, handle]) => ({
    ...policy,
    plugin: plugin(name, { mutate: handle }),
  }));
  // Far enough away that only a plugin's own timeout can expire.
  const deadline = performance.now() + 60_000;
  const { observer } = createRecordingObserver();
  const results = await mutate(await loadPlugins(entries), request, { deadline, observer });
  expect(request).to.deep.equal(before);
  const patch = results.flatMap((result) => (isApplied(result.plugin, "mutate") ? result.changes : []));
  return { results, patch, request };
}

const listErrors = ({ results }: Mutation) =>
  results.flatMap(({ plugin: { name }, error: pluginError }) => (pluginError ? [`${name} ${pluginError.code}`] : []));

const setLabel =
  (key: string, value = "1"): Handler =>
  ({ object }) => {
    object.metadata.labels[key] = value;
  };

describe("mutate(plugins, request, scope)", () => {
  it("runs mutators one after another, each with the changes of the previous ones", async () => {
    const seen: string[] = [];
    const step =
      (name: string): Handler =>
      async ({ object }) => {
        seen.push(`${name} sees ${object.metadata.labels["by"] ?? "nothing"}`);
        await new Promise((resolve) => setImmediate(resolve));
        object.metadata.labels["by"] = name;
      };
    // The names are out of order, to show that plugins run in the configured order.
    const mutation = await run({ c: step("c"), a: step("a"), b: step("b") });
    expect(seen).to.deep.equal(["c sees nothing", "a sees c", "b sees a"]);
    const path = "/metadata/labels/by";
    expect(mutation.patch).to.deep.equal([
      { op: "add", path, value: "c" },
      { op: "replace", path, value: "a" },
      { op: "replace", path, value: "b" },
    ]);
  });

  it("applies only the alwaysApply hooks of a plugin in warn mode, and warns about the others", async () => {
    const hooks = [
      { on: { "v1/pods": ["CREATE"] }, alwaysApply: true, handle: setLabel("owner") },
      { on: { "v1/pods": ["CREATE", "UPDATE"] }, handle: setLabel("other") },
    ];
    const plugins = [definePlugin({ name: "mixed", mutate: hooks } as never)()];
    const { patch, warnings } = await reviewWith("mutate", { enforcement: "warn", plugins });
    expect(patch).to.deep.equal([{ op: "add", path: "/metadata/labels/owner", value: "1" }]);
    expect(warnings.join()).to.include("would change").and.include("other").and.not.include("owner");
  });

  it("returns no patch without a change or without an object", async () => {
    expect((await run({ a: () => {} })).patch).to.deep.equal([]);
    // The Pod already has this label.
    expect((await run({ a: setLabel("app", "web") })).patch).to.deep.equal([]);
    const seen: unknown[] = [];
    const onDelete = await run({ a: ({ object }) => void seen.push(object) }, { object: null });
    expect(seen).to.deep.equal([null]);
    expect(listErrors(onDelete)).to.deep.equal([]);
    expect(onDelete.patch).to.deep.equal([]);
  });

  it("reports an error if a mutator returns a copy or a patch, rather than its object or a part of it", async () => {
    const patch = [{ op: "add", path: "/metadata/labels/a", value: "1" }];
    const copy: Handler = ({ object }) => ({ ...object, spec: {} });
    expect(listErrors(await run({ copy, patch: () => patch }))).to.deep.equal([
      "copy GW_PLUGIN_ERROR",
      "patch GW_PLUGIN_ERROR",
    ]);
    const same: Handler = ({ object }) => object;
    // An arrow function with an assignment implicitly returns a part of the object.
    const assigned: Handler = ({ object }) => (object.metadata.labels = { a: "1" });
    expect(listErrors(await run({ same, assigned }))).to.be.empty;
  });

  const failingMutators: Record<string, Handler> = {
    throws: ({ object }) => {
      object.metadata.labels["half"] = "done";
      object.spec.containers.length = 0;
      throw new Error("broken");
    },
    "sets a non-JSON value": ({ object }) => {
      object.metadata.labels["half"] = "done";
      object.spec["replicas"] = NaN;
    },
  };
  for (const [what, handle] of Object.entries(failingMutators)) {
    it(`drops the changes of a mutator that ${what}, reports its error, and runs the next one`, async () => {
      const seen: unknown[] = [];
      const observe: Handler = ({ object }, { deny }) => {
        seen.push(JSON.parse(JSON.stringify(object)));
        deny("denied all the same");
      };
      const mutation = await run({ first: setLabel("first"), bad: handle, observe });
      const { request, results, patch } = mutation;
      const first = { op: "add" as const, path: "/metadata/labels/first", value: "1" };
      expect(seen).to.deep.equal([applyPatch(request.object, [first])]);
      expect(patch).to.deep.equal([first]);
      expect(listErrors(mutation)).to.have.length(1);
      expect(results[2]?.denials).to.have.length(1);
    });
  }

  it("drops the changes of a mutator that exceeds its timeout, and makes its later changes throw", async () => {
    const nextStarted = createLatch();
    const lateWriteTried = createLatch();
    let lateWriteError: unknown;
    const slow: Handler = async ({ object }) => {
      const { labels } = object.metadata;
      labels["early"] = "1";
      await nextStarted.passed;
      try {
        labels["late"] = "1";
      } catch (error) {
        lateWriteError = error;
      }
      lateWriteTried.open();
    };
    const next: Handler = ({ object }) => {
      nextStarted.open();
      object.metadata.labels["next"] = "1";
    };
    const mutation = await run({ slow, next }, {}, { timeoutSeconds: 0.2 });
    await lateWriteTried.passed;
    expect(listErrors(mutation)).to.deep.equal(["slow GW_PLUGIN_TIMEOUT"]);
    expect(mutation.patch.map(({ path }) => path)).to.deep.equal(["/metadata/labels/next"]);
    expect(lateWriteError).to.be.instanceOf(TypeError);
  });

  it("adds a field again after an earlier mutator has set it to undefined", async () => {
    const unset: Handler = ({ object }) => void Object.assign(object.metadata.labels, { app: undefined });
    const { patch } = await run({ unset, set: setLabel("app") });
    expect(patch.map(({ op }) => op)).to.deep.equal(["remove", "add"]);
  });

  it("reports an error if a mutator changes other fields of the request", async () => {
    const writes: Record<string, Handler> = {
      object: (request) => void ((request as { object: unknown }).object = {}),
      resource: ({ resource }) => void Object.assign(resource as object, { resource: "nodes" }),
      old: ({ oldObject }) => void delete oldObject?.["kind"],
      user: ({ userInfo }) => void (userInfo as { groups: string[] }).groups.push("system:masters"),
    };
    const mutation = await run(writes, { oldObject: podRequest().object });
    expect(listErrors(mutation)).to.deep.equal(Object.keys(writes).map((name) => `${name} GW_PLUGIN_ERROR`));
  });

  it("reports the changes of mutators in warn or audit mode, but does not apply them", async () => {
    for (const enforcement of ["warn", "audit"] as const) {
      const seen: string[] = [];
      const observe: Handler = ({ object }) => void seen.push(...Object.keys(object.metadata.labels));
      const mutation = await run({ one: setLabel("x"), two: setLabel("y"), observe }, {}, { enforcement });
      expect(mutation.patch).to.deep.equal([]);
      expect(seen).to.deep.equal(["app"]);
      const unappliedPaths = mutation.results.map(({ plugin: { name }, changes }) => [name, changes?.[0]?.path]);
      expect(unappliedPaths).to.deep.equal([
        ["one", "/metadata/labels/x"],
        ["two", "/metadata/labels/y"],
        ["observe", undefined],
      ]);
    }
  });
});
