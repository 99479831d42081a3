import { type ClusterConnection, ClusterError, type KubernetesObject } from "@gatewright/core";
import type { ObjectListOptions } from "@gatewright/core/cluster";

const PAGE_SIZE = 100;
// An API server under load can need minutes.
const PAGE_TIMEOUT_MS = 300_000;

/**
 * Yields the objects of a resource, and reads the next page only when it is needed. Yields nothing for a resource that
 * the cluster does not have.
 */
export async function* listInPages(
  connection: Pick<ClusterConnection, "list">,
  resource: string,
  options: Pick<ObjectListOptions, "namespace">,
): AsyncGenerator<KubernetesObject> {
  let continueToken: string | undefined;
  let lastYieldedKey = "";
  let skipThroughKey = "";
  for (;;) {
    const page = await connection
      .list(resource, { ...options, limit: PAGE_SIZE, continue: continueToken, timeoutMs: PAGE_TIMEOUT_MS })
      .catch((error: unknown) => {
        const status = error instanceof ClusterError ? error.status : undefined;
        if (status === 404) return { items: [], continue: undefined };
        if (status === 410 && continueToken !== undefined) return "expired" as const;
        throw error;
      });
    if (page === "expired") {
      // Continue tokens expire after five minutes. Start over, and skip the objects that were already yielded, which
      // works because lists are sorted by namespace and name.
      continueToken = undefined;
      skipThroughKey = lastYieldedKey;
      continue;
    }
    for (const object of page.items) {
      const key = getKey(object);
      if (key <= skipThroughKey) continue;
      lastYieldedKey = key;
      yield object;
    }
    continueToken = page.continue;
    if (continueToken === undefined) return;
  }
}

/**
 * Reads the lists of one resource in several API versions side by side. Yields each object once, as an array with an
 * entry for each list. An entry is undefined if that list lacks the object, for example because it was just deleted.
 */
export async function* mergeLists(
  lists: readonly AsyncIterator<KubernetesObject, void>[],
): AsyncGenerator<(KubernetesObject | undefined)[]> {
  const heads: (KubernetesObject | undefined)[] = lists.map(() => undefined);
  for (;;) {
    for (const [index, list] of lists.entries()) heads[index] ??= (await list.next()).value ?? undefined;
    const [key] = heads.flatMap((object) => (object === undefined ? [] : [getKey(object)])).toSorted();
    if (key === undefined) return;
    const versions = heads.map((object) => (object !== undefined && getKey(object) === key ? object : undefined));
    for (const [index, object] of versions.entries()) if (object !== undefined) heads[index] = undefined;
    yield versions;
  }
}

/** Returns the key by which the API server sorts a list. */
function getKey({ metadata }: KubernetesObject): string {
  return `${metadata?.namespace}/${metadata?.name}`;
}
