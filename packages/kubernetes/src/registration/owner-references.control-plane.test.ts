import type { ClusterConnection, KubernetesObject, Logger, PolicyRule } from "@gatewright/core";
import { silentLogger } from "@gatewright/core/diagnostics";
import { type ControlPlane, startControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { connectCluster } from "../client/connect-cluster.ts";
import { RBAC_GROUP, registrationPolicyRules, rolloutRolePolicyRules } from "../rbac.ts";
import { ensureRegistrationOwner } from "./ensure-owner.ts";
import { createRoleUpdater, RULES_ANNOTATION } from "./rollout-roles.ts";

const ACCOUNT = "system:serviceaccount:default:hook";
const service = { name: "hook", namespace: "default" };
const names = { name: "hook", deployment: "hook", namespace: "default", clientConfig: { service } };
const annotations = { [RULES_ANNOTATION]: "1" };
const deployment = {
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: {},
  spec: { template: { metadata: { annotations } } },
};
const options = { fieldManager: "test" };

/** A reference such as an operator adds to the objects that it installs. */
const foreignOwner = { apiVersion: "v1", kind: "Node", name: "other", uid: "1", blockOwnerDeletion: true };

/** Returns a role, its rollout role, and a binding that another controller owns. */
function createRoles(kind: string, rules: PolicyRule[]): object[] {
  const apiVersion = `${RBAC_GROUP}/v1`;
  const metadata = { name: "hook", annotations, ownerReferences: [foreignOwner] };
  const roleRef = { apiGroup: RBAC_GROUP, kind, name: "hook" };
  return [
    { apiVersion, kind, metadata, rules },
    { apiVersion, kind, metadata: { name: "hook-rollout" } },
    { apiVersion, kind: `${kind}Binding`, metadata, roleRef, subjects: [{ kind: "User", name: ACCOUNT }] },
  ];
}

describe("setting owner references, with the admission plugin OwnerReferencesPermissionEnforcement", () => {
  let plane: ControlPlane;
  let connection: ClusterConnection;

  before(async () => {
    plane = await startControlPlane({ users: { [ACCOUNT]: [] }, controllerManager: false });
    connection = await connectCluster({ kubeconfig: plane.kubeconfigFor(ACCOUNT) });
    const [registration, rollout] = [
      registrationPolicyRules({ deployment: { name: "hook" } }),
      rolloutRolePolicyRules("hook"),
    ];
    const configMaps: PolicyRule = { apiGroups: [""], resources: ["configmaps"], verbs: ["create", "update"] };
    const items = [
      ...createRoles("ClusterRole", [...registration.cluster, ...rollout.cluster]),
      ...createRoles("Role", [...registration.namespace, ...rollout.namespace, configMaps]),
    ];
    const input = { apiVersion: "v1", kind: "List", items };
    expect(await plane.kubectl(["apply", "--namespace=default", "-f", "-"], { input })).to.include({ exitCode: 0 });
    for (const path of [
      `/apis/${RBAC_GROUP}/v1/clusterroles/hook`,
      `/apis/${RBAC_GROUP}/v1/namespaces/default/roles/hook`,
    ]) {
      await waitUntil(async () => (await plane.request(path, { user: ACCOUNT })).status === 200, { what: path });
    }
  });
  after(async () => {
    await connection?.close();
    await plane?.stop();
  });

  it("succeeds for the installation's roles, without copying the references of other controllers", async () => {
    await ensureRegistrationOwner(connection, names, deployment);
    const warnings: unknown[] = [];
    const log = { warn: ({ err }: { err: Error }) => warnings.push(err.message) } as unknown as Logger;
    await createRoleUpdater(connection, names, new Set(["default"]), log)(deployment);
    expect(warnings).to.deep.equal([]);
    const { metadata }: KubernetesObject = (await plane.request(`/apis/${RBAC_GROUP}/v1/clusterroles/hook-rollout`))
      .body;
    expect(metadata?.ownerReferences?.map(({ kind }) => kind)).to.deep.equal(["Namespace"]);
  });

  it("fails with an error that names the missing RBAC permission", async () => {
    const configMap = (name: string, ...ownerReferences: (typeof foreignOwner)[]) => ({
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name, namespace: "default", ownerReferences },
    });
    await connection.create("v1/configmaps", configMap("a"), options);
    const changed = configMap("a", { ...foreignOwner, blockOwnerDeletion: false });
    expect(await connection.update("v1/configmaps", changed, options).catch(String)).to.include(
      "grant the RBAC permission to delete this object",
    );
    expect(await connection.create("v1/configmaps", configMap("b", foreignOwner), options).catch(String)).to.include(
      "grant the RBAC permission to update the owner's finalizers",
    );
  });
});

describe("an installation that Argo CD tracks by annotation", () => {
  const apiVersion = `${RBAC_GROUP}/v1`;
  const [ROLES, BINDINGS] = [`${apiVersion}/clusterroles`, `${apiVersion}/clusterrolebindings`];
  const WEBHOOKS = "admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
  const tracked = { ...annotations, "argocd.argoproj.io/tracking-id": "app:rbac/Kind:default/hook" };
  let plane: ControlPlane;
  let connection: ClusterConnection;
  before(async () => {
    plane = await startControlPlane();
    connection = await connectCluster({ kubeconfig: plane.kubeconfig });
  });
  after(async () => {
    await connection?.close();
    await plane?.stop();
  });

  /** Applies the cluster-scoped RBAC, and then does what a server does when it registers. */
  async function install(namespace: string, objectAnnotations: Record<string, string>): Promise<void> {
    const metadata = { name: "hook", annotations: objectAnnotations };
    const roleRef = { apiGroup: RBAC_GROUP, kind: "ClusterRole", name: "hook" };
    await connection.apply(ROLES, { apiVersion, kind: "ClusterRole", metadata }, options);
    const binding = { apiVersion, kind: "ClusterRoleBinding", metadata, roleRef };
    await connection.apply(BINDINGS, binding, options);
    const owner = await ensureRegistrationOwner(connection, { ...names, namespace }, deployment);
    await createRoleUpdater(connection, names, new Set(), silentLogger)(deployment);
    const configuration = {
      apiVersion: "admissionregistration.k8s.io/v1",
      kind: "ValidatingWebhookConfiguration",
      metadata: { name: "hook", ownerReferences: [owner] },
    };
    await connection.apply(WEBHOOKS, configuration, options);
  }

  const getOwners = async (resource: string, name: string) =>
    (await connection.get(resource, name))?.metadata.ownerReferences?.map(({ kind }) => kind) ?? [];

  it("is removed without its Namespace or a running replica, and can move to another namespace", async () => {
    for (const namespace of ["default", "kube-public"]) {
      await install(namespace, tracked);
      // Argo CD deletes only the objects that have no owner.
      for (const [resource, name] of [
        [BINDINGS, "hook"],
        [ROLES, "hook-rollout"],
      ] as const) {
        expect(await getOwners(resource, name)).to.deep.equal([]);
        await connection.delete(resource, name);
      }
      for (const resource of [ROLES, WEBHOOKS]) {
        await waitUntil(async () => (await connection.get(resource, "hook")) === undefined, { what: resource });
      }
    }
  });

  it("is left alone by a server that has its own name and URL, and no Deployment", async () => {
    const laptop = { ...names, name: "laptop", namespace: "kube-public", clientConfig: { url: "https://127.0.0.1:1" } };
    for (const objectAnnotations of [tracked, annotations]) {
      await install("default", objectAnnotations);
      const owner = await ensureRegistrationOwner(connection, laptop, undefined);
      expect(owner).to.include({ kind: "Namespace", name: "kube-public" });
    }
    for (const [settings, ownDeployment] of [
      [laptop, deployment],
      [{ ...laptop, name: "hook" }, undefined],
      [{ ...laptop, clientConfig: { service } }, undefined],
    ] as const) {
      const result = await ensureRegistrationOwner(connection, settings, ownDeployment).catch(String);
      expect(result).to.include("belongs to another Gatewright installation");
    }
  });

  it("keeps an owner that the binding already has", async () => {
    await install("default", annotations);
    await install("default", tracked);
    expect(await getOwners(BINDINGS, "hook")).to.deep.equal(["Namespace"]);
  });
});
