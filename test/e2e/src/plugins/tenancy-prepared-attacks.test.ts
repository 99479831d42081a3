import { readFile } from "node:fs/promises";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { MEMBERS, NAMESPACES, OWNERS, RBAC, RBAC_GROUP, useInstalledTenancy } from "./installed-tenancy.ts";

const CREATOR = "tenancy.gatewright.dev/creator";
const NODE_SELECTOR = "scheduler.alpha.kubernetes.io/node-selector";

/** The API server's limit for the keys and values of all annotations of an object. */
const MAX_ANNOTATION_BYTES = 262_144;

/** The annotations that an attacker leaves in each namespace, in addition to the padding. */
const FORGED: Record<string, Record<string, string>> = {
  "padded-member": { [OWNERS]: '["alice"]', [MEMBERS]: '["bob","mallory"]' },
  "padded-owner": { [OWNERS]: '["mallory"]' },
  "padded-empty": {},
};

/** RoleBindings for mallory with a finalizer, each in its own shared namespace. */
const PLANTED = {
  "planted-admin": { name: "gatewright-members", role: "admin", finalizer: "x.io/hold" },
  // The server has no permission to bind this role.
  "planted-view": { name: "gatewright-members", role: "view", finalizer: "x.io/hold" },
  "planted-access": {
    name: "gatewright-members",
    role: "admin",
    finalizer: "tenancy.gatewright.dev/access",
  },
  "planted-owner": { name: "gatewright-owners", role: "admin", finalizer: "x.io/hold" },
};

describe("namespace-tenancy, after attacks while it was not enforced", () => {
  const tenancy = useInstalledTenancy();
  const bindings = (namespace: string) => `${RBAC}/namespaces/${namespace}/rolebindings`;
  const kubectl = async (...args: string[]) => {
    const { exitCode, stdout, stderr } = await tenancy.plane.kubectl(args);
    expect(exitCode, stderr).to.equal(0);
    return stdout;
  };
  const create = async (path: string, body: object) => {
    const { status, text } = await tenancy.plane.request(path, { body });
    expect(status, text).to.equal(201);
  };
  const annotate = (name: string, annotations: object) =>
    tenancy.plane.request(`${NAMESPACES}/${name}`, {
      method: "PATCH",
      body: { metadata: { annotations } },
    });
  const getAnnotations = async (name: string) =>
    (await tenancy.plane.request(`${NAMESPACES}/${name}`)).body.metadata.annotations ?? {};
  /** Lists the subjects of a namespace's RoleBindings. Members come before owners, as the bindings sort by name. */
  const getSubjects = async (name: string): Promise<string[]> =>
    (await tenancy.plane.request(bindings(name))).body.items.flatMap(
      ({ subjects = [] }: { subjects?: { name: string }[] }) => subjects.map((subject) => subject.name),
    );
  const until = (what: string, condition: () => Promise<boolean>) => waitUntil(condition, { what, timeoutMs: 10_000 });

  /** Creates the namespaces to attack while the plugin is still enforced, and lets mallory patch them. */
  async function createTargets(): Promise<void> {
    for (const name of [...Object.keys(FORGED), "padded-binding"]) {
      await tenancy.createNamespace("alice", { name, annotations: { [MEMBERS]: '["bob"]' } });
    }
    await kubectl("create", "clusterrole", "padding", "--verb=patch", "--resource=namespaces");
    await kubectl("create", "clusterrolebinding", "padding", "--clusterrole=padding", "--user=mallory");
  }

  /** Forges the annotations and pads them to the size limit, so that the server has no room to restore them. */
  async function padNamespaces(): Promise<void> {
    for (const [name, forged] of Object.entries(FORGED)) {
      const padding = "x".repeat(MAX_ANNOTATION_BYTES - ["padding", ...Object.entries(forged).flat()].join("").length);
      const annotations = { [OWNERS]: null, [MEMBERS]: null, [CREATOR]: null, ...forged, padding };
      const patch = { method: "PATCH", body: { metadata: { annotations } } };
      // Retry until mallory's new RBAC permission and the plugin's removal have taken effect.
      await waitUntil(async () => (await tenancy.request("mallory", `${NAMESPACES}/${name}`, patch)).status === 200, {
        what: `the padding of ${name}`,
      });
    }
  }

  async function padRoleBinding(): Promise<void> {
    const annotations = { p: "x".repeat(MAX_ANNOTATION_BYTES - "p".length) };
    const padded = await tenancy.plane.request(`${bindings("padded-binding")}/gatewright-members`, {
      method: "PATCH",
      body: { metadata: { annotations } },
    });
    expect(padded.status).to.equal(200);
  }

  async function plantRoleBindings(): Promise<void> {
    for (const [namespace, { name, role, finalizer }] of Object.entries(PLANTED)) {
      await create(NAMESPACES, {
        // The node selector is the protected annotation that the README's command has to show.
        metadata: { name: namespace, annotations: { [NODE_SELECTOR]: "pool=forged" } },
      });
      await create(bindings(namespace), {
        metadata: { name, labels: { by: "mallory" }, finalizers: [finalizer] },
        roleRef: { apiGroup: RBAC_GROUP, kind: "ClusterRole", name: role },
        subjects: [{ apiGroup: RBAC_GROUP, kind: "User", name: "mallory" }],
      });
    }
    // The finalizer blocks this deletion, so the plugin finds a RoleBinding that is already terminating.
    await tenancy.plane.request(`${bindings("planted-owner")}/gatewright-owners`, {
      method: "DELETE",
    });
  }

  before("prepare the attacks, and enforce the plugin again", async () => {
    await createTargets();
    await tenancy.replace("no plugin");
    await padNamespaces();
    await padRoleBinding();
    await plantRoleBindings();
    await tenancy.replace("enforce");
    // Check that tenants can still create namespaces after the attacks.
    await tenancy.createNamespace("alice", { name: "afterwards" });
  });

  for (const name of Object.keys(FORGED)) {
    it(`admits only the approved tenants of ${name}, and restores its annotations once they fit`, async () => {
      expect(await getSubjects(name)).to.have.members(["alice", "bob"]);
      const label = { method: "PATCH", body: { metadata: { labels: { by: "mallory" } } } };
      const content = { body: { metadata: { generateName: "a-" } } };
      const write = () => tenancy.request("bob", `${NAMESPACES}/${name}/configmaps`, content);
      const change = await tenancy.request("mallory", `${NAMESPACES}/${name}`, label);
      expect(change.body.message).to.include("is not a member");
      expect((await write()).status).to.equal(201);

      expect((await annotate(name, { padding: null })).status).to.equal(200);
      await until("the creator", async () => (await getAnnotations(name))[CREATOR] === "alice");
      expect(await getAnnotations(name)).to.deep.equal({
        [OWNERS]: '["alice"]',
        [MEMBERS]: '["bob"]',
        [CREATOR]: "alice",
      });
      expect(await getSubjects(name)).to.have.members(["alice", "bob"]);
    });
  }

  for (const name of Object.keys(PLANTED)) {
    it(`deletes the RoleBinding in ${name} despite its finalizer, and then binds new tenants`, async () => {
      await until("the deletion", async () => (await getSubjects(name)).length === 0);
      expect(await getAnnotations(name)).not.to.have.property(OWNERS);
      await annotate(name, { [OWNERS]: '["alice"]', [MEMBERS]: '["bob"]' });
      await until("the RoleBindings", async () => (await getSubjects(name)).join() === "bob,alice");
    });
  }

  it("replaces a member in a RoleBinding whose annotations are at the size limit", async () => {
    await annotate("padded-binding", { [MEMBERS]: '["carol"]' });
    const isChanged = async () => (await getSubjects("padded-binding")).join() === "carol,alice";
    await until("the new RoleBinding", isChanged);
  });

  it("shows protected annotations with the command of the setup page", async () => {
    const file = "../../../../packages/plugin-namespace-tenancy/docs/setup.md";
    const page = await readFile(new URL(file, import.meta.url), "utf8");
    const [, command = ""] = /^kubectl (get namespaces .*)$/m.exec(page) ?? [];
    const printed = await kubectl(...command.replaceAll("'", "").split(" "));
    expect(printed).to.include(`${NODE_SELECTOR}:pool=forged`);
  });
});
