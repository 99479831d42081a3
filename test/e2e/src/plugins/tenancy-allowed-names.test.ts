import { execFile } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { requireBinary } from "@gatewright/test-helpers";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { MEMBERS, NAMESPACES, OWNERS, useInstalledTenancy } from "./installed-tenancy.ts";

const DENIAL = "match allowedNames (team-*)";

describe("namespace-tenancy's allowedNames", () => {
  const tenancy = useInstalledTenancy();
  const create = (user: string, metadata: object) => tenancy.request(user, NAMESPACES, { body: { metadata } });

  before("create namespaces while any name is allowed, and then restrict the names", async () => {
    for (const name of ["nina-shop", "nina-deleted"]) await tenancy.createNamespace("nina", { name });
    await tenancy.stop();
    await tenancy.start({ allowedNames: ["team-*"], provisioners: ["portal"], controllers: ["operator"] });
  });

  it("denies other names to users, service accounts and OpenShift's requesters", async () => {
    const name = "removed-operator";
    for (const { status, text } of [
      await create("nina", { name }),
      await create("nina", { name, generateName: "team-" }),
      await create("nina", { generateName: "team" }),
      await create("nina", { generateName: "backup-", labels: { "kubernetes.io/metadata.name": "team-a" } }),
      await create("system:serviceaccount:nina-shop:default", { name }),
      await create("portal", { name, annotations: { "openshift.io/requester": "nina" } }),
    ]) {
      expect(text).to.include(DENIAL);
      expect(status).to.equal(403);
    }
  });

  it("denies creation by server-side apply", async () => {
    const { plane } = tenancy;
    const name = "applied-name";
    await plane.kubectl(["create", "clusterrole", name, "--verb=create,patch", "--resource=namespaces"]);
    await plane.kubectl(["create", "clusterrolebinding", name, `--clusterrole=${name}`, "--user=applier"]);
    const input = { apiVersion: "v1", kind: "Namespace", metadata: { name } };
    const apply = () => plane.kubectl(["apply", "--server-side", "--as=applier", "-f", "-"], { input });
    await waitUntil(async () => expect((await apply()).stderr).to.include(DENIAL));
    await plane.kubectl(["delete", "clusterrole,clusterrolebinding", name]);
  });

  it("allows a matching generateName, and other names that no tenant chooses", async () => {
    const annotations = { [OWNERS]: '["nina"]' };
    for (const { status, text } of [
      await create("nina", { generateName: "team-" }),
      await create("portal", { generateName: "shop-", annotations }),
      await create("operator", { generateName: "shop-" }),
      await tenancy.plane.request(NAMESPACES, { body: { metadata: { generateName: "shop-", annotations } } }),
    ]) {
      expect(status, text).to.equal(201);
    }
  });

  it("lets the owner of an existing namespace add a member, who can write to it", async () => {
    const path = `${NAMESPACES}/nina-shop`;
    const body = { metadata: { annotations: { [MEMBERS]: '["noah"]' } } };
    expect(await tenancy.request("nina", path, { method: "PATCH", body })).to.include({ status: 200 });
    const write = () => tenancy.request("noah", `${path}/configmaps`, { body: { metadata: { name: "a" } } });
    await waitUntil(async () => (await write()).status === 201, { what: "the member's access" });
  });

  it("lets that owner run helm install --create-namespace", async function () {
    const helm = await requireBinary(this, "helm");
    const { dir, kubeconfig } = tenancy.plane;
    const chart = join(dir, "allowed-names-chart");
    await mkdir(chart);
    await writeFile(join(chart, "Chart.yaml"), "{ apiVersion: v2, name: web, version: 1.0.0 }");
    const args = ["install", "web", chart, "--namespace=nina-shop", "--create-namespace"];
    const env = { HOME: dir, KUBECONFIG: kubeconfig, HELM_KUBEASUSER: "nina", HELM_KUBEASGROUPS: "tenants" };
    expect((await promisify(execFile)(helm, args, { env })).stdout).to.include("STATUS: deployed");
  });

  it("doesn't let a tenant take a name at any point of its deletion", async () => {
    await tenancy.request("nina", `${NAMESPACES}/nina-deleted`, { method: "DELETE" });
    const statuses = new Set<number>();
    await waitUntil(async () => statuses.add((await create("nina", { name: "nina-deleted" })).status).size > 1, {
      what: "the deletion",
      timeoutMs: 60_000,
    });
    expect([...statuses]).to.deep.equal([409, 403]);
  });

  it("removes the owners of another name that a tenant took in warn mode", async () => {
    await tenancy.replace("warn", undefined, ["team-*"]);
    for (const name of ["team-early", "nina-early"]) expect(await create("nina", { name })).to.include({ status: 201 });
    await tenancy.replace("enforce", undefined, ["team-*"]);
    const getOwners = async (name: string) =>
      (await tenancy.plane.request(`${NAMESPACES}/${name}`)).body.metadata.annotations[OWNERS];
    await waitUntil(async () => (await getOwners("nina-early")) === "", { what: "the owners to be removed" });
    expect(await getOwners("team-early")).to.equal('["nina"]');
  });
});
