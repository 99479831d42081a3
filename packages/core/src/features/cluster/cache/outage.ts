import { ClusterError, getClusterErrorFields } from "../../../diagnostics/errors.ts";
import type { DeclaredRead } from "../../../plugin/cluster.ts";

/**
 * Thrown when the API server temporarily can't serve an optional or third-party resource. The cause is external and
 * affects all replicas alike, so it must not make a replica unready.
 */
export class OutageError extends ClusterError {}

/** Returns an OutageError if the error of a read shows that such a resource is not available. */
export function toOutageError(
  {
    resource,
    optional,
    isThirdParty,
  }: Pick<DeclaredRead, "resource" | "optional"> & { isThirdParty?: boolean | undefined },
  error: unknown,
): OutageError | undefined {
  if (error instanceof OutageError) return error;
  const { code, status = 0, reason = "", retryAfterSeconds, message } = getClusterErrorFields(error);
  // The API server returns 429 while it cannot fill its own cache of the resource.
  const isOutage = status >= 500 || status === 429 || (optional && reason === "Timeout");
  if (!(optional || isThirdParty) || code !== "GW_CLUSTER" || !isOutage) return undefined;
  return new OutageError(
    `the API server cannot serve the ${optional ? "optional " : ""}resource ${resource}; check its conversion webhook or aggregated API server: ${message}`,
    { status, reason, retryAfterSeconds },
  );
}
