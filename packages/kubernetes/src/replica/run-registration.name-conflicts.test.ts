import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { AS_TEST, createInstalledCluster, isRegistered, NAMESPACE, useServers } from "../../test/installation.ts";
import { edit, readRegistered, untilRegistered } from "../../test/registering.ts";
import { toClusterError } from "../client/errors.ts";

const CLUSTER_ROLES = "rbac.authorization.k8s.io/v1/clusterroles";

describe("startRegistration(options, context): installations with the same name", () => {
  const servers = useServers();
  const getOwners = async (connection: ClusterConnection) =>
    (await connection.get(CLUSTER_ROLES, "gatewright"))?.metadata?.ownerReferences;

  it("registers no webhooks if the ClusterRole belongs to an installation in another namespace", async () => {
    const connection = createInstalledCluster();
    const elsewhere = { apiVersion: "v1", kind: "Namespace", metadata: { name: "elsewhere" } };
    const { metadata } = await connection.create("v1/namespaces", elsewhere, AS_TEST);
    const owner = { apiVersion: "v1", kind: "Namespace", name: "elsewhere" };
    const ownerReferences = [{ ...owner, uid: metadata?.uid ?? "" }];
    await edit<KubernetesObject>(connection, CLUSTER_ROLES, "gatewright", (role) => {
      role.metadata = { ...role.metadata, ownerReferences };
    });
    const server = await servers.start(connection);
    await server.untilLogged("another Gatewright installation, in Namespace elsewhere");
    expect(server.lines.filter((line) => line.startsWith("error")).length).to.equal(1);
    expect(isRegistered(await readRegistered(connection))).to.equal(false);
    expect(await getOwners(connection)).to.deep.equal(ownerReferences);
  });

  it("registers the webhooks if the server's namespace was deleted and created again", async () => {
    const connection = createInstalledCluster();
    const owner = { apiVersion: "v1", kind: "Namespace", name: NAMESPACE, uid: "of-before" };
    await edit<KubernetesObject>(connection, CLUSTER_ROLES, "gatewright", (role) => {
      role.metadata = { ...role.metadata, ownerReferences: [owner] };
    });
    await servers.start(connection);
    await untilRegistered(connection, "the webhooks", isRegistered);
  });
});

describe("startRegistration(options, context): a 403 for the ClusterRole", () => {
  const servers = useServers();

  /** Starts a server whose reads of ClusterRoles fail with a 403. */
  const startForbidden = (message: string) => {
    const real = createInstalledCluster();
    const connection: ClusterConnection = {
      ...real,
      async get(resource, name, options) {
        if (resource !== CLUSTER_ROLES) return real.get(resource, name, options);
        throw toClusterError("GET https://a", 403, JSON.stringify({ kind: "Status", message }));
      },
    };
    return servers.start(connection);
  };

  it("logs how to restore missing RBAC permissions", async () => {
    const server = await startForbidden(
      `User "system:serviceaccount:${NAMESPACE}:gatewright" cannot get resource "clusterroles" in API group "rbac.authorization.k8s.io" at the cluster scope`,
    );
    await server.untilLogged(`add the ServiceAccount of namespace ${NAMESPACE}`);
  });

  it("doesn't blame the ClusterRoleBinding for a denial by an admission controller", async () => {
    const server = await startForbidden('admission webhook "other.example.com" denied the request');
    await server.untilLogged("other.example.com");
    expect(server.lines.join("\n")).not.to.include("ClusterRoleBinding");
  });
});
