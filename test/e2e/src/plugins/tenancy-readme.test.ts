import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describeServer, type PolicyRule } from "@gatewright/core";
import namespaceTenancy from "@gatewright/plugin-namespace-tenancy";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import * as jq from "jq-wasm";
import { describe, it } from "mocha";
import { parse } from "yaml";
import { gatewright } from "./gatewright-command.ts";
import { NAMESPACES, OWNERS, RBAC, RBAC_GROUP, useInstalledTenancy } from "./installed-tenancy.ts";

const README = "packages/plugin-namespace-tenancy/README.md";
const SETUP_PAGE = "packages/plugin-namespace-tenancy/docs/setup.md";
const OWNERS_PAGE = "packages/plugin-namespace-tenancy/docs/owners-and-members.md";
const MANUAL_SETUP_PAGE = "packages/plugin-namespace-tenancy/docs/manual-setup.md";
const UNINSTALL_PAGE = "packages/plugin-namespace-tenancy/docs/uninstall.md";

/** Returns the documents of the first YAML block in manual-setup.md that contains a text. */
async function readBlock(text: string) {
  const page = await readFile(MANUAL_SETUP_PAGE, "utf8");
  const block = [...page.matchAll(/```yaml\n(.*?)```/gs)].find(([, yaml]) => yaml?.includes(text));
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
    expect(await readFile(OWNERS_PAGE, "utf8")).to.include(command.replace("replaced", "team-a"));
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

  it("have an order of steps in which a namespace's admin can never turn off its Pod Security", async () => {
    await kubectl("create namespace unowned-shop");
    await kubectl("create rolebinding olga --clusterrole admin --user olga --namespace unowned-shop");
    const body = { metadata: { labels: { "pod-security.kubernetes.io/enforce": "privileged" } } };
    const turnOff = () => tenancy.request("olga", `${NAMESPACES}/unowned-shop?dryRun=All`, { method: "PATCH", body });
    const isAuthorized = async () => !(await turnOff()).text.includes('User \\"olga\\" cannot patch');
    const steps: Record<string, () => Promise<unknown>> = {
      "List your controllers and administrators": () => tenancy.replace("warn"),
      "Enforce the plugin": () => tenancy.replace("enforce"),
      async "RBAC for tenants"() {
        await tenancy.install();
        await waitUntil(isAuthorized, { what: "the tenants' roles" });
      },
    };
    const headings =
      (await readFile(SETUP_PAGE, "utf8")).match(/(?<=^## ).*/gm)?.filter((heading) => heading in steps) ?? [];
    expect(headings).to.have.members(Object.keys(steps));

    await waitUntil(isAuthorized, { what: "the RoleBinding" });
    // Keep create-namespaces, which replace() needs, and which grants olga nothing.
    await kubectl("delete clusterrole own-namespace");
    try {
      await waitUntil(async () => !(await isAuthorized()), { what: "a cluster without the tenants' roles" });
      for (const heading of headings) {
        await steps[heading]?.();
        expect((await turnOff()).status, `after "${heading}"`).to.equal(403);
      }
      expect((await turnOff()).text).to.include("this key is protected");
      // This is why the page says to delete the roles before going back.
      await tenancy.replace("warn");
      expect((await turnOff()).status).to.equal(200);
    } finally {
      if (!(await isAuthorized())) await tenancy.install();
    }
  });

  /**
   * Expects that an outage leaves only the system namespaces and that of the README's server writable.
   *
   * @param namespaceStatus - the response to an administrator who updates the kube-system Namespace itself
   */
  async function expectRecovery(matchConditions: unknown, namespaceStatus: number): Promise<void> {
    const serverNamespace = "namespace-tenancy-system";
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
    const body = { metadata: { name: "outage", labels } };
    const write = async (name: string) =>
      (await plane.request(`${NAMESPACES}/${name}/configmaps?dryRun=All`, { body })).status;
    await plane.request(NAMESPACES, { body: { metadata: { name: serverNamespace } } });
    const created = await plane.request(configurations, {
      body: { metadata: { name: "down" }, webhooks: [webhook] },
    });
    expect(created.status, created.text).to.equal(201);
    try {
      await waitUntil(async () => (await write("default")) === 500, { what: "the webhook to be called" });
      for (const name of ["kube-system", "kube-node-lease", serverNamespace])
        expect(await write(name), name).to.equal(201);
      const change = { method: "PATCH", body: { metadata: { labels } } };
      expect((await plane.request(`${NAMESPACES}/kube-system?dryRun=All`, change)).status).to.equal(namespaceStatus);
    } finally {
      await plane.request(`${configurations}/down`, { method: "DELETE" });
      await waitUntil(async () => (await write("default")) === 201, { what: "the end of the outage" });
    }
  }

  it("say which name to replace in the match condition, so that the README's server can recover", async () => {
    const page = await readFile(MANUAL_SETUP_PAGE, "utf8");
    const [, from = "", to = ""] =
      /Replace `(\S+)` with your server's namespace\*\*, which is `(\S+)`/.exec(page) ?? [];
    const [{ matchConditions }] = await readBlock("not-of-the-system");
    await expectRecovery(JSON.parse(JSON.stringify(matchConditions).replace(from, to)), 500);
  });

  it("have a command that prints match conditions with which the README's server recovers", async () => {
    const page = await readFile(MANUAL_SETUP_PAGE, "utf8");
    const [, command = ""] = /`matchConditions` from `gatewright (.*?)`/.exec(page) ?? expect.fail("no command");
    const [, config = ""] = /```yaml\n(webhooks:.*?)```/s.exec(await readFile(README, "utf8")) ?? [];
    const file = join(tenancy.plane.dir, "tenancy-readme.yaml");
    await writeFile(file, config);
    const { items } = parse(await gatewright(...command.split(" "), "-c", file));
    const validating = items.find(({ kind }: { kind: string }) => kind === "ValidatingWebhookConfiguration");
    await expectRecovery(validating.webhooks[0].matchConditions, 200);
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
