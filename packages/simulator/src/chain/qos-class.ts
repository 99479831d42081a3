import { asObject, getPath, parseQuantity } from "@gatewright/core/k8s";
import { getContainers } from "../defaults/fields.ts";

/** Returns the quality of service class that the API server gives a Pod. @internal */
export function getQosClass(pod: unknown): "BestEffort" | "Burstable" | "Guaranteed" {
  const spec = asObject(getPath(pod, "spec"));
  // Pod-level resources take precedence over those of the containers.
  const hasOwnResources = ["requests", "limits"].some((kind) =>
    ["cpu", "memory"].some((name) => getPath(spec, "resources", kind, name) !== undefined),
  );
  const owners = hasOwnResources ? [spec] : getContainers(spec);
  const amounts = owners.flatMap(({ resources }) =>
    ["cpu", "memory"].map((name) => ({
      request: parseQuantity(getPath(resources, "requests", name)) ?? 0,
      limit: parseQuantity(getPath(resources, "limits", name)) ?? 0,
    })),
  );
  if (amounts.every(({ request, limit }) => request === 0 && limit === 0)) return "BestEffort";
  return amounts.every(({ request, limit }) => limit > 0 && request === limit) ? "Guaranteed" : "Burstable";
}
