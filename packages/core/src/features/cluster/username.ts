import type { ClusterConnection } from "../../plugin/connection.ts";

const TIMEOUT_MS = 5_000;

/** Returns a function that looks up this server's username. It caches the result, but not a failure. */
export function createUsernameLookup(connection: Pick<ClusterConnection, "username">): () => Promise<string> {
  let cached: Promise<string> | undefined;
  return () =>
    (cached ??= connection.username({ timeoutMs: TIMEOUT_MS }).catch((error: unknown) => {
      cached = undefined;
      throw error;
    }));
}
