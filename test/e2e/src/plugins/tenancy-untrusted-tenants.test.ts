import { readFileSync } from "node:fs";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { findSnippets } from "../../../../scripts/snippets.ts";
import { createNamespace } from "../shared-control-plane.ts";
import { NAMESPACES, OWNERS, useInstalledTenancy } from "./installed-tenancy.ts";

const PAGE = "packages/plugin-namespace-tenancy/docs/untrusted-tenants.md";
const PROVISIONER = "system:serviceaccount:kube-system:my-provisioner";
const CONTROLLER = "operator";
const SYSTEM_CLASSES = ["system-cluster-critical", "system-node-critical"];

describe("the page for tenants who don't trust each other", () => {
  const tenancy = useInstalledTenancy();

  /** Applies one of the page's policies for the duration of a suite. */
  function usePolicy(name: string, isEnforced: () => Promise<boolean>): void {
    const run = async (verb: string) => {
      const input = findSnippets(PAGE, readFileSync(PAGE, "utf8")).find(({ code }) => code.includes(name))?.code ?? "";
      const { exitCode, stderr } = await tenancy.plane.kubectl([verb, "-f", "-"], { input });
      expect(exitCode, stderr).to.equal(0);
    };
    before(`apply ${name}`, async () => {
      await run("apply");
      await waitUntil(isEnforced, { what: `${name} to be enforced` });
    });
    after(`delete ${name}`, async () => {
      await run("delete");
      await waitUntil(async () => !(await isEnforced()), { what: `${name} to be removed` });
    });
  }

  describe("the policy for prefixes", () => {
    const denial = "your team's prefix";
    const asShop = ["--as=tina", "--as-group=tenants", "--as-group=team:shop"];

    /** Creates a Namespace in a dry run. Returns the error, or "". */
    async function create(metadata: object, flags: readonly string[]): Promise<string> {
      const input = { apiVersion: "v1", kind: "Namespace", metadata };
      const args = ["create", "--dry-run=server", "-f", "-", ...flags];
      const { exitCode, stderr } = await tenancy.plane.kubectl(args, { input });
      return exitCode === 0 ? "" : stderr;
    }

    before("add a provisioner and a controller", async () => {
      await tenancy.stop();
      await tenancy.start({ allowedNames: ["team-*"], provisioners: [PROVISIONER], controllers: [CONTROLLER] });
    });
    usePolicy("tenant-prefixes", async () => (await create({ name: "team-bank" }, asShop)).includes(denial));

    it("allows a team's own prefix", async () => {
      for (const metadata of [{ name: "team-shop" }, { name: "team-shop-x" }, { generateName: "team-shop-" }]) {
        expect(await create(metadata, asShop)).to.equal("");
      }
    });

    it("denies other names", async () => {
      for (const metadata of [
        ...["team-shopx", "team-bank", "shop", "team", "my-shop", "team--shop"].map((name) => ({ name })),
        { name: "team-bank-shop", generateName: "team-shop-" },
        { generateName: "team-shop" },
      ]) {
        expect(await create(metadata, asShop)).to.include(denial);
      }
    });

    it("can't be bypassed with an empty owners annotation", async () => {
      expect(await create({ name: "team-bank", annotations: { [OWNERS]: "" } }, asShop)).to.include(
        "denied the request",
      );
    });

    it("skips administrators, the listed provisioner, and namespaces without an owner", async () => {
      const owned = { name: "bank-db", annotations: { [OWNERS]: '["bob"]' } };
      expect(await create(owned, [])).to.equal("");
      expect(await create(owned, [`--as=${PROVISIONER}`, "--as-group=tenants"])).to.equal("");
      expect(await create({ name: "bank-db" }, [`--as=${CONTROLLER}`, "--as-group=tenants"])).to.equal("");
    });
  });

  describe("the policy for priorities", () => {
    const denial = "this priority is too high";
    const owned = "team-priorities";
    let unowned: string;

    /** Creates a Pod in a dry run, as the namespace's owner if it has one. */
    function create(namespace: string, priorityClassName?: string) {
      const path = `${NAMESPACES}/${namespace}/pods?dryRun=All`;
      const body = { metadata: { name: "a" }, spec: { priorityClassName, containers: [{ name: "a", image: "a" }] } };
      return namespace === owned ? tenancy.request("tina", path, { body }) : tenancy.plane.request(path, { body });
    }

    before("allow system priorities, for which the shared control plane requires a quota", async () => {
      await tenancy.createNamespace("tina", { name: owned });
      unowned = await createNamespace(tenancy.plane);
      const matchExpressions = [{ scopeName: "PriorityClass", operator: "In", values: SYSTEM_CLASSES }];
      const body = { metadata: { name: "system" }, spec: { hard: { pods: "1" }, scopeSelector: { matchExpressions } } };
      for (const namespace of [owned, unowned]) {
        await tenancy.plane.request(`${NAMESPACES}/${namespace}/resourcequotas`, { body });
        await waitUntil(async () => (await create(namespace, SYSTEM_CLASSES[0])).status === 201, {
          what: `the quota of ${namespace}`,
        });
      }
    });
    usePolicy("tenant-priorities", async () => (await create(owned, SYSTEM_CLASSES[0])).text.includes(denial));

    for (const name of SYSTEM_CLASSES) {
      it(`denies ${name} only in owned namespaces`, async () => {
        expect((await create(owned, name)).text).to.include(denial);
        expect((await create(unowned, name)).status).to.equal(201);
      });
    }

    it("allows a tenant's ordinary Pod", async () => {
      expect((await create(owned)).status).to.equal(201);
    });
  });

  it("correctly states that a name's next owner can read Secrets from the watch history", async () => {
    const path = `${NAMESPACES}/team-passed-on`;
    await tenancy.createNamespace("tina", { name: "team-passed-on" });
    const body = { metadata: { name: "password" }, stringData: { password: "of tina" } };
    const { resourceVersion } = (await tenancy.request("tina", `${path}/secrets`, { body })).body.metadata;
    await tenancy.request("tina", path, { method: "DELETE" });
    await waitUntil(async () => (await tenancy.plane.request(path)).status === 404, {
      what: "the deletion",
      timeoutMs: 60_000,
    });
    await tenancy.createNamespace("trudy", { name: "team-passed-on" });
    const watch = `${path}/secrets?watch=true&timeoutSeconds=2&resourceVersion=${resourceVersion}`;
    const { stdout } = await tenancy.plane.kubectl(["get", "--raw", watch, "--as=trudy"]);
    expect(stdout).to.include(btoa("of tina"));
  });
});
