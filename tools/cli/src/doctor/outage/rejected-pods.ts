import { asArray, asObject, asString, getPath, matchesLabels } from "@gatewright/core/k8s";
import { type LabelMap, type NamedObject, toSelector } from "@gatewright/simulator";
import type { Inventory, Workload } from "../inventory.ts";

/** A ResourceQuota that rejects Pods if they do not specify their CPU or memory, and the affected workloads. */
export interface ComputeQuota {
  readonly quota: NamedObject;
  /**
   * Keys of `hard` that Pods must specify, such as `limits.cpu`. Keys with a default from a LimitRange are left out.
   */
  readonly keys: readonly string[];
  readonly rejected: readonly Workload[];
  /** Whether the namespace has no known workloads, so that the quota can reject the Pods of unknown workloads. */
  readonly mayRejectUnknownPods: boolean;
}

/** A field of a container's `resources`, such as `limits.cpu`. */
interface ResourceField {
  readonly kind: "requests" | "limits";
  readonly resource: string;
}

/** Returns the ResourceQuotas that reject Pods if they do not specify their CPU or memory. */
export function findComputeQuotas(objects: Inventory): ComputeQuota[] {
  const limitRanges = Map.groupBy(objects.list("LimitRange"), ({ namespace }) => namespace);
  // Like `validationSet` in Kubernetes' `pkg/quota/v1/evaluator/core/pods.go`.
  return objects.list("ResourceQuota").flatMap((quota) => {
    const { namespace, object } = quota;
    const defaults = getContainerDefaults(limitRanges.get(namespace) ?? []);
    const keys = Object.keys(asObject(getPath(object, "spec", "hard"))).filter((key) => {
      const field = parseQuotaKey(key);
      return field !== undefined && getPath(defaults, field.kind, field.resource) === undefined;
    });
    if (keys.length === 0) return [];
    const workloads = objects.listWorkloads([namespace]);
    const rejected = workloads.filter(
      ({ podSpec }) => isInScope(quota, podSpec) && keys.some((key) => !specifiesResource(podSpec, key)),
    );
    return [{ quota, keys, rejected, mayRejectUnknownPods: workloads.length === 0 && isInScope(quota, {}) }];
  });
}

/** Converts a key of a ResourceQuota, such as `cpu`, to its field `requests.cpu`. Knows only CPU and memory. */
function parseQuotaKey(key: string): ResourceField | undefined {
  const [, prefix, resource] = /^(requests\.|limits\.)?(cpu|memory)$/.exec(key) ?? [];
  if (resource === undefined) return undefined;
  return { kind: prefix === "limits." ? "limits" : "requests", resource };
}

/** Returns the default `resources` of containers from the LimitRanges of a namespace. */
function getContainerDefaults(limitRanges: readonly NamedObject[]): Record<ResourceField["kind"], object> {
  // Like `SetDefaults_LimitRangeItem` in Kubernetes' `pkg/apis/core/v1/defaults.go`.
  const items = limitRanges
    .flatMap(({ object }) => asArray(getPath(object, "spec", "limits")).map(asObject))
    .filter(({ type }) => type === "Container");
  const mergeFields = (...fields: string[]) =>
    Object.assign({}, ...items.flatMap((item) => fields.map((field) => asObject(item[field]))));
  return {
    limits: mergeFields("max", "default"),
    requests: mergeFields("min", "max", "default", "defaultRequest"),
  };
}

/** Returns whether a Pod sets the field of a quota key, either for the whole Pod or for each container. */
function specifiesResource(podSpec: unknown, key: string): boolean {
  const { kind, resource } = parseQuotaKey(key) ?? { kind: "requests", resource: key };
  const isSetOn = (owner: unknown) =>
    getPath(owner, "resources", kind, resource) !== undefined ||
    // If a container has a limit but no request, the request is equal to the limit.
    getPath(owner, "resources", "limits", resource) !== undefined;
  const containers = ["initContainers", "containers"].flatMap((list) => asArray(getPath(podSpec, list)));
  return isSetOn(podSpec) || containers.every(isSetOn);
}

/** Returns whether a ResourceQuota applies to a Pod. */
function isInScope({ object }: NamedObject, podSpec: unknown): boolean {
  // Evaluate only the PriorityClass in `scopeSelector`, and ignore quotas that have `scopes`.
  if (asArray(getPath(object, "spec", "scopes")).length > 0) return false;
  const expressions = asArray(getPath(object, "spec", "scopeSelector", "matchExpressions"));
  const matchExpressions = expressions.map((expression) => ({
    ...asObject(expression),
    key: getPath(expression, "scopeName"),
  }));
  // A scope selector has the same operators as a label selector, so treat the PriorityClass as a label.
  const priority = asString(getPath(podSpec, "priorityClassName"));
  const labels: LabelMap = priority === undefined ? {} : { PriorityClass: priority };
  return matchesLabels(toSelector({ matchExpressions }), labels);
}
