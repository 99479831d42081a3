import type { ClusterConnection } from "@gatewright/core";
import { getReachabilityAdvice, type LiveCrd } from "@gatewright/kubernetes/registration";

/** Longer than the 30 s for which an API server waits for a conversion. */
const TIMEOUT_MS = 35_000;

/**
 * Reads one object of a CustomResourceDefinition in each served version, so that the API server calls the webhook. This
 * also works after `gatewright unregister`.
 *
 * @throws ClusterError if the objects cannot be read for another reason, such as a missing RBAC permission
 */
export async function checkConversion(
  connection: Pick<ClusterConnection, "list">,
  { metadata, spec, status }: LiveCrd,
): Promise<{ status: "ok" | "error"; details: string }> {
  const [plural, ...group] = (metadata?.name ?? "").split(".");
  const toResource = (version: string) => `${group.join(".")}/${version}/${plural}`;
  const versions = (spec?.versions ?? []).filter(({ served }) => served).map(({ name }) => name);
  const { storedVersions = [] } = status ?? {};
  const versionToList = versions.find((version) => storedVersions.includes(version)) ?? versions[0];
  const hasSingleVersion = new Set([...versions, ...storedVersions]).size === 1;
  if (versionToList === undefined || hasSingleVersion) {
    return { status: "ok", details: "registered, but not called, because no second version is served" };
  }
  try {
    const options = { limit: 1, timeoutMs: TIMEOUT_MS };
    const { items, resourceVersion } = await connection.list(toResource(versionToList), options);
    const { name, namespace } = items[0]?.metadata ?? {};
    if (name === undefined) {
      return { status: "ok", details: "registered, but not called, because there are no objects" };
    }
    // Only this kind of read bypasses the API server's cache of converted objects. Since Kubernetes 1.38, a get doesn't.
    for (const version of versions) {
      await connection.list(toResource(version), { ...options, namespace, name, resourceVersion });
    }
    return { status: "ok", details: `the API server can read an object as ${versions.join(", ")}` };
  } catch (error) {
    const failure = parseConversionFailure(error as Error);
    if (failure === undefined) throw error;
    const { state, reason } = failure;
    return {
      status: "error",
      details: state === "unreachable" ? `${reason}. ${getReachabilityAdvice(reason)}` : reason,
    };
  }
}

/**
 * Returns how a conversion has failed, or undefined for any other error. This has to parse the message, because the API
 * server gives these errors no code (`Convert` in apiextensions-apiserver/pkg/apiserver/conversion/webhook_converter.go).
 */
function parseConversionFailure({ message }: Error): { state: "unreachable" | "failed"; reason: string } | undefined {
  const [reason] = /conversion webhook for .*/s.exec(message) ?? [];
  if (reason === undefined) return undefined;
  // Go's HTTP client starts its errors with the method and URL: `Post "https://…": dial tcp …`.
  return { state: reason.includes('Post "') ? "unreachable" : "failed", reason };
}
