/**
 * Kubernetes authorizes a watch once, by the namespace's name. If the name passed to another team, the former tenants
 * could keep a watch open, and the next ones could read the watch history. Neither expires reliably, so a Lease in the
 * server's namespace remembers each name until an administrator deletes it.
 *
 * A record always describes a stored Namespace, so a denied, forged or dry-run request can't take a name.
 */
import { isDeepStrictEqual } from "node:util";
import type { Cluster, DeepReadonly } from "@gatewright/core";
import type { Tenants } from "./approvals.ts";
import type { Config } from "./config.ts";
import type { Context } from "./messages.ts";
import { CREATOR, listTenants, type NamespaceObject, PREFIX } from "./ownership.ts";
import { CREATOR_ID_LABEL, type Kept, LEASES } from "./reads.ts";
import { getHash } from "./users.ts";

/** The first and the last tenants of the most recent Namespace with a name. */
export type NameRecord = DeepReadonly<Kept[typeof LEASES]>;

export type TenantIds = NameRecord["first"];

const MAX_CREATOR_LENGTH = 100;

/** Shortens a user or group to 80 bits, so that tenants can't make a record large. */
export function toId(name: string): string {
  return getHash(name).slice(0, 20);
}

export function getTenantIds(namespace: NamespaceObject): TenantIds {
  const { owners, members } = listTenants(namespace);
  return { owners: owners.map(toId), members: members.map(toId) };
}

/**
 * Returns the owners that a namespace can have had from the start, because it can be older than its record. A tenant
 * can create one only for themselves and their groups.
 */
function listFirstOwners(namespace: NamespaceObject, { provisioners }: Config): readonly string[] {
  const { owners } = listTenants(namespace);
  const creator = namespace.metadata?.annotations?.[CREATOR] ?? "";
  if (!owners.includes(creator) || provisioners.includes(creator)) return owners;
  return owners.filter((owner) => owner === creator || owner.startsWith("group:"));
}

/** The dot keeps records apart from the Leases for leader election, which are named after plugins. */
const toLeaseName = (name: string) => `gatewright-name.${name}`;

export function getNameRecord(cluster: Cluster<Kept>, name: string): Promise<NameRecord | undefined> {
  return cluster.get(LEASES, toLeaseName(name), { namespace: cluster.namespace });
}

/** Creates or updates the record of a stored Namespace. Rejects with 409 if another replica writes it too. */
export async function recordName(
  { name, uid }: { readonly name: string; readonly uid: string },
  approved: Tenants,
  { cluster, config }: Pick<Context, "cluster" | "config">,
): Promise<void> {
  const namespace = { metadata: { name, annotations: approved } };
  const last = getTenantIds(namespace);
  const record = await getNameRecord(cluster, name);
  if (record?.uid === uid && isDeepStrictEqual(record.last, last)) return;
  // Start again for each new Namespace, and when an unowned one gets owners, which no tenant can choose.
  const isKnown = record?.uid === uid && record.last.owners.length > 0;
  const first = isKnown ? record.first : { ...last, owners: listFirstOwners(namespace, config).map(toId) };
  const lease = {
    apiVersion: "coordination.k8s.io/v1",
    kind: "Lease",
    metadata: {
      name: toLeaseName(name),
      namespace: cluster.namespace,
      ...(record && { resourceVersion: record.resourceVersion }),
      labels: { [CREATOR_ID_LABEL]: toId(approved[CREATOR]) },
      annotations: {
        [`${PREFIX}uid`]: uid,
        [`${PREFIX}first-owners`]: first.owners.join(),
        [`${PREFIX}first-members`]: first.members.join(),
        [`${PREFIX}last-owners`]: last.owners.join(),
        [`${PREFIX}last-members`]: last.members.join(),
      },
    },
    spec: { holderIdentity: approved[CREATOR].slice(0, MAX_CREATOR_LENGTH) },
  } as const;
  await (record === undefined ? cluster.create(LEASES, lease) : cluster.update(LEASES, lease));
}
