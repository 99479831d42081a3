import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { belongsToInstallation, DEPLOYMENTS, readConfigurations } from "@gatewright/kubernetes/registration";
import { listConfigurations } from "../../status/read-installation.ts";
import { describe, findTool, getResource, isRbac, listOwn, selectOwn } from "../own-objects.ts";
import { hasSelectorLabels, selectManaged } from "./managed.ts";
import { isApproval, type NamedServer, readState, type State } from "./state.ts";

/** What an uninstall deletes, in this order. */
export interface UninstallPlan {
  readonly configurations: readonly KubernetesObject[];
  /** The Deployment with the server's name, which is also in `workload` if it's ours. */
  readonly deployment: KubernetesObject | undefined;
  /** The ServiceAccount with the server's name, regardless of its owner. */
  readonly serviceAccount: KubernetesObject | undefined;
  /** The objects of the manifests, except the Namespace, roles and bindings. */
  readonly workload: readonly KubernetesObject[];
  readonly state: State;
  /**
   * Roles and bindings. They go last, because a second run reads from them what the server may grant, and the names of
   * its keys. Without the ServiceAccount, they grant nothing.
   */
  readonly rbac: readonly KubernetesObject[];
  /** The server's objects that stay, because a tool still manages them. */
  readonly managed: readonly KubernetesObject[];
}

/** Finds a server's objects in the cluster, because the file may have changed since it was installed. */
export async function planUninstall(connection: ClusterConnection, server: NamedServer): Promise<UninstallPlan> {
  const [configurations, deployment, serviceAccount, own] = await Promise.all([
    listOwnConfigurations(connection, server),
    connection.get(DEPLOYMENTS, server.name, { namespace: server.namespace }),
    connection.get(getResource({ kind: "ServiceAccount" }), server.name, { namespace: server.namespace }),
    listOwn(connection, server),
  ]);
  const found = [...configurations, ...own];
  const managed = selectManaged(found);
  const deleted = own.filter((object) => !managed.includes(object));
  const rbac = deleted.filter(isRbac);
  return {
    configurations,
    deployment,
    serviceAccount,
    managed,
    workload: deleted.filter((object) => !isRbac(object)),
    state: await readState(connection, server, found),
    // The garbage collector deletes the ClusterRole with its binding, so the Roles must be gone by then.
    rbac: rbac.toSorted((a, b) => Number(a.kind.startsWith("Cluster")) - Number(b.kind.startsWith("Cluster"))),
  };
}

/** Lists the webhook configurations of a server, including those of an earlier `registration.name`. */
export async function listOwnConfigurations(
  connection: ClusterConnection,
  { name, namespace, registrationName = name }: NamedServer,
): Promise<KubernetesObject[]> {
  // Also read them by name, as `unregister` does, because a tool that applies them may replace our label.
  const [labeled, named] = await Promise.all([
    listConfigurations(connection),
    readConfigurations(connection, registrationName),
  ]);
  const found = [...labeled, ...Object.values(named).filter((configuration) => configuration !== undefined)];
  const own = found.filter((configuration) => belongsToInstallation(configuration, `${namespace}/${name}`));
  return [...new Map(own.map((configuration) => [describe(configuration), configuration])).values()];
}

export function listDeletions({ configurations, workload, state, rbac }: UninstallPlan): KubernetesObject[] {
  return [...configurations, ...workload, ...state.objects, ...rbac];
}

/** Returns why the installation isn't ours to delete. While it exists, it may need the other objects. */
export function findOtherOwner(plan: UninstallPlan, server: NamedServer): string | undefined {
  const { deployment, serviceAccount, configurations, managed } = plan;
  // If there's nothing to delete, a ServiceAccount with other labels is another application's.
  const isServers = serviceAccount && (hasSelectorLabels(serviceAccount, server) || listDeletions(plan).length > 0);
  const tool =
    findTool(deployment) ??
    findTool(isServers ? serviceAccount : undefined) ??
    // Webhooks can't stay like other objects, because they would fail without the server.
    findTool(configurations.find((configuration) => managed.includes(configuration)));
  if (tool !== undefined) return `${tool}: uninstall it there, and then run this command to delete what is left`;
  if (deployment === undefined || selectOwn([deployment], server).length > 0) return undefined;
  return `${describe(deployment)} doesn't have the labels of gatewright manifests. If it's the server, run gatewright unregister, delete it the way you installed it, and then run this command to delete its keys`;
}

/** Returns a line for each object that is deleted, and for what a user might expect to be deleted but stays. */
export function formatPlan(plan: UninstallPlan, { namespace }: NamedServer): string[] {
  const { configurations, workload, state, rbac } = plan;
  const approvals = state.objects.filter(isApproval).length;
  const deleted = [
    ...[...configurations, ...workload, ...state.objects.filter((object) => !isApproval(object))].map(describe),
    ...(approvals === 0 ? [] : [`${approvals} ${approvals === 1 ? "Role" : "Roles"} with approvals in ${namespace}`]),
    ...rbac.map(describe),
  ];
  return [
    ...deleted.map((text) => `delete  ${text}`),
    `keep    Namespace ${namespace}, and all other objects that plugins have created`,
    ...formatKept(state, plan.managed),
  ];
}

export function formatKept({ kept, otherSecrets, neighbour }: State, managed: readonly KubernetesObject[]): string[] {
  return [
    ...[...managed.map((object) => ({ object, reason: findTool(object) })), ...kept].map(
      ({ object, reason }) =>
        `keep    ${describe(object)}, because ${reason?.replace(`manages ${describe(object)}`, "manages it")}`,
    ),
    ...otherSecrets.map((secret) => `keep    ${describe(secret)}, which doesn't have this server's name`),
    ...(neighbour ? [`keep    plugins' Roles and Leases, because another server may use them (${neighbour})`] : []),
  ];
}
