import { expect } from "chai";
import { describe, it } from "mocha";
import { createWorkloadRequest, plugin, reviewWith } from "../../test/reviews.ts";
import { definePlugin } from "../plugin/define-plugin.ts";

const denying = (name: string) => plugin(name, { validate: (_request, { deny }) => deny("no") });

describe("Reviewer.review(request, options)", () => {
  it("gives handlers the time in timeoutMs", async () => {
    let deadline = 0;
    const looks = plugin("looks", { validate: (_request, context) => void (deadline = context.deadline) });
    const startedAt = Date.now();
    await reviewWith("validate", [looks], {}, { timeoutMs: 5_000 });
    expect(deadline - 5_000).to.be.within(startedAt - 100, Date.now() + 100);
  });

  it("applies an exception only to its own plugin", async () => {
    const exceptions = [{ namespace: "default", reason: "a test", until: "2999-01-01" }];
    const { denials } = await reviewWith("validate", [{ plugin: denying("excepted"), exceptions }, denying("other")]);
    expect(denials.map((denial) => denial.plugin)).to.deep.equal(["other"]);
  });

  it("runs a plugin once if several of its rules match", async () => {
    const overlapping = definePlugin({
      name: "overlapping",
      validate: { on: { "v1/pods": ["CREATE"], "*/*/*": ["CREATE"] }, handle: (_request, { deny }) => deny("no") },
    });
    const { denials } = await reviewWith("validate", [overlapping(), denying("other")]);
    expect(denials.map((denial) => denial.plugin)).to.deep.equal(["overlapping", "other"]);
  });

  it("freezes all of a request from HTTP", async () => {
    const [object, oldObject] = [{ spec: { containers: [{}] } }, { spec: { containers: [{}] } }];
    const options = { dryRun: [] };
    await reviewWith(
      "validate",
      [denying("a")],
      { object, oldObject, options },
      { http: { headers: {}, reserveCopy: () => true } },
    );
    expect([object.spec.containers[0], oldObject.spec.containers[0], options.dryRun].every(Object.isFrozen)).to.equal(
      true,
    );
  });

  it("gives a mutator the class instances of a request that isn't from HTTP", async () => {
    const creationTimestamp = new Date(0);
    let received: unknown;
    const looks = plugin("looks", { mutate: ({ object }) => void (received = object.metadata) });
    await reviewWith("mutate", [looks], { object: { metadata: { creationTimestamp } } });
    expect(received).to.deep.equal({ creationTimestamp });
  });

  it("allows a request that no plugin selects, without denials or errors", async () => {
    const outcome = await reviewWith("validate", [denying("a")], { operation: "DELETE" });
    expect(outcome).to.deep.include({ kind: "allow", denials: [], errors: [] });
  });

  it("allows a request in another API version if there is no policy for version mismatches", async () => {
    const resource = { group: "", version: "v2", resource: "pods" };
    expect(await reviewWith("validate", [denying("a")], { resource })).to.deep.include({
      kind: "allow",
      unenforced: [],
    });
  });
});

describe("Reviewer.review(request) of a mirror Pod", () => {
  const mirrorPod = {
    object: { metadata: { annotations: { "kubernetes.io/config.mirror": "abc" } } },
    userInfo: { username: "system:node:n1", groups: ["system:nodes"] },
  };

  it("skips even the mutators with alwaysApply", async () => {
    const labels = definePlugin({
      name: "labels",
      mutate: {
        on: { "v1/pods": ["CREATE"] },
        alwaysApply: true,
        handle: ({ object }) => void (object.metadata.labels = { a: "b" }),
      },
    });
    expect((await reviewWith("mutate", [labels()], mirrorPod)).patch).to.deep.equal([]);
  });

  it("keeps the warnings of a plugin in warn mode", async () => {
    const { warnings } = await reviewWith("validate", [{ plugin: denying("a"), enforcement: "warn" }], mirrorPod);
    expect(warnings).to.deep.equal(["a (not enforced) would deny: no"]);
  });
});

describe("Reviewer.review(request, { tooComplex })", () => {
  const tooComplex = "it has more than 1000 levels";
  const message = "the object is too complex to review: it has more than 1000 levels";
  const allowing = (name: string) => plugin(name, { mutate() {}, validate() {} });
  const deployment = createWorkloadRequest("Deployment");

  it("denies the request in the name of the first enforced plugin", async () => {
    const plugins = [{ plugin: allowing("a"), enforcement: "warn" } as const, allowing("b"), allowing("c")];
    const { denials } = await reviewWith("validate", plugins, {}, { tooComplex });
    expect(denials).to.deep.equal([{ plugin: "b", message }]);
  });

  it("allows a request that is neither selected nor a workload, even with podTemplates", async () => {
    const resource = { group: "", version: "v1", resource: "configmaps" };
    const webhook = { podTemplates: "deny", plugins: [allowing("a")] } as const;
    const outcome = await reviewWith("validate", webhook, { resource }, { tooComplex });
    expect(outcome).to.deep.include({ kind: "allow", warnings: [], unenforced: [] });
  });

  it("doesn't deny a workload for a plugin that ignores Pod templates", async () => {
    const plugins = [allowing("a"), { plugin: allowing("b"), podTemplates: "warn" } as const];
    const outcome = await reviewWith("validate", plugins, deployment, { tooComplex });
    expect(outcome).to.deep.include({ kind: "allow", warnings: [`b will deny the Pods: ${message}`] });
  });

  it("doesn't deny a workload for its Pod template in the mutating phase", async () => {
    const workloads = definePlugin({ name: "workloads", mutate: { on: { "apps/v1/*": ["CREATE"] }, handle() {} } });
    const plugins = [
      { plugin: allowing("pods"), podTemplates: "deny" },
      { plugin: workloads(), enforcement: "warn" },
    ] as const;
    expect((await reviewWith("mutate", plugins, deployment, { tooComplex })).kind).to.equal("allow");
  });
});
