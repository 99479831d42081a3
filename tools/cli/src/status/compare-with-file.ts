import { resolve } from "node:path";
import type { ClusterConnection } from "@gatewright/core";
import { CONFIGURATIONS, DEPLOYMENTS, INSTALLATION_ANNOTATION } from "@gatewright/kubernetes/registration";
import { createAdmissionPolicies } from "../manifests/objects/admission-policies.ts";
import { comparePolicies, listInstalled, toDeleteCommand } from "../manifests/installed-policies.ts";
import { hasServer, inspectConfigFile } from "@gatewright/server/config";
import type { ServerNames } from "../arguments/server-names.ts";
import { toLabelSelector } from "../manifests/objects/metadata.ts";
import type { Terminal } from "../terminal/terminal.ts";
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

const SERVER_RESOURCES =
  "deployments,services,poddisruptionbudgets,networkpolicies,configmaps,resourcequotas,serviceaccounts,roles,rolebindings,clusterroles,clusterrolebindings";

/**
 * Returns rows about the admission policies of an installation, and about objects that were removed from its file but
 * are still active. `kubectl apply` deletes nothing. Each error says what to do.
 */
export async function compareWithFile(
  { cwd }: Pick<Terminal, "cwd">,
  connection: ClusterConnection,
  described: Described,
): Promise<StatusRow[]> {
  const toErrors = (subject: string, problems: readonly string[]) =>
    problems.map((details): StatusRow => ({ subject, status: "error", details }));
  const { name, config, file } = described;
  const policies = await attempt("api-server", async () => {
    const installed = await listInstalled(connection, name);
    const problems = file?.webhooks
      ? comparePolicies(await readPolicies(resolve(cwd, config), file), installed, config)
      : [];
    const count = installed.filter(({ policyName }) => policyName === undefined).length;
    if (problems.length > 0 || count === 0) return toErrors("api-server", problems);
    return [{ subject: "api-server", status: "ok", details: `admission policies: ${count}` }];
  });
  if (!file?.webhooks) return policies;
  const find = hasServer(file) ? findRemovedParts : findRemovedServer;
  const removed = await attempt("removed", async () =>
    toErrors("removed", await find(connection, { ...described, file })),
  );
  return [...policies, ...removed];
}

async function readPolicies(path: string, { webhooks }: ServerNames) {
  const entries = Object.values(webhooks ?? {}).flatMap((webhook) => webhook?.plugins ?? []);
  // The status of a server must not depend on a valid file, or on its plugins.
  if (!entries.some((entry) => entry?.runs === "api-server")) return [];
  const config = await inspectConfigFile(path, { importPlugin: (name) => import(name) });
  return (await createAdmissionPolicies(config)).objects;
}

/** Finds the server of an installation whose file now has only admission policies. */
async function findRemovedServer(connection: ClusterConnection, { name, config }: Described): Promise<string[]> {
  const labelSelector = toLabelSelector({ name });
  // Without `deployment`, the file no longer has the namespace of the server.
  const { items } = await connection.list(DEPLOYMENTS, { labelSelector });
  const configurations = await listRegistered(connection, name);
  const registered = new Set(configurations.map(({ metadata }) => metadata?.name));
  return [
    ...[...registered].map(
      (registeredName) =>
        `${config} has no server, but its webhooks are still registered: run gatewright unregister --name ${registeredName}`,
    ),
    ...items.map(
      ({ metadata }) =>
        `${config} has no server, but Deployment ${metadata?.namespace}/${metadata?.name} still exists: run kubectl delete ${SERVER_RESOURCES} --namespace ${metadata?.namespace} --selector ${labelSelector}`,
    ),
  ];
}

/** Finds the webhook configurations with a former `registration.name`, and a NetworkPolicy that was turned off. */
async function findRemovedParts(
  connection: ClusterConnection,
  { name, namespace, config, file }: Described,
): Promise<string[]> {
  const problems: string[] = [];
  const registered = (await listRegistered(connection, name)).filter(
    ({ metadata }) => metadata?.annotations?.[INSTALLATION_ANNOTATION] === `${namespace}/${name}`,
  );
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

/** Lists the webhook configurations of the installations with this name, in any namespace. */
async function listRegistered(connection: ClusterConnection, name: string) {
  const labelSelector = "app.kubernetes.io/managed-by=gatewright";
  const lists = await Promise.all(
    Object.values(CONFIGURATIONS).map((resource) => connection.list(resource, { labelSelector })),
  );
  return lists
    .flatMap(({ items }) => items)
    .filter(({ metadata }) => metadata?.annotations?.[INSTALLATION_ANNOTATION]?.endsWith(`/${name}`));
}
