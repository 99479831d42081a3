import { expect } from "chai";
import { describe, it } from "mocha";
import { createRecordedCluster } from "../../test/recorded-cluster.ts";
import { createWorkloadRequest, type Handler, plugin, podRequest } from "../../test/reviews.ts";
import type { AdmissionObject, AdmissionRequest } from "../k8s/admission-review.ts";
import { workloadRules } from "../k8s/pod-template.ts";
import { definePlugin } from "../plugin/define-plugin.ts";
import { createPipeline } from "../server/pipeline.ts";
import type { WebhookOptions } from "../webhook/options.ts";

const NAME = "pods.example.com";
const deployment = createWorkloadRequest("Deployment");

/** Reviews a request in the validating phase of a webhook with `podTemplates: deny`, and returns the outcome. */
async function review(
  plugins: WebhookOptions["plugins"],
  request: AdmissionRequest = deployment,
  options: Partial<WebhookOptions> = {},
  others: Record<string, WebhookOptions> = {},
) {
  const webhook: WebhookOptions = { podTemplates: "deny", plugins, ...options };
  const pipeline = await createPipeline({ webhooks: { ...others, [NAME]: webhook } });
  const reviewer = pipeline.reviewers.get(`/validate/${NAME}`);
  if (reviewer === undefined) throw new Error("no reviewer");
  const outcome = await reviewer.review(request);
  await pipeline.close();
  return { ...outcome, messages: outcome.denials.map(({ message }) => message) };
}

const field = "spec.containers[0].image";
const denies = plugin("tags", {
  validate: (_request, { deny }) => deny("needs a tag", { field }),
});
const fails = (): never => {
  throw new Error("broken");
};

/** Returns a Deployment whose Pods have this image. */
function deploymentWithImage(image: string, labels = {}, replicas = 1): AdmissionObject {
  const template = { metadata: { labels }, spec: { containers: [{ name: "main", image }] } };
  const metadata = { name: "web" };
  return { apiVersion: "apps/v1", kind: "Deployment", metadata, spec: { replicas, template } };
}

describe("the review of Pod templates", () => {
  it("warns in warn mode if the plugin's own mutator denies or fails", async () => {
    const getOutcome = (mutate: Handler) =>
      review([plugin("tags", { mutate, validate() {} })], deployment, { enforcement: "warn" });
    expect(await getOutcome((_request, { deny }) => deny("needs a tag", { field }))).to.deep.include({
      kind: "allow",
      warnings: [`tags (not enforced) would deny: spec.template.${field}: needs a tag`],
    });
    expect(await getOutcome(fails)).to.deep.include({
      kind: "allow",
      warnings: ['tags did not check the Pod template, because the mutator "tags" failed'],
    });
  });

  it("denies or warns about a workload that is too complex to review", async () => {
    const tooComplex = "too many values";
    for (const [podTemplates, kind] of [
      ["deny", "deny"],
      ["warn", "allow"],
    ] as const) {
      const pipeline = await createPipeline({
        webhooks: { [NAME]: { podTemplates, plugins: [denies] } },
      });
      const outcome = await pipeline.reviewers.get(`/validate/${NAME}`)?.review(deployment, { tooComplex });
      await pipeline.close();
      expect(outcome?.kind).to.equal(kind);
      expect(JSON.stringify(outcome)).to.include("too complex");
    }
  });

  it("denies every kind of workload, with field paths relative to the workload", async () => {
    for (const kind of [
      "Deployment",
      "StatefulSet",
      "DaemonSet",
      "ReplicaSet",
      "ReplicationController",
      "Job",
      "CronJob",
    ] as const) {
      const path = kind === "CronJob" ? "spec.jobTemplate.spec.template" : "spec.template";
      const request = createWorkloadRequest(kind);
      const sent = structuredClone(request);
      expect((await review([denies], request)).denials).to.deep.equal([
        { plugin: "tags", message: "needs a tag", field: `${path}.${field}` },
      ]);
      expect(request).to.deep.equal(sent);
    }
  });

  it("adds the template's path to denials and warnings that start with a field", async () => {
    const validate: Handler = (_request, { deny, warn }) => {
      deny("spec.hostNetwork: must be false");
      deny("specify an image");
      warn("metadata has no owner");
      warn("image: spec is old");
    };
    const { messages, warnings } = await review([plugin("a", { validate })]);
    expect(messages).to.deep.equal(["spec.template.spec.hostNetwork: must be false", "specify an image"]);
    expect(warnings).to.deep.equal(["spec.template.metadata has no owner", "image: spec is old"]);
  });

  it("allows the workload with a warning for podTemplates: warn", async () => {
    const outcome = await review([denies], deployment, { podTemplates: "warn" });
    const path = `spec.template.${field}`;
    const message = `will deny the Pods: ${path}: needs a tag`;
    expect(outcome).to.deep.include({ kind: "allow", warnings: [`tags ${message}`] });
    expect(outcome.unenforced).to.deep.equal([
      { plugin: "tags", enforcement: "warn", kind: "denial", message, field: path },
    ]);
  });

  it("is off by default, and the setting of a plugin overrides the webhook's", async () => {
    const off = { podTemplates: "off" } as const;
    const kindOf = async (entry: object, options: Partial<WebhookOptions>) =>
      (await review([{ plugin: denies, ...entry }], deployment, options)).kind;
    expect(await kindOf({}, { podTemplates: undefined } as never)).to.equal("allow");
    expect(await kindOf(off, {})).to.equal("allow");
    expect(await kindOf({ podTemplates: "deny" }, off)).to.equal("deny");
  });

  it("runs the enforced mutators of all webhooks first, in order and with reinvocation", async () => {
    const adds = (name: string) =>
      plugin(name, {
        mutate({ object: { metadata } }) {
          metadata.labels["seen"] = `${metadata.labels["seen"] ?? ""}${name}`;
        },
      });
    const seen: unknown[] = [];
    const look = plugin("look", {
      validate: ({ object, dryRun }) => void seen.push(object.metadata.labels["seen"], dryRun),
    });
    const unenforced = { plugin: adds("x"), enforcement: "warn" } as const;
    const others = { "first.example.com": { plugins: [adds("a"), adds("b")] } };
    const outcome = await review([unenforced, adds("c"), look], deployment, {}, others);
    expect(seen.splice(0)).to.deep.equal(["abcabc", true]);
    expect(outcome.patch).to.be.empty;
    const withoutReinvocation = {
      "first.example.com": { ...others["first.example.com"], reinvocationPolicy: "Never" as const },
    };
    await review([adds("c"), look], deployment, {}, withoutReinvocation);
    expect(seen).to.deep.equal(["abc", true]);
  });

  it("adds the API server's defaults to the changes of a mutator", async () => {
    const limits = { memory: "1Gi" };
    const both = plugin("both", {
      mutate: ({ object }) => void (object.spec.containers[0] = { name: "a", resources: { limits } }),
      validate: ({ object }, { deny }) => deny(JSON.stringify(object.spec.containers[0]?.["resources"])),
    });
    expect((await review([both])).messages).to.deep.equal([JSON.stringify({ limits, requests: limits })]);
  });

  it("reviews an UPDATE only if it changes the template", async () => {
    const update = async (object: AdmissionObject, overrides = {}) => {
      const change = { operation: "UPDATE", object, oldObject: deploymentWithImage("nginx") } as const;
      return (await review([denies], createWorkloadRequest("Deployment", { ...change, ...overrides }))).kind;
    };
    expect(await update(deploymentWithImage("nginx", {}, 3))).to.equal("allow");
    expect(await update(deploymentWithImage("nginx:2"))).to.equal("deny");
    expect(await update(deploymentWithImage("nginx:2"), { subResource: "scale" })).to.equal("allow");
  });

  it("skips a ReplicaSet that a Deployment owns, but not one of another controller", async () => {
    const ownedBy = async (apiVersion: string, kind: string) => {
      const ownerReferences = [{ apiVersion, kind, name: "web", controller: true }];
      const request = createWorkloadRequest("ReplicaSet");
      const object = { ...request.object, metadata: { name: "web-1", ownerReferences } };
      return (await review([denies], { ...request, object })).kind;
    };
    expect(await ownedBy("apps/v1", "Deployment")).to.equal("allow");
    expect(await ownedBy("argoproj.io/v1alpha1", "Rollout")).to.equal("deny");
  });

  it("runs in addition to the plugin's own hooks for Pods and workloads", async () => {
    const both = definePlugin({
      name: "both",
      validate: {
        on: { "v1/pods": ["CREATE"], "apps/v1/deployments": ["CREATE"] },
        handle: ({ object }, { deny }) => deny(`no ${object.kind}`),
      },
    })();
    expect((await review([both])).messages).to.deep.equal(["no Deployment", "no Pod"]);
    expect((await review([both], podRequest())).messages).to.deep.equal(["no Pod"]);
  });

  it("reports an error of a plugin, but allows the workload for podTemplates: warn", async () => {
    const mutator = plugin("mutator", { mutate: fails });
    for (const plugins of [[plugin("a", { validate: fails })], [mutator, denies, plugin("b", { validate() {} })]]) {
      const { kind, errors } = await review(plugins);
      expect(kind).to.equal("error");
      expect(errors.map(({ code }) => code)).to.deep.equal(["GW_PLUGIN_ERROR"]);
      const warned = await review(plugins, deployment, { podTemplates: "warn" });
      expect(warned.kind).to.equal("allow");
    }
  });

  it("reports the denial of a mutator only if its plugin also has a validator", async () => {
    const mutate: Handler = (_request, { deny }) => deny("never");
    const withValidator = plugin("a", { mutate, validate: fails });
    expect((await review([withValidator, denies])).messages).to.deep.equal(["never"]);
    expect((await review([plugin("a", { mutate }), denies])).messages).to.deep.equal([]);
  });

  it("only warns about the denial of a plugin with enforcement: warn", async () => {
    const { kind, warnings } = await review([{ plugin: denies, enforcement: "warn" }]);
    const text = `would deny: spec.template.${field}: needs a tag`;
    expect({ kind, warnings }).to.deep.equal({
      kind: "allow",
      warnings: [`tags (not enforced) ${text}`],
    });
  });

  it("applies the exceptions for the Pods of a workload", async () => {
    const kindOf = async (name: string) => {
      const exceptions = [{ namespace: "default", name, reason: "old", until: "9999-12-31" }];
      return (await review([{ plugin: denies, exceptions }])).kind;
    };
    expect(await kindOf("web")).to.equal("allow");
    expect(await kindOf("other")).to.equal("deny");
  });

  it("ignores a denial with retryAfterSeconds, because controllers retry", async () => {
    const validate: Handler = (_request, { deny }) => deny("wait", { retryAfterSeconds: 1 });
    const busy = plugin("busy", { validate });
    expect((await review([busy])).kind).to.equal("allow");
    expect((await review([busy], podRequest())).kind).to.equal("deny");
  });

  it("compares the objectSelector of each webhook with the labels of the Pods", async () => {
    const objectSelector = { matchLabels: { checked: "yes" } };
    const first = { objectSelector, plugins: [plugin("first", { mutate: fails })] };
    const kindOf = async (labels: object, options: Partial<WebhookOptions>) => {
      const request = createWorkloadRequest("Deployment", { object: deploymentWithImage("nginx", labels) });
      const plugins = [plugin("allows", { validate() {} }), denies];
      return (await review(plugins, request, options, { "first.example.com": first })).kind;
    };
    expect(await kindOf({}, { objectSelector })).to.equal("allow");
    expect(await kindOf({}, {})).to.equal("deny");
    expect(await kindOf({ checked: "yes" }, {})).to.equal("error");
  });

  const inMesh = { matchLabels: { mesh: "on" } };
  const proxy = plugin("proxy", {
    mutate: ({ object }) => void object.spec.containers.push({ name: "proxy" }),
  });
  const requireContainers = (count: number) =>
    plugin("count", {
      validate({ object }, { deny }) {
        if (object.spec.containers.length !== count) deny("wrong containers");
      },
    });

  const matchConditions = [{ name: "a", expression: "has(object.spec.nodeName)" }];

  it("only warns if the Pod is changed by a mutator that may not receive the real Pods", async () => {
    for (const selection of [{ namespaceSelector: inMesh }, { matchConditions }]) {
      const mesh = { "mesh.example.com": { ...selection, plugins: [proxy] } };
      const reviewCount = (count: number, own = {}) => review([requireContainers(count)], deployment, own, mesh);
      expect(await reviewCount(2)).to.deep.include({ kind: "allow", warnings: [] });
      expect(await reviewCount(1)).to.deep.include({
        kind: "allow",
        warnings: ["count (not enforced) would deny: wrong containers"],
      });
      // With the same selection, the mutator gets all Pods that the validator gets.
      expect((await reviewCount(1, selection)).kind).to.equal("deny");
    }
  });

  it("allows the workload after an error in a mutator that may not receive the real Pods", async () => {
    const other = { "other.example.com": { matchConditions, plugins: [plugin("other", { mutate: fails })] } };
    expect((await review([requireContainers(1)], deployment, {}, other)).kind).to.equal("allow");
  });

  it("allows the workload after an error in a fail-open mutator, and says that it wasn't checked", async () => {
    const plugins = [plugin("sidecar", { mutate: fails })];
    const others = { "other.example.com": { failurePolicy: "Ignore", plugins } } as const;
    const { kind, warnings, unenforced } = await review([denies], deployment, {}, others);
    expect(kind).to.equal("allow");
    expect(warnings).to.deep.equal(['tags did not check the Pod template, because the mutator "sidecar" failed']);
    expect(unenforced[0]?.error).to.include({ plugin: "sidecar" });
  });

  it("still denies if a fail-open mutator denies before it fails", async () => {
    const mutate: Handler = (_request, { deny }) => {
      deny("never");
      fails();
    };
    const { messages } = await review([plugin("a", { mutate, validate() {} })], deployment, {
      failurePolicy: "Ignore",
    });
    expect(messages).to.deep.equal(["never"]);
  });

  it("still denies if the mutators that may not receive the real Pods change nothing", async () => {
    const called: string[] = [];
    const createWebhook = (name: string) => ({
      matchConditions,
      plugins: [plugin(name, { mutate: () => void called.push(name) })],
    });
    const others = { "a.example.com": createWebhook("a"), "b.example.com": createWebhook("b") };
    expect((await review([denies], deployment, {}, others)).kind).to.equal("deny");
    expect(called).to.deep.equal(["a", "b"]);
  });

  it("compares the namespaceSelector of a mutator with the Namespace in the cluster", async () => {
    const cluster = createRecordedCluster();
    const webhooks: Record<string, WebhookOptions> = {
      "mesh.example.com": { namespaceSelector: inMesh, plugins: [proxy] },
      [NAME]: { podTemplates: "deny", plugins: [requireContainers(1)] },
    };
    const pipeline = await createPipeline({ webhooks, cluster });
    expect(pipeline.policyRules).to.deep.include({
      apiGroups: [""],
      resources: ["namespaces"],
      verbs: ["get"],
    });
    for (const [mesh, kind] of [
      ["on", "deny"],
      ["off", "allow"],
    ] as const) {
      const metadata = { name: "default", labels: { mesh } };
      cluster.objects["default"] = { apiVersion: "v1", kind: "Namespace", metadata };
      expect(await pipeline.reviewers.get(`/validate/${NAME}`)?.review(deployment)).to.include({
        kind,
      });
    }
    await pipeline.close();
  });

  it("adds the workloads to the rules of a webhook only if it validates the creation of Pods", async () => {
    const rulesOf = async (operation: "CREATE" | "DELETE") => {
      const validate = { on: { "v1/pods": [operation] }, handle() {} };
      const plugins = [definePlugin({ name: "a", validate })(), { plugin: denies, podTemplates: "off" }] as const;
      const webhooks = { [NAME]: { podTemplates: "warn", plugins } } as const;
      const { reviewers, close } = await createPipeline({ webhooks });
      await close();
      return [...reviewers.values()][0]?.endpoint.rules ?? [];
    };
    expect((await rulesOf("CREATE")).slice(-workloadRules.length)).to.deep.equal(workloadRules);
    expect(await rulesOf("DELETE")).not.to.deep.include(workloadRules[0]);
  });
});
