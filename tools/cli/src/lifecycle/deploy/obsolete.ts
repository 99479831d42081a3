import type { KubernetesObject } from "@gatewright/core";
import { deleteObject, describe, findTool, listOwn } from "../own-objects.ts";
import { getTemplate, type Installed } from "./installed.ts";
import { type Run, say } from "./run.ts";

/** Lists the server's objects and webhook configurations that the release no longer has. */
export async function listObsolete(run: Run, { configurations }: Installed): Promise<KubernetesObject[]> {
  const { server, objects, registration } = run.release;
  const wanted = new Set(objects.map(describe));
  const unlisted: string[] = [];
  const own = await listOwn(run.connection, server, (kind, error) => {
    // Don't require more permissions than kubectl does.
    if (error.status !== 403) throw error;
    unlisted.push(kind);
  });
  if (unlisted.length > 0) {
    say(run, `warning: obsolete objects may stay, because you can't list: ${unlisted.toSorted().join(", ")}`);
  }
  return [
    ...configurations.filter(({ metadata }) => metadata.name !== registration.settings.name),
    ...own.filter((object) => !wanted.has(describe(object))),
  ].filter((object) => findTool(object) === undefined);
}

/** Leaves out the ConfigMaps that a ReplicaSet mounts, because Kubernetes can still start Pods from it. */
export async function withoutMounted(
  { connection, release }: Run,
  objects: readonly KubernetesObject[],
): Promise<KubernetesObject[]> {
  const { items } = await connection.list("apps/v1/replicasets", { namespace: release.server.namespace });
  const volumes = items.flatMap((replicaSet) => getTemplate(replicaSet).spec?.volumes ?? []);
  const mounted = new Set(volumes.map(({ configMap }) => configMap?.name));
  return objects.filter(({ kind, metadata }) => kind !== "ConfigMap" || !mounted.has(metadata?.name));
}

export async function prune({ connection, terminal }: Run, objects: readonly KubernetesObject[]): Promise<void> {
  for (const object of objects) {
    // The ClusterRole and its binding own the webhook configurations, which must not go with them.
    await deleteObject(connection, object, object.kind.startsWith("ClusterRole") ? "Orphan" : "Background");
    terminal.stdout.write(`delete  ${describe(object)}\n`);
  }
}
