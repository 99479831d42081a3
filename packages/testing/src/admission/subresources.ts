import type { AdmissionObject, AdmissionRequest } from "@gatewright/core";
import { asStringMap, getPath, toResourceKey } from "@gatewright/core/k8s";
import { formatSelector, toSelector } from "@gatewright/simulator";
import { findBuiltin } from "./resources.ts";

/** The subresources that take another kind than their resource, and the calls that build their requests. */
const OTHER_KINDS = [
  { subResource: "scale", request: "UPDATE Scale", call: 'updates(workload, scaled, { subResource: "scale" })' },
  { subResource: "eviction", request: "CREATE Eviction", call: "evicts(pod)" },
  {
    subResource: "binding",
    request: "CREATE Binding",
    call:
      'creates(binding, { resource: "v1/pods", subResource: "binding" }), where binding is ' +
      '{ apiVersion: "v1", kind: "Binding", metadata: { name: podName }, target: { name: nodeName } }',
  },
  {
    subResource: "token",
    request: "CREATE TokenRequest",
    call:
      'creates(token, { resource: "v1/serviceaccounts", subResource: "token" }), where token is ' +
      '{ apiVersion: "authentication.k8s.io/v1", kind: "TokenRequest", metadata: { name: accountName }, spec }',
  },
];

/** Returns the Scale of an object. It has none of the object's labels, annotations or owners. */
export function toScale({ metadata }: AdmissionObject, replicas: unknown, runningReplicas: unknown): AdmissionObject {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = metadata ?? {};
  return {
    apiVersion: "autoscaling/v1",
    kind: "Scale",
    metadata: { name, namespace, uid, resourceVersion, creationTimestamp },
    // Omit 0, as the API server does when it serializes a Scale.
    spec: { replicas: replicas || undefined },
    status: { replicas: runningReplicas },
  } as AdmissionObject;
}

/** Returns the Scale of a built-in workload, such as a Deployment. */
export function toWorkloadScale(workload: AdmissionObject): AdmissionObject {
  const replicas = getPath(workload, "spec", "replicas") ?? 1;
  const runningReplicas = getPath(workload, "status", "replicas") ?? 0;
  const status = { replicas: runningReplicas, selector: formatPodSelector(workload) || undefined };
  return { ...toScale(workload, replicas, runningReplicas), status };
}

/** Formats a workload's selector as in a Scale, such as `app=web,tier in (a,b)`, sorted by key and by value. */
function formatPodSelector({ kind, spec }: AdmissionObject): string {
  const selector = getPath(spec, "selector");
  // A ReplicationController's selector is a plain map, which defaults to its template's labels.
  const labels =
    kind === "ReplicationController"
      ? (selector ?? getPath(spec, "template", "metadata", "labels"))
      : getPath(selector, "matchLabels");
  const equalities = Object.entries(asStringMap(labels)).map(([key, value]) => ({ key, text: `${key}=${value}` }));
  const expressions = toSelector({ matchExpressions: getPath(selector, "matchExpressions") }).map((requirement) => ({
    key: requirement.key,
    text: formatSelector([{ ...requirement, values: requirement.values.toSorted() }]),
  }));
  const sorted = [...equalities, ...expressions].toSorted((a, b) => Number(a.key > b.key) - Number(a.key < b.key));
  return sorted.map(({ text }) => text).join(",");
}

/** Returns whether an object has a label or an annotation, which the API server never puts into a Scale. */
export function hasLabelsOrAnnotations(object: AdmissionObject | null): boolean {
  return Object.keys({ ...object?.metadata?.labels, ...object?.metadata?.annotations }).length > 0;
}

/** Returns what to write instead of a request whose operation or kind doesn't fit its subresource. */
export function findSubresourceAdvice(request: AdmissionRequest): string | undefined {
  const { operation, resource, subResource, kind, oldObject } = request;
  const builtin = findBuiltin(resource);
  const isScale = subResource === "scale" || (kind.group === "autoscaling" && kind.kind === "Scale");
  // An aggregated API can give any meaning to its other subresources.
  if (operation === "CONNECT" || (builtin === undefined && !isScale)) return undefined;
  // A newer cluster may have this subresource, so leave it to `PluginTester`, whose findings a suite can accept.
  if (subResource !== undefined && builtin?.subresources.includes(subResource) === false) return undefined;
  const sent = `${operation} ${kind.kind}`;
  // A Binding is also a resource of its own.
  const isMisdirected = (other: string) => other === sent && resource.resource !== "bindings";
  const expected = OTHER_KINDS.find((other) => other.subResource === subResource || isMisdirected(other.request));
  if (expected !== undefined) {
    const call = builtin === undefined ? describeCustomScale(resource) : expected.call;
    if (expected.subResource !== subResource || expected.request !== sent) return call;
    if (!hasLabelsOrAnnotations(oldObject)) return undefined;
    return `${call}. A Scale has no labels or annotations, so a plugin must read the workload's with context.cluster`;
  }
  // No webhook gets the reads of a log, so there is no right call.
  if (subResource === undefined || subResource === "log") return undefined;
  const options = `{ subResource: "${subResource}" }`;
  if (["attach", "exec", "portforward", "proxy"].includes(subResource)) return `connects(object, ${options})`;
  return operation === "UPDATE" ? undefined : `updates(before, after, ${options})`;
}

function describeCustomScale(resource: AdmissionRequest["resource"]): string {
  return (
    `updates(before, after, { resource: "${toResourceKey(resource, resource.version)}", subResource: "scale" }), ` +
    'with the plural from the CRD, where each object is { apiVersion: "autoscaling/v1", kind: "Scale", metadata: { name }, spec: { replicas } }'
  );
}
