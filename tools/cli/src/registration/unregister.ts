import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import {
  belongsToInstallation,
  CONFIGURATIONS,
  CONVERSIONS_REMAIN_WARNING,
  INSTALLATION_ANNOTATION,
  listConvertedCrds,
  type RemovedConfiguration,
  removeConfigurations,
  setUnregistered,
} from "@gatewright/kubernetes/registration";
import { DEFAULT_NAME, getDefaultNamespace } from "../arguments/cluster.ts";
import { readServerNames } from "../arguments/server-names.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** Names with which `gatewright unregister` finds the webhook configurations of a server. */
export interface InstallationNames {
  /** Name of both webhook configurations. */
  readonly name: string;
  /** `namespace/deployment`. Undefined matches all installations. */
  readonly installation: string | undefined;
}

export interface UnregisterResult {
  readonly deleted: readonly RemovedConfiguration[];
  /** Whether an annotation on the Deployment now prevents servers from registering the webhooks again. */
  readonly isMarked: boolean;
  /** Errors that did not prevent the deletion. */
  readonly notes: readonly string[];
}

/**
 * Reads the webhook configurations that `gatewright unregister` deletes.
 *
 * @throws CommandError if they belong to another installation or were not created by Gatewright
 */
async function readOwnConfigurations(
  connection: Pick<ClusterConnection, "get">,
  { name, installation }: InstallationNames,
): Promise<KubernetesObject[]> {
  const configurations: KubernetesObject[] = [];
  for (const resource of Object.values(CONFIGURATIONS)) {
    const configuration = await connection.get(resource, name);
    if (configuration === undefined) continue;
    // Without an installation, this only checks that Gatewright created the configuration.
    if (!belongsToInstallation(configuration, undefined)) {
      const message = `${configuration.kind} ${name} was not created by Gatewright and was not deleted\nto delete it, run kubectl delete ${configuration.kind.toLowerCase()} ${name}`;
      throw new CommandError(message, exitCodes.rejected);
    }
    if (!belongsToInstallation(configuration, installation)) {
      const owner = configuration.metadata?.annotations?.[INSTALLATION_ANNOTATION];
      const message = `${configuration.kind} ${name} belongs to the installation ${owner}, not to ${installation}, and was not deleted\nto delete it, run gatewright unregister --name ${name}, or correct deployment.namespace and deployment.name in the file`;
      throw new CommandError(message, exitCodes.rejected);
    }
    configurations.push(configuration);
  }
  return configurations;
}

/**
 * Deletes the webhook configurations of a server. Before that, sets an annotation on the server's Deployment, so that
 * the server does not register its webhooks again.
 *
 * @param options - with `dryRun`, only finds the configurations and changes nothing
 * @throws CommandError if the configurations belong to another installation or were not created by Gatewright
 */
export async function unregister(
  connection: ClusterConnection,
  target: InstallationNames,
  { dryRun = false }: { readonly dryRun?: boolean } = {},
): Promise<UnregisterResult> {
  const { name, installation } = target;
  const configurations = await readOwnConfigurations(connection, target);
  if (dryRun) {
    return { deleted: configurations.map(({ kind }) => ({ kind, name })), isMarked: false, notes: [] };
  }
  const notes: string[] = [];
  let isMarked = false;
  const owner = configurations[0]?.metadata?.annotations?.[INSTALLATION_ANNOTATION] ?? installation;
  const [namespace = "", deployment = ""] = (owner ?? `${getDefaultNamespace(name)}/${name}`).split("/");
  try {
    isMarked = await setUnregistered(connection, { namespace, deployment }, true);
    if (!isMarked && configurations.length > 0) {
      notes.push("if a server without a Deployment is still running, stop it, or it will register its webhooks again");
    }
  } catch (error) {
    // Report the failure, but still delete the configurations.
    const { message } = error as Error;
    notes.push(`the server may register its webhooks again, because its Deployment cannot be changed (${message})`);
  }
  return { deleted: await removeConfigurations(connection, name, installation), isMarked, notes };
}

/** Returns a note if CustomResourceDefinitions still call the server for conversions. */
export async function describeConversions(
  connection: Pick<ClusterConnection, "list">,
  { name, installation }: InstallationNames,
): Promise<string[]> {
  // The webhooks are unregistered, so an error here must not fail the command.
  const crds = await listConvertedCrds(connection, name, installation).catch(() => []);
  return crds.length === 0
    ? []
    : [`${crds.map(({ metadata }) => metadata?.name).join(", ")}: ${CONVERSIONS_REMAIN_WARNING}`];
}

/**
 * Returns the name of the only server with registered webhooks, for when neither a configuration file nor a flag
 * selects one. Returns the default name if there is none.
 *
 * @throws CommandError if several servers have registered webhooks
 */
export async function findOnlyServer(connection: Pick<ClusterConnection, "list">): Promise<string> {
  const lists = await Promise.all(
    Object.values(CONFIGURATIONS).map((resource) =>
      connection.list(resource, { labelSelector: "app.kubernetes.io/managed-by=gatewright" }),
    ),
  );
  const names = new Set(lists.flatMap(({ items }) => items.map(({ metadata }) => metadata?.name)));
  if (names.size <= 1) return [...names][0] ?? DEFAULT_NAME;
  const message = `the cluster has the webhook configurations of several servers, and nothing was deleted: ${[...names].join(", ")}\nto select one, run gatewright unregister --name NAME, or use -c FILE`;
  throw new CommandError(message, exitCodes.wrongUsage);
}

/**
 * Reads the name of a server and of its webhook configurations from a configuration file, even if other settings in
 * this file are invalid.
 *
 * @throws CommandError if the file cannot be read or is not YAML
 */
export async function readInstallationNames(
  terminal: Pick<Terminal, "cwd">,
  config: string,
): Promise<InstallationNames> {
  const file = await readServerNames(terminal, config).catch((error: CommandError) => {
    const message = `${error.message}\nto use another file, use -c FILE; without a file, run gatewright unregister --name NAME`;
    throw new CommandError(message, error.exitCode);
  });
  const { name = DEFAULT_NAME, namespace = getDefaultNamespace(name) } = file.deployment ?? {};
  // Without `deployment`, match any installation: the server may run locally, in its kubeconfig's namespace.
  const installation = file.deployment == null ? undefined : `${namespace}/${name}`;
  return { name: (file.registration || {}).name ?? name, installation };
}
