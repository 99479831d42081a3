import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { CONFIGURATIONS, INSTALLATION_ANNOTATION } from "@gatewright/kubernetes/registration";
import type { ServerNames } from "../arguments/server-names.ts";
import { toLabelSelector } from "../manifests/objects/metadata.ts";
import { attempt, type StatusRow } from "./read-status.ts";

/** The names of an installation, and its configuration file. */
interface Described {
  readonly name: string;
  readonly namespace: string;
  /** The path of the file, as the user has given it. */
  readonly config: string;
  /** Undefined if no file describes this installation. */
  readonly file: ServerNames | undefined;
}

/**
 * Returns an error row for objects that were removed from the configuration file but are still active, because
 * `kubectl apply` deletes nothing. Each row includes the command that deletes them.
 */
export async function compareWithFile(connection: ClusterConnection, described: Described): Promise<StatusRow[]> {
  if (!described.file?.webhooks) return [];
  return attempt("removed", async () => {
    const problems = await findRemovedParts(connection, described);
    return problems.map((details): StatusRow => ({ subject: "removed", status: "error", details }));
  });
}

/** Finds the webhook configurations with a former `registration.name`, and a NetworkPolicy that was turned off. */
async function findRemovedParts(
  connection: ClusterConnection,
  { name, namespace, config, file }: Described,
): Promise<string[]> {
  const problems: string[] = [];
  const registered = await listRegistered(connection, `${namespace}/${name}`);
  const renamed = registered.filter(({ metadata }) => metadata?.name !== (file?.registration?.name ?? name));
  // Until the new name is registered, the old configurations are the only protection.
  if (renamed.length > 0 && renamed.length < registered.length) {
    problems.push(
      `webhook configurations that are not in ${config} are still registered: run ${toDeleteCommand(renamed)}`,
    );
  }
  if (file?.deployment?.networkPolicy?.enabled === false) {
    const { items } = await connection.list("networking.k8s.io/v1/networkpolicies", {
      namespace,
      labelSelector: toLabelSelector({ name }),
    });
    if (items.length > 0) {
      problems.push(
        `${config} has no NetworkPolicy, but the old one still applies: run ${toDeleteCommand(items)} --namespace ${namespace}`,
      );
    }
  }
  return problems;
}

/** Lists the webhook configurations of an installation, such as `gatewright-system/gatewright`. */
async function listRegistered(connection: ClusterConnection, installation: string) {
  const labelSelector = "app.kubernetes.io/managed-by=gatewright";
  const lists = await Promise.all(
    Object.values(CONFIGURATIONS).map((resource) => connection.list(resource, { labelSelector })),
  );
  return lists
    .flatMap(({ items }) => items)
    .filter(({ metadata }) => metadata?.annotations?.[INSTALLATION_ANNOTATION] === installation);
}

function toDeleteCommand(objects: readonly KubernetesObject[]): string {
  return `kubectl delete ${objects.map(({ kind, metadata }) => `${kind.toLowerCase()}/${metadata?.name}`).join(" ")}`;
}
