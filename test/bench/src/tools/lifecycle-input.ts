import { Readable } from "node:stream";
import type { ControlPlane } from "@gatewright/testing/control-plane";

const RBAC = "/apis/rbac.authorization.k8s.io/v1";

/** Returns a configuration with one policy in each webhook. */
export function createConfig(name: string, webhooks: number, plugin: object): object {
  const entries = Array.from({ length: webhooks }, (_, index) => [`hook-${index}.example.com`, { plugins: [plugin] }]);
  return { deployment: { name, image: "example.com/hook:1" }, webhooks: Object.fromEntries(entries) };
}

/**
 * Creates what namespace-tenancy keeps for each tenant, unless it exists: the Namespace with its owners' RoleBinding,
 * and an approval and a name record in the server's namespace.
 */
export async function createTenants(plane: ControlPlane, serverNamespace: string, count: number): Promise<void> {
  const create = async (path: string, body: object): Promise<void> => {
    const { status, text } = await plane.request(path, { body });
    if (status !== 201 && status !== 409) throw new Error(`the API server returned ${status}: ${text}`);
  };
  const createTenant = async (name: string): Promise<void> => {
    const annotations = { "tenancy.gatewright.dev/owners": JSON.stringify([name]) };
    await create("/api/v1/namespaces", { metadata: { name, annotations } });
    await create(`${RBAC}/namespaces/${name}/rolebindings`, {
      metadata: { name: "gatewright-owners", labels: { "app.kubernetes.io/managed-by": "gatewright" } },
      roleRef: { kind: "ClusterRole", name: "admin" },
      subjects: [{ kind: "User", name }],
    });
    await create(`${RBAC}/namespaces/${serverNamespace}/roles`, {
      metadata: {
        name: `gatewright-approval-${name}`,
        labels: { "tenancy.gatewright.dev/approves": name },
        annotations,
      },
      rules: [{ apiGroups: ["tenancy.gatewright.dev"], resources: ["owners"], verbs: ["approve"] }],
    });
    await create(`/apis/coordination.k8s.io/v1/namespaces/${serverNamespace}/leases`, {
      metadata: { name: `gatewright-name.${name}`, labels: { "tenancy.gatewright.dev/creator-id": name } },
      spec: { holderIdentity: name },
    });
  };
  const names = Array.from({ length: count }, (_, index) => `team-${index}`);
  await Readable.from(names).forEach(createTenant, { concurrency: 20 });
}
