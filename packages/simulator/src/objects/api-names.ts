/** Returns an `apiVersion` such as `apps/v1`, or `v1` for the core group. */
export function toApiVersion(group: string, version: string | undefined): string {
  return [group, version].filter(Boolean).join("/");
}

/**
 * Splits a resource key without a subresource, such as `apps/v1/deployments`. Unlike `parseResourceKey`, it accepts any
 * version name.
 */
export function splitResourceKey(key: string): { group: string; version: string; resource: string } {
  const [resource = "", version = "", group = ""] = key.split("/").toReversed();
  return { group, version, resource };
}

/** Returns the version in an `apiVersion`, such as `v1` in `apps/v1`. */
export function getVersion(apiVersion: string): string {
  return apiVersion.slice(apiVersion.indexOf("/") + 1);
}
