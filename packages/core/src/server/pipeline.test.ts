import { expect } from "chai";
import { describe, it } from "mocha";
import { createRecordingObserver, plugin, podRequest, reviewWith } from "../../test/reviews.ts";
import { stopClock } from "../../test/stopped-clock.ts";
import { GatewrightError } from "../diagnostics/errors.ts";
import { definePlugin } from "../plugin/define-plugin.ts";
import type { WebhookOptions } from "../webhook/options.ts";
import { createPipeline, startPipeline } from "./pipeline.ts";

const NAME = "pods.example.com";

describe("createPipeline(options): Promise<Pipeline>", () => {
  it("creates an endpoint for each phase of a webhook, with the rules of its plugins", async () => {
    const rule = (resource: string) => ({
      apiGroups: [""],
      apiVersions: ["v1"],
      resources: [resource],
      operations: ["CREATE"],
    });
    const hook = (resource: string, sideEffects = "None") => ({
      on: { [`v1/${resource}`]: ["CREATE"] },
      sideEffects,
      handle() {},
    });
    const createPlugin = (definition: object) => definePlugin(definition as never)();
    const { reviewers } = await createPipeline({
      webhooks: {
        "a.example.com": {
          failurePolicy: "Ignore",
          timeoutSeconds: 5,
          plugins: [
            createPlugin({ name: "both", mutate: hook("pods", "NoneOnDryRun"), validate: hook("pods") }),
            createPlugin({ name: "ports", validate: hook("services") }),
          ],
        },
        "b.example.com": { plugins: [createPlugin({ name: "ports", validate: hook("nodes") })] },
      },
    });
    expect([...reviewers.keys()]).to.deep.equal([
      "/mutate/a.example.com",
      "/validate/a.example.com",
      "/validate/b.example.com",
    ]);
    const webhookA = { name: "a.example.com", failurePolicy: "Ignore", timeoutSeconds: 5 };
    expect(reviewers.get("/mutate/a.example.com")?.endpoint).to.deep.equal({
      ...webhookA,
      phase: "mutate",
      path: "/mutate/a.example.com",
      rules: [rule("pods")],
      sideEffects: "NoneOnDryRun",
      plugins: ["both"],
    });
    expect(reviewers.get("/validate/a.example.com")?.endpoint).to.deep.equal({
      ...webhookA,
      phase: "validate",
      path: "/validate/a.example.com",
      rules: [rule("pods"), rule("services")],
      sideEffects: "None",
      plugins: ["both", "ports"],
    });
  });

  it("sets failurePolicy: Ignore for phases without enforced plugins by default", async () => {
    const unenforced = {
      plugin: plugin("a", { mutate() {}, validate() {} }),
      enforcement: "warn",
    } as const;
    const policies = async (options: WebhookOptions) => {
      const { reviewers } = await createPipeline({ webhooks: { [NAME]: options } });
      return [...reviewers.values()].map(({ endpoint }) => [
        endpoint.phase,
        endpoint.failurePolicy,
        endpoint.notEnforced,
      ]);
    };
    const enforced = plugin("b", { validate() {} });
    expect(await policies({ plugins: [unenforced, enforced] })).to.deep.equal([
      ["mutate", "Ignore", ["a"]],
      ["validate", "Fail", ["a"]],
    ]);
    expect(await policies({ plugins: [unenforced], failurePolicy: "Fail" })).to.deep.equal([
      ["mutate", "Fail", ["a"]],
      ["validate", "Fail", ["a"]],
    ]);
  });

  it("calls the handlers whose `on` matches the request once and in order, even after one has failed", async () => {
    const listed = definePlugin({
      name: "listed",
      validate: [
        { on: { "v1/pods": ["*"], "v1/pods/*": ["*"] }, handle: (_, { deny }) => deny("first") },
        { on: { "v1/pods": ["UPDATE"] }, handle: (_, { deny }) => deny("for updates") },
        { on: { "*/*/*": ["*"] }, handle: () => false as never },
        { on: { "*/*/*": ["*"] }, handle: (_, { deny }) => deny("second") },
      ],
    });
    const { denials, errors } = await reviewWith("validate", [listed()]);
    expect(denials.map(({ message }) => message)).to.deep.equal(["first", "second"]);
    expect(errors).to.have.length(1);
  });

  it("neither changes nor denies the mirror Pod of a static Pod, because that Pod is already running", async () => {
    const both = plugin("both", {
      mutate: ({ object }) => void (object.metadata.labels["a"] = "b"),
      // The audit must see the Pod as it runs, without the mutator's label.
      validate: ({ object }, { deny }) => deny(object.metadata.labels["a"] === undefined ? "no" : "mutated"),
    });
    const annotations = { "kubernetes.io/config.mirror": "abc" };
    const object = { metadata: { labels: {}, annotations }, spec: {} };
    const kubelet = { username: "system:node:n1", groups: ["system:nodes"] };
    const facts = { object, userInfo: kubelet };
    expect((await reviewWith("mutate", [both], facts)).patch).to.deep.equal([]);
    const { kind, unenforced } = await reviewWith("validate", [both], facts);
    expect({ kind, found: unenforced.map(({ message }) => message) }).to.deep.equal({
      kind: "allow",
      found: ["would deny: no"],
    });
    // Users cannot bypass a plugin with the annotation.
    for (const userInfo of [
      { username: "alice", groups: ["system:authenticated"] },
      { username: "system:node:n1", groups: [] },
    ]) {
      expect((await reviewWith("validate", [both], { object, userInfo })).kind).to.equal("deny");
      expect((await reviewWith("mutate", [both], { object, userInfo })).patch).to.have.length(1);
    }
  });

  it("skips only the hooks that list the user in exemptUsernames", async () => {
    const on = { "v1/pods": ["CREATE"] } as const;
    const hooks = definePlugin({
      name: "hooks",
      validate: [
        { on, exemptUsernames: ["robot"], handle: (_request, { warn }) => warn("first") },
        { on, handle: (_request, { warn }) => warn("second") },
      ],
    });
    const getWarnings = async (username: string) =>
      (await reviewWith("validate", [hooks()], { userInfo: { username } })).warnings;
    expect(await getWarnings("jane")).to.deep.equal(["first", "second"]);
    expect(await getWarnings("robot")).to.deep.equal(["second"]);
  });

  it("runs a hook with objectLabel only if the new or the old object has the label", async () => {
    const on = { "v1/pods": ["*"] } as const;
    const hooks = definePlugin({
      name: "hooks",
      validate: [
        // Every JavaScript object inherits this key.
        { on, objectLabel: "constructor", handle: (_request, { warn }) => warn("labeled") },
        { on, handle: (_request, { warn }) => warn("all") },
      ],
    });
    const labeled = { metadata: { labels: { constructor: "" } } };
    const other = { metadata: { labels: { app: "web" } } };
    const cases = [
      ["CREATE", labeled, null, ["labeled", "all"]],
      ["UPDATE", labeled, other, ["labeled", "all"]],
      ["UPDATE", other, labeled, ["labeled", "all"]],
      ["DELETE", null, labeled, ["labeled", "all"]],
      ["UPDATE", other, { metadata: {} }, ["all"]],
      ["CREATE", { metadata: { labels: null } }, null, ["all"]],
    ] as const;
    for (const [operation, object, oldObject, expected] of cases) {
      const { warnings } = await reviewWith("validate", [hooks()], { operation, object, oldObject } as never);
      expect(warnings, JSON.stringify([object, oldObject])).to.deep.equal(expected);
    }
  });

  it("runs a mutator whose objectLabel an earlier plugin or hook adds", async () => {
    const on = { "v1/pods": ["CREATE"] } as const;
    const first = definePlugin({
      name: "first",
      mutate: { on, handle: ({ object }) => void (object.metadata.labels = { a: "" }) },
    });
    const second = definePlugin({
      name: "second",
      mutate: [
        { on, objectLabel: "a", handle: ({ object }) => void (object.metadata.labels = { b: "" }) },
        { on, objectLabel: "b", handle: (_request, { warn }) => warn("reached") },
      ],
    });
    expect((await reviewWith("mutate", [first(), second()])).warnings).to.deep.equal(["reached"]);
    expect((await reviewWith("mutate", [second()])).warnings).to.be.empty;
  });

  it("applies the changes of a hook with alwaysApply in warn mode, but not under an exception", async () => {
    const isPatched = async ({ alwaysApply }: { alwaysApply: boolean }, entry: object) => {
      const ownerPlugin = definePlugin({
        name: "owner",
        mutate: {
          on: { "v1/pods": ["CREATE"] },
          alwaysApply,
          handle: ({ object }) => void (object.metadata.labels = { owner: "alice" }),
        },
      })();
      return (await reviewWith("mutate", [{ plugin: ownerPlugin, ...entry }])).patch.length > 0;
    };
    expect(await isPatched({ alwaysApply: true }, { enforcement: "warn" })).to.equal(true);
    expect(await isPatched({ alwaysApply: false }, { enforcement: "warn" })).to.equal(false);
    const exceptions = [{ namespace: "*", reason: "test", until: "2999-12-31" }];
    expect(await isPatched({ alwaysApply: true }, { exceptions })).to.equal(false);
  });

  it("still runs later mutators after one has timed out", async () => {
    const clock = stopClock();
    const usesAllTime = plugin("hangs", {
      mutate: (_request, { signal }) => new Promise(() => signal.addEventListener("abort", () => clock.advance(20))),
    });
    const denies = plugin("denies", {
      async mutate(_request, { deny }) {
        await new Promise((resolve) => setImmediate(resolve));
        deny("certain");
      },
    });
    const { kind, errors } = await reviewWith("mutate", [usesAllTime, denies], {}, { timeoutMs: 20 });
    expect(kind).to.equal("deny");
    expect(errors.map(({ plugin: name }) => name)).to.deep.equal(["hangs"]);
  });

  it("runs enforced mutators before it waits for one without enforcement", async () => {
    const hangs = plugin("hangs", { mutate: () => new Promise<void>(() => {}) });
    const labels = plugin("labels", {
      mutate: ({ object }) => void (object.metadata.labels["set"] = "1"),
    });
    const plugins = [{ plugin: hangs, enforcement: "audit" } as const, labels];
    const outcome = await reviewWith("mutate", plugins, {}, { timeoutMs: 300 });
    expect(outcome).to.deep.include({ kind: "allow", errors: [] });
    expect(outcome.patch).to.have.length(1);
    expect(outcome.unenforced.map(({ plugin: name, kind }) => `${name} ${kind}`)).to.deep.equal(["hangs error"]);
  });

  it("calls its observer for each handler, and for calls after the end of the review", async () => {
    const { observer, steps, late } = createRecordingObserver();
    let deny = (_message: string): void => {};
    const plugins = [
      plugin("a", { validate: (_r, context) => void ({ deny } = context) }),
      plugin("b", { validate() {} }),
    ];
    const { reviewers } = await startPipeline({ webhooks: { [NAME]: { plugins } } }, { observer });
    await reviewers.get(`/validate/${NAME}`)?.review(podRequest());
    expect(steps).to.deep.equal(["a", "b"]);
    expect(() => deny("late")).to.throw(GatewrightError, /called deny\(\) after its review had finished/);
    expect(late).to.deep.equal(["a deny"]);
  });

  describe("the review of an object that is too complex", () => {
    const tooComplex = "it has more than 1000 levels";
    const message = `the object is too complex to review: ${tooComplex}`;
    const firstPlugin = plugin("one", { mutate() {}, validate: () => expect.fail("was called") });
    const secondPlugin = plugin("two", { validate: () => expect.fail("was called") });
    const request = { object: null };

    it("is denied once if a plugin is enforced", async () => {
      for (const phase of ["mutate", "validate"] as const) {
        const { denials } = await reviewWith(phase, [firstPlugin, secondPlugin], request, { tooComplex });
        expect(denials).to.deep.equal([{ plugin: "one", message }]);
      }
      const plugins = [{ plugin: firstPlugin, enforcement: "warn" } as const, secondPlugin];
      const { denials } = await reviewWith("validate", plugins, request, { tooComplex });
      expect(denials).to.deep.equal([{ plugin: "two", message }]);
    });

    it("is allowed if no enforced plugin reviews such objects", async () => {
      const plugins = [{ plugin: firstPlugin, enforcement: "audit" } as const];
      const audited = await reviewWith("validate", plugins, request, { tooComplex });
      expect(audited).to.deep.include({ kind: "allow", warnings: [] });
      expect([...audited.auditAnnotations]).to.deep.equal(
        ["one", "one.validate"].map((key) => [key, `would deny: ${message}`]),
      );
      const other = { ...request, resource: { group: "", version: "v1", resource: "services" } };
      expect(await reviewWith("validate", plugins, other, { tooComplex })).to.deep.include({
        kind: "allow",
        unenforced: [],
      });
    });
  });
});
