import { fileURLToPath } from "node:url";
import type { ReviewReport } from "@gatewright/simulator/manifests";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";

const PLUGIN = `import { definePlugin } from "${import.meta.resolve("@gatewright/core")}";
const on = { "v1/pods": ["CREATE"] };
export default definePlugin({
  name: "images",
  reads: { "v1/namespaces": () => true },
  mutate: {
    on,
    handle({ object }) {
      if (object.spec.containers[0].image === "short") object.spec.containers[0].image = "long";
    },
  },
  validate: {
    on,
    async handle({ object, namespace }, { deny, cluster }) {
      const { image } = object.spec.containers[0];
      if (image === "latest") deny("no tag", { field: "spec.containers[0].image" });
      if (image === "broken") throw new Error("no registry");
      if (image === "private") await cluster.get("v1/namespaces", namespace);
    },
  },
});
`;
const deployment = (image: string) => `apiVersion: apps/v1
kind: Deployment
metadata: { name: a }
spec:
  template:
    spec:
      containers:
        - name: a
          image: ${image}
`;

describe("gatewright review, for a workload and a Pod plugin that isn't enforced", () => {
  const createFolder = useConfigFolders();

  async function review(image: string, settings: object, failOn = "warning") {
    const webhooks = { "a.example.com": { plugins: [{ plugin: "./plugin.mjs", ...settings }] } };
    const cwd = await createFolder({
      "gatewright.yaml": JSON.stringify({ cluster: {}, webhooks }),
      "plugin.mjs": PLUGIN,
      "a.yaml": deployment(image),
    });
    const terminal = createTestTerminal({ cwd });
    const code = await runGatewright(["review", "a.yaml", "--fail-on", failOn], terminal);
    return { code, out: terminal.out() || terminal.err() };
  }

  for (const [result, image, message] of [
    ["a denial", "latest", /^! a.yaml:9:.*\n +would deny: spec.containers\[0\].image: no tag/],
    ["a change", "short", /^! .*would change/],
    ["an error", "broken", /^! .*failed: no registry/],
    ["a missing resource", "private", /^! .*reads v1\/namespaces.*--objects FILE/],
  ] as const) {
    it(`reports ${result}, which counts as a warning only in warn mode`, async () => {
      const warned = await review(image, { enforcement: "warn" });
      expect(warned.out).to.match(message).and.to.include("1 object: 1 warning\n");
      const audited = await review(image, { enforcement: "audit" });
      expect(audited.out).to.match(message).and.to.include("1 object: all allowed\n");
      const byDefault = await review(image, { enforcement: "warn" }, "denied");
      expect([warned.code, audited.code, byDefault.code]).to.deep.equal([1, 0, 0]);
    });
  }

  it("reports a denial only once with podTemplates", async () => {
    const { out } = await review("latest", { enforcement: "warn", podTemplates: "deny" });
    expect(out).to.include("1 object: 1 warning\n");
  });
});

/** Applies the rule that the Pod's label names. */
const RULES = `import { definePlugin } from "${import.meta.resolve("@gatewright/core")}";
const on = { "v1/pods": ["CREATE"] };
const rules = {
  always: () => ["no"],
  image: () => ["no", "spec.containers[0].image"],
  container: () => ["no", "spec.containers[0]"],
  labels: () => ["no", "metadata.labels"],
  cpu: ({ spec }) => spec.containers[0].resources.limits?.cpu !== "1" && ["no", "spec.containers[0].resources.limits.cpu"],
  limits: ({ spec }) => !spec.containers[0].resources.limits && ["no"],
  "init-limits": ({ spec }) => !spec.initContainers[0].resources.limits && ["no", "spec.initContainers[0]"],
  secrets: ({ spec }) => !spec.imagePullSecrets && ["no"],
  token: ({ spec }) => spec.containers[0].volumeMounts && ["no", "spec.containers[0].volumeMounts[0]"],
  class: ({ spec }) => spec.priorityClassName !== "high" && ["no", "spec.priorityClassName"],
  priority: ({ spec }) => !(spec.priority > 5000) && ["no", "spec.priority"],
  overhead: ({ spec }) => !spec.overhead && ["no"],
  pool: ({ spec }) => !spec.nodeSelector?.pool && ["no", "spec.nodeSelector.pool"],
  tolerations: ({ spec }) => !spec.tolerations.some(({ key }) => key === "a") && ["no", "spec.tolerations"],
  owner: ({ metadata }) => !["ReplicaSet", "Job"].includes(metadata.ownerReferences[0].kind) && ["no"],
  "job-name": ({ metadata }) => !metadata.labels["job-name"] && ["no", "metadata.labels"],
};
export const fixer = definePlugin({
  name: "fixer",
  reads: { "v1/configmaps": () => true },
  mutate: { on, handle: async (_, { cluster }) => void (await cluster.list("v1/configmaps")) },
});
export default definePlugin({
  name: "rules",
  validate: [
    {
      on,
      handle({ object }, { deny }) {
        if (object.metadata.labels.rule === "broken") throw new Error("no registry");
        const [message, field] = rules[object.metadata.labels.rule](object) || [];
        if (message) deny(message, { field });
      },
    },
    { on: { "apps/v1/statefulsets": ["CREATE"] }, handle: (_, { warn }) => warn("has state") },
  ],
});
`;

function workload(rule: string, spec: object = {}, kind = "Deployment") {
  const template = { metadata: { labels: { rule } }, spec: { containers: [{ name: "a", image: "a:1" }], ...spec } };
  const apiVersion = { Job: "batch/v1", CronJob: "batch/v1", ReplicationController: "v1" }[kind] ?? "apps/v1";
  return { apiVersion, kind, spec: kind === "CronJob" ? { jobTemplate: { spec: { template } } } : { template } };
}
const withContainer = (fields: object) => ({ containers: [{ name: "a", image: "a:1", ...fields }] });

describe("gatewright review, for a workload whose Pods an enforced plugin denies", () => {
  const createFolder = useConfigFolders();
  const plugin = "./rules.mjs";
  const enforced = { "a.example.com": { plugins: [{ plugin }] } };

  async function run(workloads: readonly object[], webhooks: object = enforced, format = "text") {
    const cwd = await createFolder({
      "gatewright.yaml": JSON.stringify({ cluster: {}, webhooks }),
      "rules.mjs": RULES,
      "fixer.mjs": 'export { fixer as default } from "./rules.mjs";',
      "a.yaml": workloads
        .map((item, index) => JSON.stringify({ ...item, metadata: { name: `w${index}` } }))
        .join("\n---\n"),
    });
    const terminal = createTestTerminal({ cwd });
    const code = await runGatewright(["review", "a.yaml", "-o", format], terminal);
    return { code, out: terminal.out() || terminal.err() };
  }

  /** Returns the exit code, and then each workload's result with what happens to its Pods. */
  async function review(workloads: readonly object[], webhooks?: object) {
    const { code, out } = await run(workloads, webhooks, "json");
    const results = (JSON.parse(out) as ReviewReport).objects.map(({ result, messages }) => {
      return [result, ...messages.flatMap(({ ofPods, message }) => (ofPods ? message.split(":")[0] : []))].join(", ");
    });
    return [code, ...results];
  }
  const DENIED = "denied, the Pods will be denied";
  const UNCERTAIN = "allowed, the Pods may be denied";

  it("fails for every kind of workload, even if the plugin has a warning for the workload itself", async () => {
    const kinds = ["Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController", "Job", "CronJob"];
    expect(await review(kinds.map((kind) => workload("always", {}, kind)))).to.deep.equal([
      1,
      ...kinds.map(() => DENIED),
    ]);
  });

  it("reports an error in every format", async () => {
    for (const [format, expected] of Object.entries({
      text: /^✕ a.yaml:1:\d+ {2}Deployment default\/w0 {2}rules\n.*\n1 object: 1 denied\n$/,
      github: /^::error .*the Pods will be denied/,
      sarif: /"level": "error"/,
      junit: /failures="1".*<failure message="the Pods will be denied/s,
    })) {
      expect((await run([workload("image")], enforced, format)).out).to.match(expected);
    }
  });

  it("only warns if the cluster can fill in what the plugin asks for", async () => {
    const workloads = [
      ...["cpu", "limits", "secrets", "token", "class", "priority", "owner"].map((rule) => workload(rule)),
      workload("init-limits", { initContainers: [{ name: "b", image: "a:1" }] }),
      workload("priority", { priorityClassName: "unknown" }),
      ...["overhead", "pool", "tolerations"].map((rule) => workload(rule, { runtimeClassName: "a" })),
      workload("tolerations", {}, "DaemonSet"),
      workload("job-name", {}, "Job"),
      workload("owner", {}, "CronJob"),
    ];
    expect(await review(workloads)).to.deep.equal([0, ...workloads.map(() => UNCERTAIN)]);
  });

  it("fails if the cluster can't fill it in", async () => {
    const workloads = [
      ...["container", "labels", "overhead", "pool", "tolerations", "job-name"].map((rule) => workload(rule)),
      workload("cpu", withContainer({ resources: { limits: { cpu: "2" } } })),
      workload("class", { priorityClassName: "low" }),
      workload("token", { automountServiceAccountToken: true }),
    ];
    expect(await review(workloads)).to.deep.equal([1, ...workloads.map(() => DENIED)]);
  });

  it("only warns for the built-in policies that a LimitRange can satisfy", async () => {
    const plugins = [
      {
        plugin: fileURLToPath(import.meta.resolve("@gatewright/policies/required-resources")),
        config: { limits: ["example.com/gpu"] },
      },
      {
        plugin: fileURLToPath(import.meta.resolve("@gatewright/policies/limit-request-ratio")),
        config: { maxLimitRequestRatio: { cpu: 2 } },
      },
    ];
    const { code, out } = await run([workload("none")], { "a.example.com": { plugins } });
    expect([code, out.split("\n").at(-2)], out).to.deep.equal([0, "1 object: 4 warnings"]);
  });

  it("only warns if the denied field has a variable, or a mutator hasn't run", async () => {
    const spec = withContainer({ image: ["a:$", "{TAG}"].join("") });
    const withoutBraces = workload("image", withContainer({ image: "$IMAGE" }));
    const [, ...results] = await review([workload("image", spec), withoutBraces, workload("labels", spec)]);
    expect(results.map((result) => String(result).split(", ").slice(0, 2).join(", "))).to.deep.equal([
      UNCERTAIN,
      UNCERTAIN,
      DENIED,
    ]);
    const fixer = { failurePolicy: "Ignore", plugins: [{ plugin: "./fixer.mjs" }] };
    expect(await review([workload("image")], { ...enforced, "b.example.com": fixer })).to.deep.equal([
      0,
      `${UNCERTAIN}, the Pods cannot be reviewed`,
    ]);
  });

  it("only warns if podTemplates is off or warn, and doesn't call the plugin unenforced", async () => {
    for (const podTemplates of ["off", "warn"]) {
      for (const webhook of [{ podTemplates, plugins: [{ plugin }] }, { plugins: [{ plugin, podTemplates }] }]) {
        const workloads = [workload("image"), workload("limits"), workload("broken")];
        const { code, out } = await run(workloads, { "a.example.com": webhook });
        expect(
          out
            .replaceAll(/a.yaml\S+|\(\S+rules.mjs\S+/g, "")
            .split(/\s+/)
            .join(" "),
        ).to.equal(
          "! Deployment default/w0 rules the Pods will be denied: spec.containers[0].image: no " +
            "! Deployment default/w1 rules the Pods may be denied: no; unless the cluster fills in defaults, as a LimitRange does " +
            "! Deployment default/w2 rules the Pods cannot be reviewed: no registry 3 objects: 3 warnings ",
        );
        expect(code).to.equal(0);
      }
    }
  });

  it("takes the settings from the webhook that denies the Pods", async () => {
    const select = (rule: string) => ({ objectSelector: { matchLabels: { rule } }, plugins: [{ plugin }] });
    const webhooks = {
      "a.example.com": select("image"),
      "b.example.com": { ...select("always"), podTemplates: "off" },
    };
    expect(await review([workload("image"), workload("always")], webhooks)).to.deep.equal([
      1,
      DENIED,
      "allowed, the Pods will be denied",
    ]);
  });
});
