import type { ClusterError } from "../errors.ts";
import type { DeclaredRead } from "./cluster.ts";
import type { CallOptions, ClusterConnection } from "./connection.ts";

/**
 * Returns a function for the `catch` of a call. The function resolves if the call failed because the cluster does not
 * have an optional resource. It throws all other errors again, such as 403 for a missing right.
 */
export function ignoreNotInstalled(
  { resource, optional }: Pick<DeclaredRead, "resource" | "optional">,
  connection: Pick<ClusterConnection, "listResources">,
  options: CallOptions = {},
): (error: unknown) => Promise<undefined> {
  return async (error) => {
    const { code, status } = (error ?? {}) as Partial<ClusterError>;
    if (!optional || code !== "GW_CLUSTER" || status !== 404) throw error;
    // The API server also answers 404 for a namespace that is missing or unnecessary. This mistake must stay an error.
    const slash = resource.lastIndexOf("/");
    const served = await connection.listResources(resource.slice(0, slash), options);
    if (served.includes(resource.slice(slash + 1))) throw error;
    return undefined;
  };
}
