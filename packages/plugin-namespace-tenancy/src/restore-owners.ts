import { setTimeout as delay } from "node:timers/promises";
import type { Cluster, DeepReadonly, ReconcileContext } from "@gatewright/core";
import type { Config } from "./config.ts";
import {
  CREATOR,
  getOwnership,
  MEMBERS,
  type NamespaceObject,
  type Ownership,
  OWNERS,
} from "./ownership.ts";
import { CHECKED, CONFIGURATIONS, type Kept, ROLE_BINDINGS, UNRESTORED } from "./reads.ts";
import { isManaged, toName } from "./role-bindings.ts";
import { listExcluded, type State } from "./state.ts";

/** Milliseconds after which all API servers call a new webhook. */
const API_SERVERS_MS = 5_000;

/** Milliseconds between attempts to restore the owners of a namespace that does not change. */
const RETRY_MS = 60_000;

type Context = ReconcileContext<Config, State, Kept>;
type Namespace = DeepReadonly<Kept["v1/namespaces"]>;

async function findConfiguration({ cluster, state }: Pick<Context, "cluster" | "state">) {
  const all = await cluster.list(CONFIGURATIONS);
  return all.find(({ webhooks }) => webhooks.some(({ name }) => name === state.webhook));
}

/** Returns the owners and members of an existing namespace, which is closed if the server could not restore them. */
export async function readOwnership(
  namespace: NamespaceObject,
  context: Pick<Context, "cluster" | "state">,
): Promise<Ownership> {
  const { name = "", creationTimestamp } = namespace.metadata ?? {};
  // `gatewright review` needs no webhook configurations for a Namespace that is only in a file.
  const configuration = creationTimestamp ? await findConfiguration(context) : undefined;
  return configuration?.unrestored.includes(name)
    ? { state: "closed", why: "the server cannot restore its owners; see the server's log" }
    : getOwnership(namespace);
}

/**
 * Checks the owners of all namespaces if this plugin did not review all requests for some time. Users could then change
 * the annotations, but the API server has protected the RoleBindings: only users with the rights of a role can write
 * them.
 *
 * @returns milliseconds until the next attempt, or 0 if the annotations of the reconciled namespace can be trusted
 */
export async function restoreOwners(
  reconciled: string,
  { cluster, config, state }: Context,
): Promise<number> {
  const { log } = state;
  const ours = await findConfiguration({ cluster, state });
  const since = ours && getStart(ours);
  if (ours === undefined || since === undefined) {
    if (state.checked !== "") {
      log.info(
        "waiting to write RoleBindings, because users can bypass the plugin: it is not enforced, its webhook is not registered, a rollout is not complete, or somebody has added match conditions to the webhook",
      );
    }
    state.checked = "";
    return 2 * API_SERVERS_MS;
  }
  // A cloud can add exclusions, and a removed exclusion stays registered until the end of the rollout.
  const webhook = ours.webhooks.find(({ name }) => name === state.webhook);
  const isExcluded = listExcluded(webhook?.namespaceSelector).includes(reconciled);
  if (isExcluded && !state.excluded.includes(reconciled)) return 2 * API_SERVERS_MS;
  const { name, uid, checked } = ours;
  const period = `${uid} ${since}`;
  const record = (unrestored: readonly string[], resourceVersion?: string) =>
    cluster.apply(CONFIGURATIONS, {
      apiVersion: "admissionregistration.k8s.io/v1",
      kind: "ValidatingWebhookConfiguration",
      metadata: {
        ...{ name, uid, resourceVersion },
        annotations: { [CHECKED]: period, [UNRESTORED]: unrestored.join() },
      },
    });
  const check = async (): Promise<void> => {
    const failed = new Set<string>();
    for (let isChanged = true; isChanged; ) {
      isChanged = false;
      for (const namespace of await cluster.list("v1/namespaces")) {
        if (failed.has(namespace.metadata.name)) continue;
        const result = await restore(namespace, since, { cluster, config, log });
        if (result === "failed") failed.add(namespace.metadata.name);
        if (result === "changed") isChanged = true;
      }
      // The cache gets the changes later, and RoleBindings must not be written from the old annotations.
      if (isChanged) await delay(100);
    }
    const referring = (await cluster.list("v1/namespaces"))
      .filter(({ hasOwnerReferences }) => hasOwnerReferences)
      .map(({ metadata }) => metadata.name);
    if (referring.length > 0) {
      log.warn(
        { namespaces: referring },
        "Kubernetes deletes these namespaces when their owner references refer to deleted objects. Users could add owner references while this plugin did not review all requests. Remove those that you do not know",
      );
    }
    await record([...failed]);
    state.unrestored = [...failed];
    state.checked = period;
  };
  if (state.checked !== period && checked !== period) {
    const waitMs = since + API_SERVERS_MS - Date.now();
    if (waitMs > 0) return waitMs;
    state.checking ??= check().finally(() => (state.checking = undefined));
    await state.checking;
    return state.unrestored.includes(reconciled) ? RETRY_MS : 0;
  }
  const unrestored = checked === period ? ours.unrestored : state.unrestored;
  if (!unrestored.includes(reconciled)) return 0;
  // The RoleBindings are the only record of the owners, so they stay until the cache has the restored annotations.
  const namespace = await cluster.get("v1/namespaces", reconciled);
  const result = namespace ? await restore(namespace, since, { cluster, config, log }) : "same";
  if (result !== "same") return RETRY_MS;
  const others = unrestored.filter((one) => one !== reconciled);
  await record(others, ours.resourceVersion);
  return 0;
}

/** Returns since when this plugin reviews all requests, in milliseconds since the epoch; undefined if it does not. */
function getStart({
  creationTimestamp,
  enforcedSince: text,
}: Pick<Kept[typeof CONFIGURATIONS], "creationTimestamp" | "enforcedSince">): number | undefined {
  // A backup can restore a configuration with its annotations.
  const created = Date.parse(creationTimestamp);
  // The operator has written this configuration, and not Gatewright.
  if (text === undefined) return created;
  const times = Object.entries(JSON.parse(text) as Record<string, string>);
  const [, since] = times.find(([plugin]) => plugin.endsWith("/namespace-tenancy")) ?? [];
  return since === undefined ? undefined : Math.max(created, Date.parse(since));
}

/** Restores the owners and members of a namespace from its RoleBindings, or removes them if it has none. */
async function restore(
  namespace: Namespace,
  since: number,
  { cluster, config, log }: Pick<Context, "cluster" | "config" | "log">,
): Promise<"same" | "changed" | "failed"> {
  const restored = await findRestored(namespace, since, config, cluster);
  if (restored === undefined) return "same";
  const { name, uid, annotations: before } = namespace.metadata;
  try {
    const { metadata } = await cluster.apply("v1/namespaces", {
      ...{ apiVersion: "v1", kind: "Namespace", metadata: { name, uid, annotations: restored } },
    });
    if (restored[OWNERS]) {
      log.warn(
        { namespace: name, owners: restored[OWNERS] },
        "set the owners, members and creator of a namespace as in its RoleBindings, because users could change them while this plugin did not review all requests",
      );
    } else if (before[OWNERS]) {
      const command = getCommand(namespace);
      const hint = command === undefined ? "" : ". If they are right, run the command";
      log.warn(
        { namespace: name, command },
        `removed the owners of a namespace, because any user could have written them while this plugin did not review all requests${hint}`,
      );
    }
    // With enforcement: warn, writes are only logged.
    return metadata.resourceVersion === undefined ? "same" : "changed";
  } catch (err) {
    // Users can cause each status, even 500 with an object that is too large for etcd. Other namespaces must go on.
    log.error(
      { err, namespace: name, command: `kubectl edit namespace ${name}` },
      "cannot restore the owners of a namespace, so it is closed and keeps its RoleBindings. Remove the cause, such as large annotations. The server then restores the owners",
    );
    return "failed";
  }
}

/** Returns the command that adds the former owners of a namespace again. */
function getCommand(namespace: NamespaceObject): string | undefined {
  const ownership = getOwnership(namespace);
  if (ownership.state !== "owned") return undefined;
  const escape = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;
  // Users chose these names, which could otherwise end the quotes or look like another name.
  const owners = JSON.stringify(ownership.owners).replace(/[^\x20-\x7e]|'/g, escape);
  return `kubectl annotate namespace ${ownership.name} --overwrite '${OWNERS}=${owners}'`;
}

/** Returns the annotations of a namespace according to its RoleBindings, or undefined if nothing must change. */
async function findRestored(
  { metadata, isEnding }: Namespace,
  since: number,
  config: Config,
  cluster: Cluster<Kept>,
): Promise<Record<string, string> | undefined> {
  const { name, creationTimestamp, annotations } = metadata;
  const bindings = await cluster.list(ROLE_BINDINGS, { namespace: name });
  const [owners, members] = (["owners", "members"] as const).map((who) =>
    // A finalizer can keep a forged RoleBinding that an administrator has deleted.
    bindings.find((one) => isManaged(one, who, config) && (isEnding || !one.terminating)),
  );
  if (owners === undefined) {
    const written = [OWNERS, MEMBERS, CREATOR].filter((key) => annotations[key]);
    // The webhooks have reviewed a namespace that is newer. Both times are in whole seconds.
    if (written.length === 0 || Date.parse(creationTimestamp ?? "") > since) return undefined;
    return Object.fromEntries(written.map((key) => [key, ""]));
  }
  const names = owners.subjects.map(toName);
  const restored = {
    [OWNERS]: JSON.stringify(names),
    [MEMBERS]: JSON.stringify((members?.subjects ?? []).map(toName)),
    [CREATOR]: findCreator(owners.creator, names, config),
  };
  const isSame = Object.entries(restored).every(
    ([key, text]) => normalize(annotations[key]) === normalize(text),
  );
  return isSame ? undefined : restored;
}

/**
 * Returns the user against whose limit a namespace counts.
 *
 * @param noted - the creator in the annotation of the RoleBinding, which owners can change
 */
function findCreator(noted: string, owners: readonly string[], { provisioners }: Config): string {
  // An owner can delete the namespace. Provisioners have no limit, and can also be members of a group.
  const isProvisioner = provisioners.some((one) => one === noted || one.startsWith("group:"));
  if (noted === "" || owners.includes(noted) || isProvisioner) return noted;
  return owners.find((one) => !one.startsWith("group:")) ?? "";
}

/** Removes white space from a JSON list. A missing list is like an empty one. */
function normalize(text = ""): string {
  try {
    const list = JSON.stringify(JSON.parse(text));
    return list === "[]" ? "" : list;
  } catch {
    return text;
  }
}
