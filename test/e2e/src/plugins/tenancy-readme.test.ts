import { readFile } from "node:fs/promises";
import { describeServer, type PolicyRule } from "@gatewright/core";
import namespaceTenancy from "@gatewright/plugin-namespace-tenancy";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import * as jq from "jq-wasm";
import { describe, it } from "mocha";
import { parse } from "yaml";
import { namespace as serverNamespace } from "./gatewright-command.ts";
import { NAMESPACES, OWNERS, RBAC, RBAC_GROUP, useInstalledTenancy } from "./installed-tenancy.ts";

const UNINSTALL_PAGE = "packages/plugin-namespace-tenancy/docs/uninstall.md";

/** Returns the documents of the first YAML block in manual-setup.md that contains a text. */
async function readBlock(text: string) {
  const file = "../../../../packages/plugin-namespace-tenancy/docs/manual-setup.md";
  const readme = await readFile(new URL(file, import.meta.url), "utf8");
  const block = [...readme.matchAll(/```yaml\n(.*?)```/gs)].find(([, yaml]) => yaml?.includes(text));
  return (block?.[1] ?? "").split("\n---\n").map((document) => parse(document));
}

describe("the namespace-tenancy docs", () => {
  const tenancy = useInstalledTenancy();
  const configurations = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";

  it("list the permissions of the server", async () => {
    const [clusterRole, role] = await readBlock("name: gatewright-namespace-tenancy");
    const description = await describeServer({
      webhooks: { "a.example.com": { plugins: [namespaceTenancy({ allowedNames: ["*"] })] } },
    });
    // The page describes the permissions on Leases in prose, outside of the YAML block.
    const rules = description.policyRules.filter(({ resources }: PolicyRule) => resources[0] !== "leases");
    expect(clusterRole.rules).to.have.deep.members(rules);
    expect([...description.namespacedPolicyRules]).to.deep.equal([["", role.rules]]);
  });

  it("have the command that removes the owners, which an administrator's kubectl replace can't", async () => {
    const { plane } = tenancy;
    await tenancy.createNamespace("alice", { name: "replaced" });
    const input = { apiVersion: "v1", kind: "Namespace", metadata: { name: "replaced", annotations: { team: "a" } } };
    const replace = () => plane.kubectl(["replace", "-f", "-"], { input });
    const { stderr } = await replace();
    const [command = ""] = /annotate namespace .*members=/.exec(stderr) ?? expect.fail(stderr);
    expect((await plane.request(`${NAMESPACES}/replaced`)).body.metadata.annotations[OWNERS]).to.equal('["alice"]');
    const readme = await readFile("packages/plugin-namespace-tenancy/README.md", "utf8");
    expect(readme).to.include(command.replace("replaced", "team-a"));
    expect(await plane.kubectl(command.split(" "))).to.include({ exitCode: 0 });
    await waitUntil(async () => (await tenancy.request("alice", `${NAMESPACES}/replaced/configmaps`)).status === 403);
    expect(await replace()).to.include({ exitCode: 0 });
  });

  it("correctly state that tenants can't bypass the namespaceSelector of another webhook", async () => {
    const enforce = "pod-security.kubernetes.io/enforce";
    const matchExpressions = [
      { key: "kubernetes.io/metadata.name", operator: "NotIn", values: ["cert-manager"] },
      { key: enforce, operator: "DoesNotExist" },
    ] as const;
    const pods = { plugins: [runAsNonRoot({ strict: true })], namespaceSelector: { matchExpressions } };
    await tenancy.stop();
    await tenancy.start({}, { "pods.example.com": pods });
    const create = async (metadata: object) =>
      (await tenancy.request("alice", NAMESPACES, { body: { metadata } })).text;
    expect(await create({ name: "cert-manager" })).to.include("its name is reserved");
    const labels = { [enforce]: "restricted" };
    expect(await create({ name: "selected", labels })).to.include("this key is protected");
    await tenancy.createNamespace("alice", { name: "selected" });
    const patch = { method: "PATCH", body: { metadata: { labels } } };
    const patched = await tenancy.request("alice", `${NAMESPACES}/selected`, patch);
    expect(patched.text).to.include("this key is protected");
  });

  const kubectl = async (command: string) => {
    const { exitCode, stdout, stderr } = await tenancy.plane.kubectl(command.split(" "));
    expect(exitCode, stderr).to.equal(0);
    return stdout;
  };
  /** Returns the names of a namespace's Roles that the command in "Before you uninstall" lists. */
  const listRoles = async (namespace: string) => {
    const page = await readFile(UNINSTALL_PAGE, "utf8");
    const [, listing = "", filter = ""] =
      /kubectl (get roles .*) \| jq -r '([^']*)'/.exec(page) ?? expect.fail("no list");
    const lines = (await jq.raw(await kubectl(listing), filter, ["-r"])).split("\n");
    return lines.filter((line) => line.startsWith(`${namespace}\t`)).map((line) => line.split("\t")[1]);
  };

  it("find the Roles with which a tenant can grant herself any permission", async () => {
    await tenancy.createNamespace("alice", { name: "team-escalate" });
    for (const [name, group, resource, verb] of [
      ["any-group", "*", "roles", "escalate"],
      ["any-verb", RBAC_GROUP, "clusterroles", "*"],
      ["bind", RBAC_GROUP, "clusterroles", "bind"],
      ["escalate", RBAC_GROUP, "*", "escalate"],
      ["other-group", "apps", "*", "*"],
      ["other-verb", RBAC_GROUP, "roles", "create"],
    ]) {
      const body = { metadata: { name }, rules: [{ apiGroups: [group], resources: [resource], verbs: [verb] }] };
      const { status, text } = await tenancy.plane.request(`${RBAC}/namespaces/team-escalate/roles`, { body });
      expect(status, text).to.equal(201);
    }
    expect(await listRoles("team-escalate")).to.deep.equal(["any-group", "any-verb", "bind", "escalate"]);
  });

  it("limit owners after an emergency unregister, and find the Roles with which they keep their permissions", async () => {
    const { plane } = tenancy;
    const page = await readFile(UNINSTALL_PAGE, "utf8");
    const [, deletion = ""] = /## After you unregister.*?^kubectl (.*?)$/ms.exec(page) ?? expect.fail("no deletion");
    // Only this test uses nora. Other files give their users cluster-wide permissions in the shared control plane.
    const labels = { "pod-security.kubernetes.io/enforce": "privileged" };
    const label = async (name: string) =>
      (await tenancy.request("nora", `${NAMESPACES}/${name}`, { method: "PATCH", body: { metadata: { labels } } }))
        .status;
    for (const name of ["team-plain", "team-copy"]) await tenancy.createNamespace("nora", { name });
    for (const verb of ["get", "patch", "update"]) {
      await kubectl(`create role ${verb} --verb ${verb} --resource namespaces --namespace team-copy --as nora`);
      await kubectl(`create rolebinding ${verb} --role ${verb} --user nora --namespace team-copy --as nora`);
    }
    await plane.request(`${RBAC}/namespaces/team-copy/roles`, { body: { metadata: { name: "no-rules" } } });
    expect(await label("team-copy")).to.equal(403);

    await tenancy.stop();
    try {
      await waitUntil(async () => (await label("team-plain")) === 200);
      await kubectl(deletion);
      await waitUntil(async () => (await label("team-plain")) === 403);
      expect(await label("team-copy")).to.equal(200);
      expect(await listRoles("team-copy")).to.deep.equal(["patch", "update"]);
      await kubectl("delete roles patch update --namespace team-copy");
      await waitUntil(async () => (await label("team-copy")) === 403);
    } finally {
      // start() creates a namespace as a tenant, so it needs the ClusterRoles.
      await tenancy.install();
      await tenancy.start();
    }
    const { metadata } = (await plane.request(`${NAMESPACES}/team-plain`)).body;
    expect(metadata.labels).to.include(labels);
    expect(metadata.annotations[OWNERS]).to.equal('["nora"]');
    await waitUntil(async () => (await label("team-plain")) === 200, { what: "the restored ClusterRoles" });
  });

  it("have a match condition that keeps only the content of system namespaces writable in an outage", async () => {
    const [{ matchConditions }] = await readBlock("not-of-the-system");
    const labels = { "tenancy-outage": "true" };
    const webhook = {
      name: "down.example.com",
      clientConfig: { url: "https://127.0.0.1:1" },
      rules: [{ apiGroups: [""], apiVersions: ["v1"], resources: ["*"], operations: ["*"] }],
      // Other requests of the shared control plane must not fail.
      objectSelector: { matchLabels: labels },
      matchConditions,
      sideEffects: "None",
      admissionReviewVersions: ["v1"],
    };
    const { plane } = tenancy;
    const created = await plane.request(configurations, { body: { metadata: { name: "down" }, webhooks: [webhook] } });
    expect(created.status, created.text).to.equal(201);
    try {
      const body = { metadata: { name: "outage", labels } };
      const write = async (name: string) =>
        (await plane.request(`${NAMESPACES}/${name}/configmaps?dryRun=All`, { body })).status;
      await waitUntil(async () => (await write("default")) === 500, { what: "the webhook to be called" });
      for (const name of ["kube-system", "kube-node-lease", serverNamespace])
        expect(await write(name), name).to.equal(201);
      const change = { method: "PATCH", body: { metadata: { labels } } };
      expect((await plane.request(`${NAMESPACES}/kube-system?dryRun=All`, change)).status).to.equal(500);
    } finally {
      await plane.request(`${configurations}/down`, { method: "DELETE" });
    }
  });

  it("correctly state that EndpointSlice writes and owners' reads still work while the server is down", async () => {
    await tenancy.replace("enforce");
    await tenancy.createNamespace("alice", { name: "outage" });
    await tenancy.stop();
    const path = "/apis/discovery.k8s.io/v1/namespaces/outage/endpointslices?dryRun=All";
    const body = { metadata: { name: "web" }, addressType: "IPv4", endpoints: [] };
    const byController = await tenancy.request("system:serviceaccount:kube-system:endpointslice-controller", path, {
      body,
    });
    expect(byController.status, byController.text).to.equal(201);
    const configMaps = `${NAMESPACES}/outage/configmaps`;
    expect((await tenancy.request("alice", configMaps)).status).to.equal(200);
    expect((await tenancy.request("alice", configMaps, { body: { metadata: { name: "a" } } })).status).to.equal(500);
  });
});
