import { symlink } from "node:fs/promises";
import { join } from "node:path";
import type { KubernetesObject } from "@gatewright/core";
import type { ReviewReport } from "@gatewright/simulator/manifests";
import { withReachability } from "@gatewright/test-helpers";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import {
  getStoredPath,
  listApplyManagers,
  readStoredObjects,
  readStoredText,
  useStoredCluster,
} from "@gatewright/test-helpers/stored";
import { expect } from "chai";
import { describe, it } from "mocha";
import { useConfigurationFolder } from "../test/configuration-folder.ts";
import { createTestTerminal } from "../test/test-terminal.ts";
import { FIELD_MANAGER, hasMark, listMarkedWebhooks } from "./lifecycle/deploy/mark.ts";
import { runGatewright } from "./run-gatewright.ts";
import { checkDifferences } from "./status/check-differences.ts";
import { checkRegistration } from "./status/check-registration.ts";

const CONFIG = `
cluster: {}
webhooks:
  pods.example.com:
    namespaceSelector: { matchLabels: { owner: jane } }
    plugins: [plugin: ./plugin.mjs]
`;

/** Reads the same resources as the plugin for which the snapshot was taken, and warns with the objects' names. */
const PLUGIN = `import { definePlugin } from "${import.meta.resolve("@gatewright/core")}";
const keep = ({ metadata }) => metadata.name;
const reads = {
  "v1/secrets": keep,
  "v1/persistentvolumeclaims": keep,
  "example.com/v1/staff": keep,
  "example.com/v1/gadgets": { keep, optional: true },
};
async function handle(request, { cluster, warn }) {
  for (const resource of Object.keys(reads)) warn(\`\${resource}: [\${await cluster.list(resource)}]\`);
}
export default definePlugin({ name: "reader", reads, validate: { on: { "v1/pods": ["CREATE"] }, handle } });
`;

const POD =
  "{ apiVersion: v1, kind: Pod, metadata: { name: a, namespace: shop }, spec: { containers: [{ name: a, image: a }] } }";

describe("a snapshot in format 1", () => {
  const folder = useConfigurationFolder();

  it("gives gatewright review its labels, objects, empty lists and missing resources", async () => {
    await folder.write("gatewright.yaml", CONFIG);
    await folder.write("plugin.mjs", PLUGIN);
    const terminal = createTestTerminal({ cwd: folder.path(), stdin: POD });
    const args = ["review", "-", "--objects", getStoredPath("format-1/snapshot.yaml"), "-o", "json"];
    expect(await runGatewright(args, terminal), terminal.err() + terminal.out()).to.equal(0);
    const { objects } = JSON.parse(terminal.out()) as ReviewReport;
    expect(objects[0]?.messages.map(({ message }) => message)).to.deep.equal([
      "v1/secrets: [login]",
      "v1/persistentvolumeclaims: []",
      "example.com/v1/staff: [alice]",
      "example.com/v1/gadgets: []",
    ]);
  });
});

describe("a snapshot in format 2", () => {
  const folder = useConfigurationFolder();

  it("is complete only for the objects that it has selected", async () => {
    const review = async (...names: string[]) => {
      const read = `{ keep, namespaces: ["shop"], names: ${JSON.stringify(names)} }`;
      const plugin = PLUGIN.replace(/const reads = \{.*?\n\};/s, `const reads = { "v1/configmaps": ${read} };`);
      await folder.write(
        `${names.length}.mjs`,
        plugin.replace("list(resource)", 'list(resource, { namespace: "shop" })'),
      );
      await folder.write(
        "gatewright.yaml",
        `{ cluster: {}, webhooks: { a.example.com: { plugins: [plugin: ./${names.length}.mjs] } } }`,
      );
      const terminal = createTestTerminal({ cwd: folder.path(), stdin: POD });
      await runGatewright(["review", "-", "--objects", getStoredPath("format-2/snapshot.yaml")], terminal);
      return terminal.out() + terminal.err();
    };
    expect(await review("settings"))
      .to.include("v1/configmaps: [settings]")
      .and.to.include("1 object: 1 warning");
    expect(await review("settings", "more"))
      .to.include("take a new one")
      .and.to.include("1 object: 1 unknown");
  });

  const selection = { namespaces: ["shop"], names: ["settings"], labelSelector: "shared=true" };
  for (const [title, changes, summary] of [
    ["is complete for the same namespace, name and labelSelector", {}, "1 warning"],
    ["is incomplete for another namespace", { namespaces: ["shop", "blog"] }, "1 unknown"],
    ["is incomplete for another name", { names: ["settings", "private"] }, "1 unknown"],
    ["is incomplete for another labelSelector", { labelSelector: "shared" }, "1 unknown"],
  ] as const) {
    it(title, async () => {
      const read = `{ keep, ...${JSON.stringify({ ...selection, ...changes })} }`;
      const plugin = PLUGIN.replace(/const reads = \{.*?\n\};/s, `const reads = { "v1/configmaps": ${read} };`);
      const file = `${Object.keys(changes)[0] ?? "same"}.mjs`;
      await folder.write(file, plugin.replace("list(resource)", 'list(resource, { namespace: "shop" })'));
      await folder.write(
        "gatewright.yaml",
        `{ cluster: {}, webhooks: { a.example.com: { plugins: [plugin: ./${file}] } } }`,
      );
      const terminal = createTestTerminal({ cwd: folder.path(), stdin: POD });
      await runGatewright(["review", "-", "--objects", getStoredPath("format-2/snapshot-selector.yaml")], terminal);
      expect(terminal.out(), terminal.err()).to.include(`1 object: ${summary}\n`);
    });
  }
});

describe("a pending first installation in format 1", () => {
  const openCluster = useStoredCluster();

  it("isn't reported as registered", async () => {
    const cluster = openCluster(readStoredObjects("format-1/webhook-configurations-pending.json"));
    const deployment = readStoredObjects("format-1/installation.json").find(({ kind }) => kind === "Deployment");
    const registration = await checkRegistration(
      withReachability(cluster, true),
      deployment as KubernetesObject,
      "gatewright-system/gatewright",
    );
    expect(registration).to.deep.equal({ state: "pending" });
  });
});

describe("the record of a registration in format 2", () => {
  const openCluster = useStoredCluster();
  const createFolder = useConfigFolders();
  const image: Record<string, string> = JSON.parse(readStoredText("format-2/record-sources.json"));

  async function compare(files: Record<string, string>): Promise<string> {
    const cwd = await createFolder({ ...files, "package.json": '{ "type": "module" }' });
    await symlink(join(import.meta.dirname, "../node_modules"), join(cwd, "node_modules"));
    const cluster = openCluster(readStoredObjects("format-2/webhook-configurations-record.json"));
    const installation = { name: "gatewright", namespace: "gatewright-system", config: "gatewright.config.ts" };
    const rows = await checkDifferences({ cwd }, cluster, installation);
    return rows.map(({ status, details }) => `${status}: ${details}`).join("\n");
  }

  it("matches the sources that it was written for", async () => {
    expect(await compare(image)).to.match(/^ok: .*compared 2 source files/);
  });

  it("reveals a changed plugin", async () => {
    const changed = { ...image, "plugins/deny.ts": `${image["plugins/deny.ts"]?.replace("= 7", "= 8")}` };
    expect(await compare(changed)).to.match(/^error: the Pods run another version of plugins\/deny\.ts/);
  });
});

describe("the mark of gatewright deploy in format 3", () => {
  it("needs no --take-over, unlike an installation by kubectl, and has today's field manager", () => {
    const [deployed] = readStoredObjects("format-3/deployed.json");
    const applied = readStoredObjects("format-1/installation.json").find(({ kind }) => kind === "Deployment");
    expect([hasMark(deployed), hasMark(applied)]).to.deep.equal([true, false]);
    expect(listApplyManagers(deployed)).to.deep.equal([FIELD_MANAGER]);
  });

  it("names the server's webhooks", () => {
    const [deployed] = readStoredObjects("format-3/deployed-webhooks.json");
    expect([hasMark(deployed), listMarkedWebhooks(deployed)]).to.deep.equal([true, ["pods.example.com"]]);
  });
});
