import {
  type AdmissionRequest,
  type DeepReadonly,
  hasChanged,
  type Operation,
  SYSTEM_CONTROLLERS,
} from "@gatewright/core";
import { type Config, findRule } from "./config.ts";
import { BUILT_IN, countsBuiltIn, getCounted, NAME } from "./limits.ts";
import type { Namespace, QuotaCluster, ResourceQuota } from "./reads.ts";

type Request = DeepReadonly<Omit<AdmissionRequest, "options">>;

/** Milliseconds after which all API servers know a new object. */
export const SETTLE_MS = 2_000;
/** Milliseconds after which writes in a namespace no longer wait for its first count. */
const MAX_WAIT_MS = 600_000;

const MANAGED = ["resourcequotas", "limitranges"];
const NAMESPACE_CONTROLLER = "system:serviceaccount:kube-system:namespace-controller";

/** Describes a change that only administrators can make. Returns undefined for all other requests. */
export function getProtectedChange(
  request: Request,
  namespace: Namespace | undefined,
  config: Config,
): string | undefined {
  const { operation, object, oldObject, userInfo } = request;
  const resource = getResource(request);
  const name = (object ?? oldObject)?.metadata?.name;
  if (resource === "namespaces") {
    const isSame = !object || !oldObject || findRule(object, config) === findRule(oldObject, config);
    return isSame ? undefined : "change labels that select another quota";
  }
  const { username = "" } = userInfo;
  const isNamespaceEnding = namespace?.isEnding === true || username === NAMESPACE_CONTROLLER;
  // Kubernetes counts the objects, and deletes them with their namespace. Any other deletion by a controller comes from
  // the garbage collector, which deletes what users choose by owner references.
  const isController = SYSTEM_CONTROLLERS.includes(username) && (operation !== "DELETE" || isNamespaceEnding);
  // A new namespace may not be in the cache yet.
  const hasRule = namespace === undefined || namespace.rule !== undefined;
  if (hasRule && MANAGED.includes(resource) && !isController) {
    if (name === NAME) return `change ${resource} ${NAME}`;
    // Such a quota could prevent the creation of the managed objects.
    const limits = resource === "resourcequotas" ? Object.keys(getSpec(object)?.hard ?? {}) : [];
    if (limits.some((limit) => MANAGED.includes(getCounted(limit) ?? ""))) {
      return "limit the number of ResourceQuotas and LimitRanges";
    }
  }
  const isBuiltIn = operation === "DELETE" && BUILT_IN.get(resource) === name;
  if (!isBuiltIn || isNamespaceEnding || !isCounted(resource, namespace)) return undefined;
  // Without this object, the quota would have space for one more object of the user.
  return `delete ${resource} ${name}`;
}

/** Returns whether a request must wait, because the ResourceQuota does not count its object yet. */
export async function mustWaitForCount(
  request: Request,
  namespace: Namespace | undefined,
  startedAt: number,
  cluster: QuotaCluster,
): Promise<boolean> {
  const { operation, object } = request;
  const resource = getResource(request);
  if (namespace === undefined || operation === "DELETE") return false;
  const { isEnding, name, createdAt } = namespace;
  if (operation === "UPDATE") {
    // Kubernetes deletes the quota before objects with finalizers, which could still grow.
    return isEnding && hasChanged(request, getSpec) && isCounted(resource, namespace);
  }
  // The API server creates nothing in an ending namespace, so the cache still has an earlier one of the same name.
  if (isEnding) return true;
  if (!isCounted(resource, namespace)) return false;
  if (BUILT_IN.get(resource) === object?.metadata?.name) return false;
  // In existing namespaces, writes continue while the API server counts the objects for the first time.
  const now = Date.now();
  if (createdAt < Math.max(startedAt, now - MAX_WAIT_MS)) return false;
  const quota = await cluster.get("v1/resourcequotas", NAME, { namespace: name });
  if (quota?.status?.used === undefined || missesBuiltIn(quota)) return true;
  // A quota that is older than its namespace belonged to an earlier one of the same name.
  return quota.createdAt < createdAt || quota.createdAt > now - SETTLE_MS;
}

/** Returns whether the API server has not counted an object that exists in each namespace. */
export function missesBuiltIn({ status }: ResourceQuota): boolean {
  return Object.entries(status?.used ?? {}).some(([limit, used]) => used === "0" && countsBuiltIn(limit));
}

export function getSpec(object: object | null): { readonly hard?: object } | undefined {
  return object !== null && "spec" in object ? (object.spec as object) : undefined;
}

function getResource({ resource: { group, resource } }: Request): string {
  return group === "" ? resource : `${resource}.${group}`;
}

function isCounted(resource: string, namespace: Namespace | undefined): boolean {
  const { quota = {} } = namespace?.rule ?? {};
  return Object.keys(quota).some((limit) => getCounted(limit) === resource);
}

/** Updates of existing objects that can raise the count, for example of `services.nodeports`. */
const GROWTH = new Map([
  ["pods", "pods/resize"],
  ["services", "services"],
  ["persistentvolumeclaims", "persistentvolumeclaims"],
]);

/** Returns the requests that the plugin reviews, without those that it always allows. */
export function getReviewed({ rules }: Config): Record<string, Operation[]> {
  const limits = rules.flatMap(({ quota }) => Object.keys(quota));
  const created = limits.map((limit) => getCounted(limit) ?? "");
  // Limits such as `pods` and `count/pods` only count objects.
  const growing = created.filter((resource, index) => !limits[index]?.endsWith(resource));
  const updated = growing.flatMap((resource) => GROWTH.get(resource) ?? []);
  if (rules.some(({ match }) => match.labelSelector !== undefined)) {
    updated.push("namespaces", "namespaces/status", "namespaces/finalize");
  }
  const on: Record<string, Operation[]> = {};
  const add = (operation: Operation, resources: readonly string[]): void => {
    for (const resource of new Set([...MANAGED, ...resources])) {
      // `jobs.batch` is the resource `jobs` of the API group `batch`.
      const [name = "", ...group] = resource.split(".");
      const key = group.length > 0 ? `${group.join(".")}/*/${name}` : `v1/${name}`;
      (on[key] ??= []).push(operation);
    }
  };
  add("CREATE", created);
  add("UPDATE", ["resourcequotas/status", ...updated]);
  add(
    "DELETE",
    created.filter((resource) => BUILT_IN.has(resource)),
  );
  return on;
}
