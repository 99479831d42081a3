import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { waitUntil } from "../binaries/wait-until.ts";
import type { ControlPlane } from "./control-plane.ts";
import type { KubernetesObject } from "./webhook-configuration.ts";

const RBAC = "rbac.authorization.k8s.io";

/**
 * Creates a server's namespace in a control plane, gives its ServiceAccount permissions, and returns the path of a
 * kubeconfig that impersonates this account. If plugins shared a user with kubectl, they would treat the developer's
 * requests as their own.
 * @internal
 */
export async function setUpServiceAccount(
  plane: ControlPlane,
  { name, namespace, username }: { name: string; namespace: string; username: string },
): Promise<string> {
  const metadata = { name: namespace };
  await createIfMissing(plane, "/api/v1/namespaces", { apiVersion: "v1", kind: "Namespace", metadata });
  // Bind cluster-admin, because the generated roles can refer to namespaces that don't exist here. `context.cluster`
  // still limits each plugin to the access that it declares.
  await createIfMissing(plane, `/apis/${RBAC}/v1/clusterrolebindings`, {
    apiVersion: `${RBAC}/v1`,
    kind: "ClusterRoleBinding",
    metadata: { name: `gatewright-dev:${namespace}:${name}` },
    roleRef: { apiGroup: RBAC, kind: "ClusterRole", name: "cluster-admin" },
    subjects: [{ kind: "ServiceAccount", name, namespace }],
  });
  await waitUntil(() => isClusterAdmin(plane, username), { what: `the RBAC permissions of ${username}` });
  const path = join(plane.dir, `${namespace}.${name}.kubeconfig`);
  // Don't rewrite the file on a hot reload, because the previous plugins are still using it.
  if (existsSync(path)) return path;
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

async function createIfMissing(plane: ControlPlane, path: string, object: KubernetesObject): Promise<void> {
  if ((await plane.request(`${path}/${object.metadata.name}`)).status === 200) return;
  const { status, body, text } = await plane.request(`${path}?fieldManager=gatewright`, { body: object });
  if (status < 300 || status === 409) return;
  throw new Error(`failed to create ${object.kind} ${object.metadata.name}: ${body?.message ?? text}`);
}

async function isClusterAdmin(plane: ControlPlane, user: string): Promise<boolean> {
  const spec = { user, resourceAttributes: { verb: "*", group: "*", resource: "*" } };
  const { body } = await plane.request("/apis/authorization.k8s.io/v1/subjectaccessreviews", { body: { spec } });
  return body?.status?.allowed === true;
}
