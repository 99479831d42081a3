import { setTimeout } from "node:timers/promises";
import { type ClusterError, parseQuantity, type ReconcileContext, type ReconcileResult } from "@gatewright/core";
import { type Config, coversCpuOrMemory, type Rule } from "./config.ts";
import { countsBuiltIn, MANAGED_NAME } from "./limits.ts";
import { isCreatedAfterInstallation, isYoung } from "./new-namespace.ts";
import {
  hashSpec,
  hasUncountedBuiltIn,
  type Kept,
  type Namespace,
  type QuotaCluster,
  type ResourceQuota,
} from "./reads.ts";
import type { SettleTimer } from "./settle-timer.ts";

const LABELS = { "app.kubernetes.io/managed-by": "gatewright" };
const KINDS = { "v1/resourcequotas": "ResourceQuota", "v1/limitranges": "LimitRange" } as const;

/** The responses to an object with a malformed quantity, and to one that fails validation. */
const INVALID_STATUSES = [400, 422];

/** A quota with a wrong count is recreated only while its namespace is younger than this. */
const REPAIR_WINDOW_MS = 60_000;

/** Number of quotas awaiting their first count above which those of existing namespaces are throttled. */
const MAX_UNCOUNTED_QUOTAS = 10;
const THROTTLE_MS = 500;

/** A limit whose API group has a dot, as that of every custom resource does. */
const CUSTOM_RESOURCE_LIMIT = /^count\/[^.]+\.[^.]+\./;

export interface State {
  /** In warn and audit mode, the reconciler writes nothing. */
  readonly isEnforced: boolean;
  /** In milliseconds since the epoch, rounded down to whole seconds like a `creationTimestamp`. */
  readonly startedAt: number;
  /** Returns whether the webhook's `namespaceSelector` selects a namespace. */
  readonly isSelected: (namespace: string) => boolean;
  /** Runs on this replica's clock. */
  readonly reconcileTimer: SettleTimer;
  /** Runs on the API server's clock, which only requests show. */
  readonly reviewTimer: SettleTimer;
  /** Maps the JSON of a desired spec to the hash of its stored form, which can differ, as in `1k` for `1000`. */
  readonly storedSpecs: Map<string, string>;
  /** The limits for which this process has logged that their CRD may be missing. */
  readonly reportedLimits: Set<string>;
}

type Context = ReconcileContext<Config, State, Kept>;

/** Makes the ResourceQuota and the LimitRange of a namespace match its rule. */
export async function reconcileNamespace(
  { object: namespace }: { object: Namespace | undefined },
  context: Context,
): Promise<ReconcileResult | undefined> {
  const { cluster, state } = context;
  if (namespace === undefined || namespace.isTerminating) return undefined;
  // Wait for Kubernetes to create objects such as kube-root-ca.crt, so that the first count includes them.
  const remainingMs = state.reconcileTimer.getRemainingMs(namespace.createdAt, Date.now());
  if (remainingMs > 0) return { requeueAfterSeconds: remainingMs / 1_000 };

  // The server's namespace gets no quota, so that its own Pods are never blocked.
  const isServerNamespace = (await cluster.username()).startsWith(`system:serviceaccount:${namespace.name}:`);
  const rule = isServerNamespace || !state.isSelected(namespace.name) ? undefined : namespace.rule;
  const quotaSpec = toQuotaSpec(rule?.quota ?? {});
  // The LimitRange is written before the quota and deleted after it, because the quota can need its defaults, and
  // because writes that have waited for the quota rely on both.
  if (rule?.limitRange !== undefined) {
    try {
      await syncObject("v1/limitranges", rule.limitRange, namespace, context);
    } catch (error) {
      await continueWithoutRange(rule, error as ClusterError, namespace, context);
      throw error;
    }
  }
  await syncObject("v1/resourcequotas", quotaSpec, namespace, context);
  if (rule?.limitRange === undefined) await syncObject("v1/limitranges", undefined, namespace, context);
  return quotaSpec === undefined ? undefined : repairCount(namespace, context);
}

/** Applies as much of a rule as is safe after its LimitRange could not be written, so that writes don't keep waiting. */
async function continueWithoutRange(
  { quota }: Rule,
  { status }: ClusterError,
  namespace: Namespace,
  context: Context,
): Promise<void> {
  const { cluster, state } = context;
  const isAwaited = async (resource: keyof typeof KINDS): Promise<boolean> =>
    isYoung(namespace, Date.now()) &&
    (await cluster.list(resource, { namespace: namespace.name })).length === 0 &&
    isCreatedAfterInstallation(namespace, state.startedAt, cluster);
  const quotaSpec = toQuotaSpec(quota);
  if (quotaSpec === undefined && INVALID_STATUSES.includes(status) && (await isAwaited("v1/limitranges"))) {
    // No retry can succeed, and there will be no quota to end the wait. An empty LimitRange ends it on all replicas.
    await syncObject("v1/limitranges", { limits: [] }, namespace, context);
  }
  // A quota for CPU or memory rejects Pods that need the range's defaults, so hold it back unless writes wait for it.
  if (!coversCpuOrMemory(quota) || (await isAwaited("v1/resourcequotas"))) {
    await syncObject("v1/resourcequotas", quotaSpec, namespace, context);
  }
  if (quotaSpec !== undefined) await repairCount(namespace, context);
}

/** Returns the spec of a ResourceQuota, with room for the built-in objects, or undefined if there are no limits. */
function toQuotaSpec(quota: Rule["quota"]): object | undefined {
  const limits = Object.entries(quota).map(([limit, value]) => {
    const total = countsBuiltIn(limit) ? (parseQuantity(value) ?? 0) + 1 : value;
    return [limit, String(total)];
  });
  return limits.length > 0 ? { hard: Object.fromEntries(limits) } : undefined;
}

/** Creates or updates a managed object. Without a `spec`, deletes the object if this plugin wrote it. */
async function syncObject(
  resource: keyof typeof KINDS,
  spec: object | undefined,
  { name: namespace, createdAt }: Namespace,
  { cluster, state, signal }: Context,
): Promise<void> {
  const [existing] = await cluster.list(resource, { namespace });
  if (spec === undefined) {
    if (existing?.isManaged) await cluster.delete(resource, MANAGED_NAME, { namespace });
    return;
  }
  const metadata = { name: MANAGED_NAME, namespace, labels: LABELS };
  const desired = { apiVersion: "v1", kind: KINDS[resource], metadata, spec };
  if (existing) {
    const desiredJson = JSON.stringify(spec);
    const isUpToDate = existing.specHash === state.storedSpecs.get(desiredJson);
    // Also update to remove owner references, or the garbage collector would keep trying to delete the object.
    if (isUpToDate && !existing.hasOwner) return;
    const stored = await cluster.update<string>(resource, desired);
    state.storedSpecs.set(desiredJson, hashSpec(stored));
    return;
  }
  if (createdAt < state.startedAt) await throttleBackfill(cluster, signal);
  await cluster.create<string>(resource, desired).catch((error: ClusterError) => {
    // Ignore a conflict: the object triggers another reconcile when it reaches the cache.
    if (error.status !== 409) throw error;
  });
}

/**
 * Delays the quota of an existing namespace while many others await their first count. kube-controller-manager counts
 * about 20 quotas per second in creation order, so a backlog would hold up new namespaces.
 */
async function throttleBackfill(cluster: QuotaCluster, signal: AbortSignal): Promise<void> {
  const quotas = await cluster.list("v1/resourcequotas");
  const uncounted = quotas.filter(({ isManaged, status }) => isManaged && status.hard === undefined);
  if (uncounted.length > MAX_UNCOUNTED_QUOTAS) await setTimeout(THROTTLE_MS, undefined, { signal });
}

/** Works around two Kubernetes bugs that leave a quota's usage wrong for up to five minutes. */
async function repairCount(
  { name: namespace, createdAt }: Namespace,
  context: Context,
): Promise<ReconcileResult | undefined> {
  const { cluster, state } = context;
  const [quota] = await cluster.list("v1/resourcequotas", { namespace });
  if (quota === undefined) return undefined;
  try {
    await fillMissingUsage(namespace, quota, context);
  } catch (error) {
    if ((error as ClusterError).status === 409) return { requeueAfterSeconds: 1 };
    throw error;
  }
  // The controller misses objects that are created while it counts. Delete the quota, so that a new one is recounted.
  if (!hasUncountedBuiltIn(quota) || Date.now() - createdAt > REPAIR_WINDOW_MS) return undefined;
  if (state.reconcileTimer.getRemainingMs(quota.createdAt, Date.now()) > 0) return { requeueAfterSeconds: 1 };
  await cluster.delete("v1/resourcequotas", MANAGED_NAME, { namespace });
  return undefined;
}

/** Sets missing usage to 0, or the API server rejects custom resources whose CRD was installed after the quota. */
async function fillMissingUsage(
  namespace: string,
  { status, resourceVersion }: ResourceQuota,
  { cluster, state, log }: Context,
): Promise<void> {
  const { hard = {}, used = {} } = status;
  const uncountedLimits = Object.keys(hard).filter((limit) => !Object.hasOwn(used, limit));
  if (uncountedLimits.length === 0) return;
  // Send all of `used`, because an apply removes the keys that only an earlier apply has set. The `resourceVersion`
  // keeps it from overwriting newer usage.
  await cluster.apply("v1/resourcequotas/status", {
    apiVersion: "v1",
    kind: "ResourceQuota",
    metadata: { name: MANAGED_NAME, namespace, resourceVersion },
    status: { used: { ...used, ...Object.fromEntries(uncountedLimits.map((limit) => [limit, "0"])) } },
  });
  for (const limit of uncountedLimits) {
    if (!CUSTOM_RESOURCE_LIMIT.test(limit) || state.reportedLimits.has(limit)) continue;
    state.reportedLimits.add(limit);
    log.warn(
      { limit },
      "Kubernetes does not count a limit, so its CRD may be missing or misspelled: use count/<plural>.<group>",
    );
  }
}
