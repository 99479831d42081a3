import type { PolicyRule } from "@gatewright/core";
import { type ApiResponse, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { MEMBERS, RBAC, RBAC_GROUP, useInstalledTenancy } from "./installed-tenancy.ts";
import { type Attack, strangers, systemNamespaces, TEAM_A, tenants } from "./tenancy-attacks.ts";

describe("namespace-tenancy, attacked by tenants and other users", () => {
  const tenancy = useInstalledTenancy();

  /** Creates an object as an administrator. */
  const create = async (path: string, body: object) => {
    const { status, text } = await tenancy.plane.request(path, { body });
    expect(status, text).to.equal(201);
  };

  before("create the namespaces of two tenants, and the attacked objects", async () => {
    const annotations = { [MEMBERS]: '["bob"]' };
    await tenancy.createNamespace("alice", { name: "team-a", annotations });
    await tenancy.createNamespace("carol", { name: "team-b" });
    const metadata = { name: "app" };
    await create(`${TEAM_A}/secrets`, { metadata });
    const spec = { containers: [{ name: "app", image: "example.com/app:1" }] };
    // Pods need the namespace's service account.
    await waitUntil(() => create(`${TEAM_A}/pods`, { metadata, spec }).then(() => true), {
      what: "a Pod in team-a",
    });
    const schema = { openAPIV3Schema: { type: "object" } };
    const versions = ["v1", "v1beta1"].map((name) => ({
      name,
      served: true,
      storage: name === "v1",
      schema,
    }));
    await create("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {
      metadata: { name: "widgets.attacks.example.com" },
      spec: {
        group: "attacks.example.com",
        scope: "Namespaced",
        versions,
        names: { kind: "Widget", plural: "widgets" },
      },
    });
    for (const { name } of versions) {
      const path = `/apis/attacks.example.com/${name}/namespaces/team-a/widgets`;
      await waitUntil(async () => (await tenancy.plane.request(path)).status === 200, {
        what: path,
      });
    }
  });

  let grants = 0;
  /** Gives a user RBAC rules in the whole cluster. Waits until the API server applies them. */
  async function grant(user: string, rules: readonly PolicyRule[]): Promise<void> {
    const metadata = { name: `attack-${grants++}` };
    await create(`${RBAC}/clusterroles`, { metadata, rules });
    await create(`${RBAC}/clusterrolebindings`, {
      metadata,
      roleRef: { apiGroup: RBAC_GROUP, kind: "ClusterRole", name: metadata.name },
      subjects: [{ apiGroup: RBAC_GROUP, kind: "User", name: user }],
    });
    const [{ apiGroups, resources, verbs }] = rules as [PolicyRule];
    const [resource, subresource] = resources[0].split("/");
    const resourceAttributes = { group: apiGroups[0], resource, subresource, verb: verbs[0] };
    const path = "/apis/authorization.k8s.io/v1/subjectaccessreviews";
    const body = { spec: { user, resourceAttributes } };
    await waitUntil(async () => (await tenancy.plane.request(path, { body })).body.status.allowed === true, {
      what: `RBAC for ${user}`,
    });
  }

  let attackers = 0;
  function testAttacks(attacks: readonly Attack[]): void {
    for (const attack of attacks) {
      it(attack.title, async () => {
        const { user = `attacker-${attackers++}`, permissions = [], requests, expected } = attack;
        if (permissions.length > 0) await grant(user, permissions);
        const responses: ApiResponse[] = [];
        for (const { path, ...request } of requests) {
          const response = await tenancy.request(user, path, request);
          const what = `${request.method ?? "POST"} ${path}: ${response.text}`;
          expect(response.status, what).to.equal(expected.status);
          if (expected.message) expect(response.body.message, what).to.match(expected.message);
          responses.push(response);
        }
        attack.after?.(responses);
      });
    }
  }

  describe("system namespaces", () => testAttacks(systemNamespaces));
  describe("a user who has RBAC permissions in all namespaces, but is no member", () => testAttacks(strangers));
  describe("tenants in their own namespaces", () => testAttacks(tenants));
});
