import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { PENDING_ANNOTATION } from "@gatewright/kubernetes/registration";
import type { ServerNames } from "../arguments/server-names.ts";
import { toLabelSelector } from "../manifests/objects/metadata.ts";
import { listConfigurations } from "./read-installation.ts";
import { type StatusRow, tryCheck } from "./status-row.ts";

/** The names of an installation, and its configuration file. */
interface ConfiguredInstallation {
  readonly name: string;
  readonly namespace: string;
  /** The path of the file, as the user typed it. */
  readonly config: string;
  /** Undefined if no file describes this installation. */
  readonly file: ServerNames | undefined;
}

/**
 * Returns an error row for objects that were removed from the configuration file but are still active, because
 * `kubectl apply` deletes nothing. Each row includes the command that deletes them, if that is safe.
 */
export async function compareWithFile(
  connection: ClusterConnection,
  installation: ConfiguredInstallation,
): Promise<StatusRow[]> {
  if (!installation.file?.webhooks) return [];
  return tryCheck("removed", async () => {
    const problems = await describeObsoleteObjects(connection, installation);
    return problems.map((details): StatusRow => ({ subject: "removed", status: "error", details }));
  });
}

/** Describes the webhook configurations with a former `registration.name`, and a NetworkPolicy that was turned off. */
async function describeObsoleteObjects(
  connection: ClusterConnection,
  { name, namespace, config, file }: ConfiguredInstallation,
): Promise<string[]> {
  const problems: string[] = [];
  const registered = await listConfigurations(connection, `${namespace}/${name}`);
  const currentName = (file?.registration || {}).name ?? name;
  const obsolete = registered.filter(({ metadata }) => metadata?.name !== currentName);
  const current = registered.filter(({ metadata }) => metadata?.name === currentName);
  // Don't suggest deleting the old configurations until the new name is registered: they're the only protection.
  if (obsolete.length > 0 && current.length > 0) {
    const isPending = current.some(({ metadata }) => metadata.annotations?.[PENDING_ANNOTATION] !== undefined);
    const advice = isPending
      ? `keep them while the registration of "${currentName}" is pending, and run gatewright register`
      : `run ${toDeleteCommand(obsolete)}`;
    problems.push(`webhook configurations that are not in ${config} are still registered: ${advice}`);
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

function toDeleteCommand(objects: readonly KubernetesObject[]): string {
  return `kubectl delete ${objects.map(({ kind, metadata }) => `${kind.toLowerCase()}/${metadata?.name}`).join(" ")}`;
}
