import { connectCluster } from "@gatewright/server";
import type { Arguments } from "./arguments.ts";

/** Not the context's namespace, which could be that of an installation. */
const NAMESPACE = "gatewright-example";
const LEASE_NAMES = ["gatewright-namespace-tenancy", "gatewright-namespace-quota"];

/**
 * Creates the namespace for the demo's Leases in the user's cluster, and returns its name.
 *
 * @throws Error if another server has run one of the reconciling plugins there, before anything is written
 */
export async function prepareLeaseNamespace(cluster: Arguments["cluster"]): Promise<string> {
  const connection = await connectCluster(cluster);
  try {
    const { items } = await connection.list("coordination.k8s.io/v1/leases");
    const commands = items.flatMap(({ metadata: { name = "", namespace = "" } }) =>
      LEASE_NAMES.includes(name) && namespace !== NAMESPACE
        ? `  kubectl delete lease ${name} --namespace ${namespace}`
        : [],
    );
    if (commands.length > 0) {
      throw new Error(
        "Another server runs namespace-tenancy or namespace-quota in this cluster, and the demo would undo its work.\n" +
          `Use another cluster. Only if that server no longer exists, delete its leftover Leases:\n${commands.join("\n")}`,
      );
    }
    if ((await connection.get("v1/namespaces", NAMESPACE)) === undefined) {
      const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: NAMESPACE } };
      await connection.create("v1/namespaces", namespace, { fieldManager: "gatewright-example" });
    }
    return NAMESPACE;
  } finally {
    await connection.close();
  }
}
