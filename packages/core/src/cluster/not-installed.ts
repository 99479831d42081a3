import type { ClusterError } from "../errors.ts";
import { formatResourceKey, parseResourceKey } from "../k8s/resource.ts";
import { findResourceIssue } from "../k8s/resource-issues.ts";
import type { Logger } from "../logger.ts";
import { closestMatch } from "../suggest.ts";
import type { DeclaredRead } from "./cluster.ts";
import type { CallOptions, ClusterConnection } from "./connection.ts";
import { toOutageError } from "./outage.ts";

/**
 * Returns a function for the `catch` of a call. The function resolves if the call failed because the cluster does not
 * have an optional resource. It throws all other errors again, such as 403 for a missing permission.
 */
export function ignoreNotInstalled(
  { resource, optional }: Pick<DeclaredRead, "resource" | "optional">,
  connection: Pick<ClusterConnection, "listResources">,
  options: CallOptions = {},
): (error: unknown) => Promise<undefined> {
  return async (error) => {
    const { code, status } = (error ?? {}) as Partial<ClusterError>;
    if (!optional || code !== "GW_CLUSTER" || status !== 404)
      throw toOutageError({ resource, optional }, error) ?? error;
    // The API server also returns 404 for a namespace that is missing or unnecessary. That must stay an error.
    const slash = resource.lastIndexOf("/");
    const served = await connection.listResources(resource.slice(0, slash), options);
    if (served.includes(resource.slice(slash + 1))) throw error;
    return undefined;
  };
}

/**
 * Warns if the cluster does not have an optional resource, and its name looks like a typo. This is no error: two CRDs
 * can have similar names, and a newer Kubernetes can have more resources. Never rejects.
 */
export async function checkOptionalResource(
  resource: string,
  connection: Pick<ClusterConnection, "listResources">,
  log: Logger,
): Promise<void> {
  const parts = parseResourceKey(resource);
  if (parts === undefined) return;
  try {
    const served = await connection.listResources(resource.slice(0, resource.lastIndexOf("/")));
    if (served.includes(parts.resource)) return;
    const similar = closestMatch(parts.resource, served);
    const reason =
      similar === undefined
        ? findResourceIssue(parts)?.problem
        : `the cluster has "${formatResourceKey({ ...parts, resource: similar })}"`;
    if (reason === undefined) return;
    const message = "an optional resource was not found and its name may be misspelled; check the key in `reads`";
    log.warn({ resource, reason }, message);
  } catch (err) {
    log.debug({ resource, err }, "cannot check the name of the optional resource");
  }
}
