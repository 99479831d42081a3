// Finds what a server writes into its namespace while it runs: keys, leader Leases and approvals.

import { isDeepStrictEqual } from "node:util";
import type { ClusterConnection, KubernetesObject, PolicyRule } from "@gatewright/core";
import { certificatePolicyRules } from "@gatewright/kubernetes";
import { getLeaseName, INSTALLATION_ANNOTATION } from "@gatewright/kubernetes/registration";
import { listConfigurations } from "../../status/read-installation.ts";
import { describe, findTool, getResource, type Server, selectOwn } from "../own-objects.ts";
import { readIssuedSecret } from "./issued-secret.ts";
import { hasSelectorLabels } from "./managed.ts";

const SERVER_SELECTOR = "app.kubernetes.io/name=gatewright";

/** A server, with the other names in its configuration file. */
export interface NamedServer extends Server {
  /** `tls.secret.name` */
  readonly secretName?: string | undefined;
  /** `registration.name` */
  readonly registrationName?: string | undefined;
}

export interface State {
  readonly objects: readonly KubernetesObject[];
  /** What would be in `objects` if a tool or another server didn't use it. */
  readonly kept: readonly { readonly object: KubernetesObject; readonly reason: string }[];
  /** Secrets with Gatewright's label and another name, such as that of an operator that embeds Gatewright. */
  readonly otherSecrets: readonly KubernetesObject[];
  /** An object that shows that another server uses the namespace. Then `objects` has no plugin's Roles and Leases. */
  readonly neighbour: string | undefined;
}

/**
 * Lists a server's keys, leader Leases and approvals.
 *
 * @param own - the server's objects. Its Role has the custom names that it runs with, which the file may not have
 */
export async function readState(
  connection: ClusterConnection,
  server: NamedServer,
  own: readonly KubernetesObject[],
): Promise<State> {
  const { name, namespace } = server;
  const list = async (kind: string, labelSelector?: string): Promise<readonly KubernetesObject[]> =>
    (await connection.list(getResource({ kind }), { namespace, labelSelector })).items;
  const [secrets, leases, roles, deployments] = await Promise.all([
    list("Secret", "app.kubernetes.io/managed-by=gatewright"),
    list("Lease"),
    list("Role"),
    list("Deployment", SERVER_SELECTOR),
  ]);
  const names = listStateNames(server, own);
  const keys = secrets.filter(({ metadata }) => names.secrets.has(metadata.name ?? ""));
  const otherSecrets = secrets.filter((secret) => !keys.includes(secret));
  const leaderLeases = leases.filter(isLeaderLease);
  const ownLeases = leaderLeases.filter(({ metadata }) => names.leases.has(metadata.name ?? ""));
  const pluginLeases = leaderLeases.filter(isPluginLease);
  const isKnown = own.length + keys.length + ownLeases.length > 0;
  const [issued, neighbour] = await Promise.all([
    readIssuedSecret(connection, server, isKnown),
    findNeighbour(connection, server, leaderLeases, deployments),
  ]);
  // With its own certificate and manual registration, a server leaves only its plugins' Leases. They count as its
  // trace unless another server has left something too.
  const leftOnlyPluginLeases =
    pluginLeases.length > 0 && pluginLeases.length === leaderLeases.length && otherSecrets.length === 0;
  const hasTrace = isKnown || issued !== undefined || leftOnlyPluginLeases;
  // Plugins' Roles and Leases don't say which server they belong to.
  const shared = hasTrace && neighbour === undefined ? [...roles.filter(isApproval), ...pluginLeases] : [];
  const candidates = [...shared, ...keys, ...(issued === undefined ? [] : [issued]), ...ownLeases];
  const others = [...deployments, ...roles].filter(({ metadata }) => metadata.name !== name);
  const objects: KubernetesObject[] = [];
  const kept: State["kept"][number][] = [];
  for (const object of candidates) {
    const user = isApproval(object) ? undefined : others.find((other) => isUsedBy(object, other, server));
    const reason = findTool(object) ?? (user && `another server uses it (${describe(user)})`);
    if (reason === undefined) objects.push(object);
    else kept.push({ object, reason });
  }
  return { objects, kept, otherSecrets, neighbour };
}

/** Returns whether a Secret or a Lease is named by the Role or the Deployment of another server. */
function isUsedBy(
  { kind, metadata: { name = "" } }: KubernetesObject,
  user: KubernetesObject,
  server: Server,
): boolean {
  if (hasSelectorLabels(user, server)) return false;
  if (user.kind === "Deployment") return kind === "Secret" && listMountedSecrets(user).includes(name);
  const rules = (user as { rules?: PolicyRule[] | null }).rules ?? [];
  const resource = kind === "Secret" ? "secrets" : "leases";
  const isServer = user.metadata.labels?.["app.kubernetes.io/name"] === "gatewright";
  // A hand-written server has other labels, but it must be allowed to update the object, unlike a backup job.
  return rules.some(
    ({ resources, resourceNames, verbs }) =>
      resources?.includes(resource) && resourceNames?.includes(name) && (isServer || verbs?.includes("update")),
  );
}

function listMountedSecrets({ spec }: KubernetesObject): (string | undefined)[] {
  const { template } = spec as { template: { spec: { volumes?: { secret?: { secretName?: string } }[] } } };
  return (template.spec.volumes ?? []).map(({ secret }) => secret?.secretName);
}

/** Returns the names that the server's certificate Secret and its registration Lease can have. */
export function listStateNames(
  { name, namespace, secretName, registrationName = name }: NamedServer,
  own: readonly KubernetesObject[],
): { secrets: Set<string>; leases: Set<string> } {
  // Ignore Roles in other namespaces, which tenants can write.
  const rules = own
    .filter(({ kind, metadata }) => kind === "Role" && metadata.namespace === namespace)
    .flatMap((role) => (role as { rules?: PolicyRule[] | null }).rules ?? []);
  const secrets = new Set([`${name}-tls`, ...(secretName === undefined ? [] : [secretName])]);
  const leases = new Set([getLeaseName(name), getLeaseName(registrationName)]);
  for (const rule of rules) {
    const [target = ""] = rule.resourceNames ?? [];
    // Compare the whole rule, because plugins can have access to named Secrets too.
    const certificateRules = certificatePolicyRules({ secret: { name: target } });
    if (target !== "" && certificateRules.some((other) => isDeepStrictEqual(other, rule))) secrets.add(target);
    if (rule.resources?.includes("leases") && isRegistrationLeaseName(target)) leases.add(target);
  }
  return { secrets, leases };
}

/** Returns whether a Role in the server's namespace is a plugin's record, which a reinstall would trust. */
export function isApproval({ kind, metadata }: KubernetesObject): boolean {
  return kind === "Role" && Object.keys(metadata.labels ?? {}).some((key) => key.includes(".gatewright.dev/"));
}

/** Plugins write as `gatewright-<plugin>`, so this leaves out their own Leases, such as name records. */
function isLeaderLease({ metadata }: KubernetesObject): boolean {
  return (metadata.managedFields ?? []).some(({ manager }) => manager === "gatewright");
}

function isRegistrationLeaseName(name: string): boolean {
  return name.endsWith(getLeaseName(""));
}

function isPluginLease({ metadata: { name = "" } }: KubernetesObject): boolean {
  return name.startsWith("gatewright-") && !isRegistrationLeaseName(name);
}

/** Describes an object of another server that runs in the namespace, or keeps its Leases there. */
async function findNeighbour(
  connection: ClusterConnection,
  server: Server,
  leaderLeases: readonly KubernetesObject[],
  deployments: readonly KubernetesObject[],
): Promise<string | undefined> {
  const { name, namespace } = server;
  const [bindings, pods, configurations] = await Promise.all([
    connection.list(getResource({ kind: "RoleBinding" }), { namespace, labelSelector: SERVER_SELECTOR }),
    connection.list("v1/pods", { namespace }),
    listConfigurations(connection),
  ]);
  const isOtherServer = (object: KubernetesObject): boolean => {
    const instance = object.metadata.labels?.["app.kubernetes.io/instance"] ?? "";
    // People copy labels, so also require the name that the manifests would give it.
    return object.metadata.name === instance && selectOwn([object], server).length === 0;
  };
  // A hand-written Deployment has other labels, so recognize it by its webhooks, or by the Lease that it holds.
  const isRegisteredHere = ({ metadata }: KubernetesObject): boolean => {
    const installation = metadata.annotations?.[INSTALLATION_ANNOTATION] ?? "";
    return installation.startsWith(`${namespace}/`) && installation !== `${namespace}/${name}`;
  };
  const holders = leaderLeases.map(({ spec }) => (spec as { holderIdentity?: string } | undefined)?.holderIdentity);
  const isOtherLeader = (pod: KubernetesObject): boolean =>
    !hasSelectorLabels(pod, server) && holders.some((holder) => holder?.startsWith(`${pod.metadata.name}_`));
  const evidence =
    deployments.find(({ metadata }) => metadata.name !== name) ??
    bindings.items.find(isOtherServer) ??
    configurations.find(isRegisteredHere) ??
    pods.items.find(isOtherLeader);
  return evidence && describe(evidence);
}
