import { admit, creates, PluginTester } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { belongsTo, createCluster, namespace } from "../../test/objects.ts";
import namespaceTenancy from "../index.ts";

const config = {
  allowedNames: ["team-*", "sandbox"],
  administrators: ["root"],
  provisioners: ["portal", "openshift"],
  controllers: ["operator", "openshift"],
};
const alice = belongsTo(["alice"]);
const rule = "tenants can only create names that match allowedNames (team-*, sandbox)";
const toDenial = (name: string, user = "alice") => `user "${user}" may not create namespace "${name}": ${rule}`;
const requestedBy = (user: string) => ({ "openshift.io/requester": user });

PluginTester.run("namespace-tenancy: allowed names", namespaceTenancy, {
  config,
  cluster: () => createCluster(namespace("shop", alice)),
  allows: [creates(namespace("backup", alice), { user: "root" }), creates(namespace("backup"), { user: "operator" })],
  patches: [
    creates(namespace("team-a")),
    creates(namespace("sandbox")),
    creates(namespace("backup", alice), { user: "portal" }),
    creates(namespace("team-a", requestedBy("alice")), { user: "openshift" }),
  ].map((request) => ({ request, object: () => {} })),
  denies: [
    ...["backup", "team", "my-team-a", "sandbox-a"].map((name) => ({
      request: creates(namespace(name)),
      message: toDenial(name),
      code: 403,
    })),
    {
      name: "a tenant who names an administrator as the requester",
      request: creates(namespace("backup", requestedBy("root"))),
      message: toDenial("backup"),
    },
    {
      name: "an existing name, which could be deleted before the API server stores the new namespace",
      request: creates(namespace("shop")),
      message: `namespaces "shop" already exists; ${rule}`,
      code: 409,
    },
    {
      name: "a name that can't be looked up",
      cluster: () => ({ ...createCluster(), get: () => Promise.reject(new Error("unavailable")) }),
      request: creates(namespace("unknown")),
      message: toDenial("unknown"),
    },
    {
      config: { allowedNames: [] },
      request: creates(namespace("team-a")),
      message: /tenants can't create any namespaces, because allowedNames is empty$/,
    },
    ...["team-ops", "kube-a", "svc"].map((name) => ({
      config: { allowedNames: [name], reservedNames: ["team-ops"] },
      request: creates(namespace(name)),
      message: /its name is reserved/,
    })),
  ],
  rejectsConfig: [
    { config: {}, message: '"allowedNames" is missing' },
    { config: { allowedNames: ["team-"] }, message: '"team-" is not a valid namespace: end a prefix with *' },
    ...["", "**", "*-dev", "Team-*"].map((name) => ({ config: { allowedNames: [name] }, message: /must match/ })),
  ],
});

describe("namespace-tenancy: allowedNames", () => {
  it("applies to OpenShift's requester even if a template sets the owners, but not to an administrator", async () => {
    const requestProject = (requester: string) => {
      const request = creates(namespace("backup", { ...alice, ...requestedBy(requester) }), { user: "openshift" });
      return admit([namespaceTenancy(config)], request, { cluster: () => createCluster() });
    };
    expect((await requestProject("bob")).status?.message).to.include(toDenial("backup", "bob"));
    expect(await requestProject("root")).to.include({ allowed: true });
  });

  it("is required, and the error has an example", async () => {
    const error = await admit([namespaceTenancy(undefined as never)], creates(namespace("team-a"))).catch(String);
    expect(error).to.include('"allowedNames" is missing; for example config: {"allowedNames":["team-*"]} [');
  });
});
