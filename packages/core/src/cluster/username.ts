import type { ClusterConnection } from "./connection.ts";

const CALL_MS = 5_000;

/** Returns a function that asks the API server for this server's own user name, and remembers the name. */
export function createUsername(connection: Pick<ClusterConnection, "username">): () => Promise<string> {
  let known: Promise<string> | undefined;
  return () =>
    (known ??= connection.username({ timeoutMs: CALL_MS }).catch((error: unknown) => {
      known = undefined;
      throw error;
    }));
}
