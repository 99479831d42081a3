import { setTimeout as delay } from "node:timers/promises";
import type { Cluster, ReconcileContext } from "@gatewright/core";
import type { Config } from "./config.ts";
import { CREATOR, getOwnership, MEMBERS, type NamespaceObject, OWNERS } from "./ownership.ts";
import { CHECKED, CONFIGURATIONS, type Kept, ROLE_BINDINGS } from "./reads.ts";
import { isManaged, toName } from "./role-bindings.ts";
import { listExcluded, type State } from "./state.ts";

/** Milliseconds after which all API servers call a new webhook. */
const API_SERVERS_MS = 5_000;

type Context = ReconcileContext<Config, State, Kept>;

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
  const all = await cluster.list(CONFIGURATIONS);
  const ours = all.find(({ webhooks }) => webhooks.some(({ name }) => name === state.webhook));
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
  if (state.checked === period || checked === period) return 0;
  const waitMs = since + API_SERVERS_MS - Date.now();
  if (waitMs > 0) return waitMs;
  const check = async (): Promise<void> => {
    for (let isChanged = true; isChanged; ) {
      isChanged = false;
      for (const namespace of await cluster.list("v1/namespaces")) {
        isChanged = (await restore(namespace, since, { cluster, config, log })) || isChanged;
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
    await cluster.apply(CONFIGURATIONS, {
      apiVersion: "admissionregistration.k8s.io/v1",
      kind: "ValidatingWebhookConfiguration",
      metadata: { name, uid, annotations: { [CHECKED]: period } },
    });
    state.checked = period;
  };
  state.checking ??= check().finally(() => (state.checking = undefined));
  await state.checking;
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

/**
 * Restores the owners and members of a namespace from its RoleBindings, or removes them if it has none.
 *
 * @returns whether anything had to be changed
 */
async function restore(
  namespace: NamespaceObject,
  since: number,
  { cluster, config, log }: Pick<Context, "cluster" | "config" | "log">,
): Promise<boolean> {
  const restored = await findRestored(namespace, since, config, cluster);
  if (restored === undefined) return false;
  const { name = "", uid, annotations: before } = namespace.metadata ?? {};
  let written: Record<string, string> = {};
  const write = (annotations: Record<string, string>) => {
    written = annotations;
    return cluster.apply("v1/namespaces", {
      ...{ apiVersion: "v1", kind: "Namespace", metadata: { name, uid, annotations } },
    });
  };
  try {
    // If the other annotations leave no space, an empty list of owners closes the namespace.
    const { metadata } = await write(restored).catch((error: { status?: number }) => {
      if (error.status !== 422) throw error;
      return write({ [OWNERS]: "[]" });
    });
    if (restored[OWNERS] !== "") {
      log.warn(
        { namespace: name, owners: restored[OWNERS] },
        "set the owners, members and creator of a namespace as in its RoleBindings, because users could change them while this plugin did not review all requests",
      );
    } else if (before?.[OWNERS]) {
      const command = getCommand(namespace);
      const hint = command === undefined ? "" : ". If they are right, run the command";
      log.warn(
        { namespace: name, command },
        `removed the owners of a namespace, because any user could have written them while this plugin did not review all requests${hint}`,
      );
    }
    // With enforcement: warn, writes are only logged.
    const isSent = metadata.resourceVersion !== undefined;
    return isSent && Object.entries(written).some(([key, text]) => before?.[key] !== text);
  } catch (err) {
    const { status = 0 } = err as { status?: number };
    // One namespace must not stop the check of the others, for example if it was deleted in the meantime.
    if (status < 400 || status === 429 || status >= 500) throw err;
    log.error({ err, namespace: name }, "cannot restore the owners of a namespace");
    return false;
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
  { metadata }: NamespaceObject,
  since: number,
  config: Config,
  cluster: Cluster<Kept>,
): Promise<Record<string, string> | undefined> {
  const { name = "", creationTimestamp, annotations = {} } = metadata ?? {};
  const bindings = await cluster.list(ROLE_BINDINGS, { namespace: name });
  const [owners, members] = (["owners", "members"] as const).map((who) =>
    bindings.find((one) => isManaged(one, who, config)),
  );
  if (owners === undefined) {
    const written = [OWNERS, MEMBERS, CREATOR].filter((key) => annotations[key]);
    // The webhooks have reviewed a namespace that is newer. Both times are in whole seconds.
    if (written.length === 0 || Date.parse(creationTimestamp ?? "") > since) return undefined;
    return Object.fromEntries([OWNERS, ...written].map((key) => [key, ""]));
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
