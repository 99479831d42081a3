/** Returns the version in an `apiVersion`, such as `v1` in `apps/v1`. */
export function getVersion(apiVersion: string): string {
  return apiVersion.slice(apiVersion.indexOf("/") + 1);
}
