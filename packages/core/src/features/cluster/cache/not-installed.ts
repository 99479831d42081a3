import { getClusterErrorFields } from "../../../diagnostics/errors.ts";
import type { Logger } from "../../../diagnostics/logger.ts";
import { findClosestMatch } from "../../../diagnostics/suggest.ts";
import { formatResourceKey, parseResourceKey, splitResourceKey, toApiVersion } from "../../../k8s/resource.ts";
import { findResourceIssue } from "../../../k8s/resource-issues.ts";
import type { DeclaredRead } from "../../../plugin/cluster.ts";
import type { CallOptions, ClusterConnection } from "../../../plugin/connection.ts";
import { OutageError, toOutageError } from "./outage.ts";

/**
 * Returns a `catch` handler that swallows the error if an optional resource isn't installed. It rethrows all other
 * errors, such as 403 for a missing permission. An outage of an optional resource is rethrown as an `OutageError`.
 */
export function ignoreNotInstalled(
  { resource, optional }: Pick<DeclaredRead, "resource" | "optional">,
  connection: Pick<ClusterConnection, "listResources">,
  options: CallOptions = {},
): (error: unknown) => Promise<undefined> {
  return async (error) => {
    const { code, status } = getClusterErrorFields(error);
    if (!optional || code !== "GW_CLUSTER" || status !== 404) {
      throw toOutageError({ resource, optional }, error) ?? error;
    }
    // A call that wrongly includes or omits a namespace also gets a 404, so confirm with discovery.
    const { group, version, resource: plural } = splitResourceKey(resource);
    const served = await connection.listResources(toApiVersion(group, version), options);
    if (served.includes(plural)) throw error;
    return undefined;
  };
}

/** Returns whether an error is a 404 for the URL as a whole. The 404 for a missing object has the object's name. */
export function isUnknownPath(error: unknown): boolean {
  const { code, status, cause } = getClusterErrorFields(error);
  const name = (cause as { details?: { name?: string } } | undefined)?.details?.name;
  return code === "GW_CLUSTER" && status === 404 && !name;
}

/** Returns the keys of a resource in all versions that the cluster serves, such as `example.com/v2/widgets`. */
export async function listServedKeys(
  resource: string,
  connection: Pick<ClusterConnection, "listResources" | "listVersions">,
  options: CallOptions,
): Promise<string[]> {
  const { group = "", resource: plural = "" } = parseResourceKey(resource) ?? {};
  // The core group has only one version.
  if (group === "") return [];
  const keys: string[] = [];
  for (const version of await connection.listVersions(group, options)) {
    const plurals = await connection.listResources(`${group}/${version}`, options);
    if (plurals.includes(plural)) keys.push(`${group}/${version}/${plural}`);
  }
  return keys;
}

/** Creates the error for objects that may exist, but in another version. It isn't a 404, which plugins take for gone. */
export function createUnservedError(resource: string, servedKeys: readonly string[], cause?: unknown): OutageError {
  const message =
    `the API server didn't find ${resource}, but serves ${servedKeys.join(" and ")}, so the objects may still exist: ` +
    "use a served version, and pass a namespace only for a namespaced resource";
  return new OutageError(message, { status: 503, reason: "ServiceUnavailable", cause });
}

/**
 * Warns if an optional resource isn't installed and its name looks like a typo. It's only a warning, because CRDs can
 * have similar names and newer Kubernetes versions add resources. Never rejects.
 */
export async function warnIfMisspelled(
  resource: string,
  connection: Pick<ClusterConnection, "listResources">,
  log: Logger,
): Promise<void> {
  const parts = parseResourceKey(resource);
  if (parts === undefined) return;
  try {
    const served = await connection.listResources(toApiVersion(parts.group, parts.version));
    if (served.includes(parts.resource)) return;
    const similar = findClosestMatch(parts.resource, served);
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
