// Finds what a server writes into its namespace while it runs: keys, leader Leases and approvals.

import { isDeepStrictEqual } from "node:util";
import { type ClusterConnection, type KubernetesObject, matchesLabelSelector, type PolicyRule } from "@gatewright/core";
import { certificatePolicyRules } from "@gatewright/kubernetes";
import { DEPLOYMENTS, getLeaseName, INSTALLATION_ANNOTATION } from "@gatewright/kubernetes/registration";
import { getCertificateSecretName } from "../../manifests/objects/certificate.ts";
import { selectorLabels } from "../../manifests/objects/metadata.ts";
import { listConfigurations } from "../../status/read-installation.ts";
import { describe, getResource, type Server, selectOwn } from "../own-objects.ts";

/** A server, with the other names in its configuration file. */
export interface NamedServer extends Server {
  /** `tls.secret.name` */
  readonly secretName?: string | undefined;
  /** `registration.name` */
  readonly registrationName?: string | undefined;
}

export interface State {
  readonly objects: readonly KubernetesObject[];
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
  const [secrets, issued, leases, roles] = await Promise.all([
    list("Secret", "app.kubernetes.io/managed-by=gatewright"),
    connection.get(getResource({ kind: "Secret" }), getCertificateSecretName(name), { namespace }),
    list("Lease"),
    list("Role"),
  ]);
  const names = listStateNames(server, own);
  const keys = secrets.filter(({ metadata }) => names.secrets.has(metadata.name ?? ""));
  const leaderLeases = leases.filter(isLeaderLease);
  const neighbour = await findNeighbour(connection, server, leaderLeases);
  // Plugins' Roles and Leases don't say which server they belong to.
  const shared = neighbour === undefined ? [...leaderLeases.filter(isPluginLease), ...roles.filter(isApproval)] : [];
  return {
    objects: [
      ...keys,
      ...(issued !== undefined && isIssuedFor(issued, name) ? [issued] : []),
      ...leaderLeases.filter(({ metadata }) => names.leases.has(metadata.name ?? "")),
      ...shared,
    ],
    otherSecrets: secrets.filter((secret) => !keys.includes(secret)),
    neighbour,
  };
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

function isIssuedFor(secret: KubernetesObject, certificate: string): boolean {
  const { labels = {}, annotations = {} } = secret.metadata;
  const owner = annotations["cert-manager.io/certificate-name"];
  return owner === undefined ? "controller.cert-manager.io/fao" in labels : owner === certificate;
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
): Promise<string | undefined> {
  const { name, namespace } = server;
  const labelSelector = "app.kubernetes.io/name=gatewright";
  const [deployments, bindings, pods, configurations] = await Promise.all([
    connection.list(DEPLOYMENTS, { namespace, labelSelector }),
    connection.list(getResource({ kind: "RoleBinding" }), { namespace, labelSelector }),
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
  const isOtherLeader = ({ metadata }: KubernetesObject): boolean =>
    !matchesLabelSelector({ matchLabels: selectorLabels(server) }, metadata.labels) &&
    holders.some((holder) => holder?.startsWith(`${metadata.name}_`));
  const evidence =
    deployments.items.find(({ metadata }) => metadata.name !== name) ??
    bindings.items.find(isOtherServer) ??
    configurations.find(isRegisteredHere) ??
    pods.items.find(isOtherLeader);
  return evidence && describe(evidence);
}
