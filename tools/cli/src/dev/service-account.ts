import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { ACCESS_REVIEWS } from "@gatewright/core/cluster";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import type { ServerIdentity } from "../arguments/cluster.ts";

const RBAC = "rbac.authorization.k8s.io";

/**
 * Creates the server's namespace in the local control plane, and returns the path of a kubeconfig that impersonates its
 * ServiceAccount. If plugins shared a user with kubectl, they would mistake the developer's requests for their own.
 */
export async function setUpServiceAccount(
  plane: ControlPlane,
  admin: ClusterConnection,
  { name, namespace, username }: ServerIdentity,
): Promise<string> {
  const options = { fieldManager: "gatewright" };
  const ensure = async (
    resource: string,
    object: KubernetesObject & { metadata: { name: string }; [field: string]: unknown },
  ) => {
    if ((await admin.get(resource, object.metadata.name)) !== undefined) return;
    await admin.create(resource, object, options).catch((cause: Error) => {
      const advice = "If one of your plugins denied the request, restart gatewright dev.";
      throw new Error(`failed to create ${object.kind} ${object.metadata.name}: ${cause.message}\n${advice}`, {
        cause,
      });
    });
  };
  await ensure("v1/namespaces", { apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } });
  // Bind cluster-admin, because the generated roles can refer to namespaces that don't exist here. `context.cluster`
  // still limits each plugin to the access that it declares.
  await ensure(`${RBAC}/v1/clusterrolebindings`, {
    apiVersion: `${RBAC}/v1`,
    kind: "ClusterRoleBinding",
    metadata: { name: `gatewright-dev:${namespace}:${name}` },
    roleRef: { apiGroup: RBAC, kind: "ClusterRole", name: "cluster-admin" },
    subjects: [{ kind: "ServiceAccount", name, namespace }],
  });
  const isAuthorized = async () => {
    const spec = { user: username, resourceAttributes: { verb: "*", group: "*", resource: "*" } };
    const review = { apiVersion: "authorization.k8s.io/v1", kind: "SubjectAccessReview", metadata: {}, spec };
    const { status } = await admin.create(ACCESS_REVIEWS, review, options);
    return (status as { allowed: boolean }).allowed;
  };
  const path = join(plane.dir, `${namespace}.${name}.kubeconfig`);
  // Don't rewrite the file on a hot reload, because the previous plugins are still using it.
  if (existsSync(path)) return path;
  await waitUntil(isAuthorized, { what: `the RBAC permissions of ${username}` });
  const kubeconfig = {
    apiVersion: "v1",
    kind: "Config",
    clusters: [{ name, cluster: { server: plane.url, "certificate-authority": plane.caFile } }],
    users: [{ name, user: { token: plane.token("admin"), as: username } }],
    contexts: [{ name, context: { cluster: name, user: name, namespace } }],
    "current-context": name,
  };
  await writeFile(path, JSON.stringify(kubeconfig), { mode: 0o600 });
  return path;
}
