import { globSync } from "node:fs";
import { readFile } from "node:fs/promises";
import namespaceQuota from "@gatewright/plugin-namespace-quota";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { admit, createFakeCluster, creates, reconcile } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { parse } from "yaml";

/** Returns the YAML blocks in a plugin's README. */
async function readExamples(plugin: string) {
  const readme = await readFile(`packages/plugin-${plugin}/README.md`, "utf8");
  return [...readme.matchAll(/```yaml\n(.*?)```/gs)].map(([, yaml = ""]) => parse(yaml));
}

describe("the READMEs of the reference plugins", () => {
  it("have the same sections in the same order", async () => {
    const files = globSync("packages/plugin-*/README.md");
    expect(files).to.have.length(4);
    for (const file of files) {
      const headings = (await readFile(file, "utf8")).match(/(?<=^## ).*/gm);
      expect(headings, file).to.deep.equal([
        "Configuration",
        "Check that it works",
        "Options",
        "Special cases",
        "Limitations",
      ]);
    }
  });
});

describe("the examples in the READMEs of the reference plugins", () => {
  it("namespace-quota: no label gives a new namespace more than the catch-all quota", async () => {
    const config = (await readExamples("namespace-quota")).find((example) => "rules" in example);
    const plans = ["large", "huge", "trial", "demo"];
    const cluster = createFakeCluster({
      objects: plans.map((plan) => ({
        apiVersion: "v1",
        kind: "Namespace",
        metadata: { name: plan, creationTimestamp: "2026-01-01T00:00:00Z", labels: { plan } },
      })),
    });
    await reconcile(namespaceQuota(config), { cluster });
    const quotas = await Promise.all(
      plans.map((namespace) => cluster.get("v1/resourcequotas", "gatewright-quota", { namespace })),
    );
    await cluster.close();
    expect(quotas.map((quota) => quota?.["spec"])).to.deep.equal(
      ["100", "100", "2", "2"].map((pods) => ({ hard: { pods } })),
    );
  });

  it("run-as-nonroot: the user who applies a Deployment gets a warning about its Pods", async () => {
    const [{ webhooks }] = await readExamples("run-as-nonroot");
    const { plugins, ...options } = webhooks["pods.example.com"];
    const labels = { app: "db" };
    const spec = {
      containers: [{ name: "db", image: "postgres", securityContext: { runAsNonRoot: true, runAsUser: 0 } }],
    };
    const deployment = {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { name: "db" },
      spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
    };
    const webhook = { ...options, plugins: [runAsNonRoot(plugins[0].config)] };
    const { allowed, warnings } = await admit({ "pods.example.com": webhook }, creates(deployment));
    expect(allowed).to.equal(true);
    expect(warnings.join()).to.include("spec.template.spec.containers[0].securityContext.runAsUser");
  });
});
