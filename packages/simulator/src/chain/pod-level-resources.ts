import type { AdmissionObject } from "@gatewright/core";
import { asObject, getPath, parseQuantity, sumContainerResources } from "@gatewright/core/k8s";
import { type Fields, getContainers } from "../defaults/fields.ts";

const OVERCOMMITTED = ["cpu", "memory"];

/**
 * Completes a new Pod's own `resources` from those of its containers. Before Kubernetes 1.37, the API server did this
 * before the mutating webhooks, and only for the requests of a Pod with limits.
 *
 * Source: `DefaultPodLevelResources` in kubernetes/pkg/api/pod/util.go
 */
export function setPodLevelResources(spec: Fields): void {
  const resources: Fields = { ...asObject(spec["resources"]) };
  const requests = { ...asObject(resources["requests"]) };
  const limits = { ...asObject(resources["limits"]) };
  if (Object.keys({ ...requests, ...limits }).length === 0) return;
  const containerLimits = getContainers(spec).map((container) => asObject(getPath(container, "resources", "limits")));

  const hugePages = containerLimits.flatMap(Object.keys).filter((name) => name.startsWith("hugepages-"));
  for (const name of new Set(hugePages)) {
    if (requests[name] === undefined) limits[name] ??= sumContainerResources(spec, "limits", name);
  }
  for (const name of [...OVERCOMMITTED, ...Object.keys(limits).filter((key) => key.startsWith("hugepages-"))]) {
    const sum = OVERCOMMITTED.includes(name) ? sumContainerResources(spec, "requests", name) : undefined;
    const request = requests[name] ?? sum ?? limits[name];
    if (request !== undefined) requests[name] = request;
  }
  for (const [name, request] of Object.entries(requests)) {
    if (limits[name] !== undefined || !containerLimits.every((own) => Object.hasOwn(own, name))) continue;
    const sum = sumContainerResources(spec, "limits", name);
    limits[name] = (parseQuantity(request) ?? 0) > (parseQuantity(sum) ?? 0) ? request : sum;
  }
  if (Object.keys(limits).length > 0) resources["limits"] = limits;
  if (Object.keys(requests).length > 0) resources["requests"] = requests;
  spec["resources"] = resources;
}

/**
 * Returns a Pod with the Pod-level resources that it got when it was created, and any other object unchanged. Use it
 * for both objects of an UPDATE, and for that of a DELETE.
 * @internal
 */
export function withPodLevelResources(object: AdmissionObject): AdmissionObject {
  if (object.apiVersion !== "v1" || object.kind !== "Pod" || !getPath(object, "spec", "resources")) return object;
  const spec = { ...asObject(object["spec"]) };
  setPodLevelResources(spec);
  return { ...object, spec };
}
