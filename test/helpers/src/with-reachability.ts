import { type ClusterConnection, ClusterError } from "@gatewright/core";
import { REACHED } from "@gatewright/core/config";

/**
 * Returns a connection on which the registration's reachability check has the given result, for tests that register
 * webhooks without a server. All other calls go to `connection`.
 */
export function withReachability(connection: ClusterConnection, isReachable: boolean): ClusterConnection {
  const create: ClusterConnection["create"] = async (resource, object, options) => {
    const name = object.metadata?.labels?.["gatewright.dev/reachability-check"];
    if (name === undefined) return connection.create(resource, object, options);
    const message = `failed calling webhook "${name}.reachable.gatewright.dev": connection refused`;
    if (!isReachable) throw new ClusterError(message, { status: 500, reason: "InternalError" });
    options.onWarning?.(REACHED);
    return object;
  };
  // Use a proxy instead of a copy, because tests replace the connection's methods later.
  return new Proxy(connection, { get: (target, key) => (key === "create" ? create : Reflect.get(target, key)) });
}
