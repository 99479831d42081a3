import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { PolicyRule } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { parse, parseAllDocuments, stringify } from "yaml";
import { configFolders, pluginModule } from "@gatewright/test-helpers/config-folder";
import { createTestTerminal } from "../../../test/test-terminal.ts";
import { loadConfigFile } from "@gatewright/server";
import { runGatewright } from "../../run-gatewright.ts";

const policy = (name: string, settings: object = {}) => ({
  plugin: `@gatewright/policies/${name}`,
  ...settings,
});
const moved = (name: string, settings: object = {}) => policy(name, { runs: "api-server", ...settings });
const SERVER = {
  cluster: {},
  tls: { secret: {} },
  registration: {},
  deployment: { image: "registry.example.com/gatewright:1" },
};
const POD = "{ apiVersion: v1, kind: Pod, metadata: { name: a }, spec: { containers: [{ name: a, image: nginx }] } }";

describe("runs: api-server", () => {
  const createFolder = configFolders();
  async function run(command: string, plugins: object[], others: object = {}) {
    const file = stringify({ webhooks: { "a.example.com": { plugins } }, ...others });
    const cwd = await createFolder({
      "gatewright.yaml": file,
      "own.js": pluginModule("own"),
      "pod.yaml": POD,
    });
    const terminal = createTestTerminal({ cwd });
    const code = await runGatewright(command.split(" "), terminal);
    return { code, cwd, out: terminal.out(), err: terminal.err() };
  }
  const listKinds = (text: string) => parseAllDocuments(text).map((document) => document.get("kind"));

  it("writes no server if the API server runs all plugins", async () => {
    const { out, err } = await run("manifests", [moved("no-latest-tag"), moved("zone-spread")]);
    expect(listKinds(out)).to.deep.equal([
      "ValidatingAdmissionPolicy",
      "ValidatingAdmissionPolicyBinding",
      "MutatingAdmissionPolicy",
      "MutatingAdmissionPolicyBinding",
    ]);
    expect(err).to.match(/^[^\n]*plugins\/1: warning: needs Kubernetes 1.36[^\n]*\n$/);
    for (const command of ["serve", "register --dry-run"]) {
      const { code, err } = await run(command, [moved("no-latest-tag")]);
      expect([code, err.includes("there is no server")], err).to.deep.equal([2, true]);
    }
  });

  it("leaves the plugin out of the server, its webhooks and its RBAC rules", async () => {
    const plugins = [moved("namespace-labels", { config: { labels: ["a"] } }), policy("no-node-ports")];
    const { cwd } = await run("manifests -o kustomize --output-dir base", plugins, SERVER);
    const read = (file: string) => readFile(join(cwd, "base", file), "utf8");
    expect(parse(await read("kustomization.yaml")).resources).to.include.members([
      "deployment.yaml",
      "mutatingadmissionpolicy.yaml",
    ]);
    expect(await read("clusterrole.yaml")).not.to.contain("namespaces");
    const { webhooks } = await loadConfigFile(join(cwd, "gatewright.yaml"), {
      importPlugin: (name) => import(name),
    });
    expect(webhooks["a.example.com"]?.plugins).to.have.length(1);
    const { out } = await run("register --dry-run -o json", plugins, SERVER);
    expect(out).to.contain("services").and.not.contain("MutatingWebhookConfiguration");
  });

  it("lets the reports list the plugin's objects, and read what the plugin reads", async () => {
    const plugins = [moved("namespace-labels", { config: { labels: ["a"] } }), policy("no-node-ports")];
    const { out } = await run("manifests", plugins, { ...SERVER, reports: {} });
    const { rules } = parseAllDocuments(out)
      .map((document) => document.toJS())
      .find(({ kind, metadata }) => kind === "ClusterRole" && metadata.name === "gatewright-reports");
    expect(rules).to.deep.include.members([
      { apiGroups: [""], resources: ["pods"], verbs: ["list"] },
      { apiGroups: [""], resources: ["namespaces"], verbs: ["get", "list", "watch"] },
    ]);
  });

  it("rejects reports if the API server runs all plugins", async () => {
    const { code, err } = await run("manifests", [moved("no-latest-tag")], {
      ...SERVER,
      reports: {},
    });
    expect([code, err.includes("/reports: needs a server")], err).to.deep.equal([2, true]);
  });

  it("still reviews files with the plugin", async () => {
    const { code, out } = await run("review pod.yaml", [moved("no-latest-tag")]);
    expect([code, out.includes("nginx has no version")]).to.deep.equal([1, true]);
  });

  it("rejects exceptions until they have ended, because the API server cannot end them", async () => {
    const until = (day: string) => ({
      exceptions: Array.from({ length: 150 }, (_, index) => ({
        namespace: "legacy",
        name: `web-${index}`,
        reason: "a",
        until: day,
      })),
    });
    for (const name of ["no-external-ips", "zone-spread"]) {
      const { code, err } = await run("manifests", [moved(name, until("2999-01-01"))]);
      expect([code, err.includes("CEL has no clock")], err).to.deep.equal([2, true]);
    }
    const ended = await run("manifests", [moved("no-external-ips", until("2020-01-01"))]);
    expect([ended.code, ended.out.includes("legacy")]).to.deep.equal([0, false]);
  });

  it("rejects match conditions with failurePolicy: Ignore", async () => {
    const matchConditions = [{ name: "a", expression: "object.metadata.labels.a == 'b'" }];
    const webhook = { failurePolicy: "Ignore", matchConditions, plugins: [moved("no-latest-tag")] };
    const { err } = await run("manifests", [], { webhooks: { "a.example.com": webhook } });
    expect(err).to.contain("remove failurePolicy, or remove runs");
  });

  it("exempts the names of the server only if there is one", async () => {
    const resources = ["v1/pods", "rbac.authorization.k8s.io/v1/clusterroles"];
    const labels = moved("required-labels", { config: { labels: { a: ["*"] }, resources } });
    const getSpec = async (...args: [object[], object?]) =>
      String(parseAllDocuments((await run("manifests", ...args)).out)[0]?.get("spec"));
    expect(await getSpec([labels])).not.to.match(/gatewright-system|gatewright-not-itself/);
    expect(await getSpec([labels, policy("no-node-ports")], SERVER))
      .to.contain("gatewright-system")
      .and.contain("gatewright-not-itself");
  });

  it("reviews files for the namespace gatewright-system only if there is no server", async () => {
    const command = "review pod.yaml -n gatewright-system";
    expect((await run(command, [moved("no-latest-tag")])).code).to.equal(1);
    expect((await run(command, [moved("no-latest-tag"), policy("no-node-ports")])).code).to.equal(0);
  });

  it("gives the reports no permissions for objects that they do not review", async () => {
    const getListed = async (...plugins: object[]) => {
      const { out } = await run("manifests", plugins, { ...SERVER, reports: {} });
      const role = parseAllDocuments(out)
        .map((document) => document.toJS())
        .find(({ kind, metadata }) => kind === "ClusterRole" && metadata.name === "gatewright-reports");
      return (role.rules as PolicyRule[])
        .filter(({ verbs }) => verbs.join() === "list")
        .flatMap(({ resources }) => resources);
    };
    const tenancy = { plugin: "@gatewright/plugin-namespace-tenancy" };
    expect(await getListed(tenancy, policy("no-node-ports"))).to.deep.equal(["services"]);
    expect(await getListed(policy("no-default-namespace")))
      .to.include("configmaps")
      .and.not.include("clusterroles");
  });

  it("says why the API server cannot run a plugin", async () => {
    const defaults = { config: { namespaces: { "*": { limits: { memory: "1Gi" } } } } };
    const templates = { podTemplates: "deny" };
    for (const [plugins, reason] of [
      [[{ plugin: "./own.js", runs: "api-server" }], "only @gatewright/policies have"],
      [[moved("pod-security")], "gatewright policies pod-security shows the reason"],
      [
        [moved("required-labels", { config: { labels: { a: ["*"] }, resources: ["v1/nodes"] } })],
        "set disableDefaultExclusions: [nodes]",
      ],
      [[moved("zone-spread", { enforcement: "warn" })], "cannot warn"],
      [[policy("default-resources", defaults), moved("required-resources", templates)], "changes of default-resources"],
      [[moved("default-resources", defaults), policy("required-resources", templates)], "changes of default-resources"],
    ] as const) {
      expect((await run("manifests", [...plugins], SERVER)).err).to.contain(reason);
    }
    const unrelated = [moved("default-resources", defaults), moved("no-latest-tag", templates)];
    expect((await run("manifests", unrelated)).code).to.equal(0);
    const { err } = await run(
      "manifests -o helm --output-dir chart",
      [moved("no-latest-tag"), policy("no-node-ports")],
      SERVER,
    );
    expect(err).to.contain("use --output yaml or kustomize");
  });

  it("accepts podTemplates of a webhook only with a plugin for Pods, wherever that plugin runs", async () => {
    const runWith = (command: string, ...plugins: object[]) =>
      run(command, [], { ...SERVER, webhooks: { "a.example.com": { podTemplates: "deny", plugins } } });
    for (const command of ["manifests", "review pod.yaml"]) {
      expect((await runWith(command, policy("no-node-ports"))).err).to.include(
        "/podTemplates: has no effect, because no plugin of this webhook validates the creation of Pods: remove it",
      );
      for (const plugins of [
        [moved("no-latest-tag"), policy("no-node-ports")],
        [policy("no-latest-tag"), moved("no-node-ports")],
      ]) {
        const { out, err } = await runWith(command, ...plugins);
        expect(err).not.to.include("has no effect");
        expect(out).to.match(/ValidatingAdmissionPolicy|1 object/);
      }
    }
    const skipping = "review pod.yaml --skip no-latest-tag";
    expect(await runWith(skipping, policy("no-latest-tag"), policy("no-node-ports"))).to.include({ code: 0 });
  });

  it("lets doctor list the policies that need no webhook", async () => {
    const { out } = await run("doctor -c gatewright.yaml -o json", [
      moved("no-latest-tag", { podTemplates: "deny" }),
      policy("no-node-ports"),
      policy("pod-security"),
      policy("zone-spread", { enforcement: "warn" }),
    ]);
    expect(JSON.parse(out).findings).to.deep.equal([]);
    expect(JSON.parse(out).notes).to.deep.equal([
      "these policies don't need a webhook if you add runs: api-server: @gatewright/policies/no-node-ports",
    ]);
  });
});
