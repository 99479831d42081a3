import type { AdmissionObject, AdmissionRequest } from "@gatewright/core";
import {
  type AnyRule,
  getAttributes,
  isExempt,
  matchesLabels,
  matchesResource,
  matchesRule,
  NAME_LABEL,
  toApiVersion,
} from "@gatewright/core/k8s";
import { type ClusterObjects, listEquivalentVersions } from "../objects/cluster-objects.ts";
import { formatSelector, type LabelMap, type Selector } from "../objects/label-selector.ts";
import type { Interceptor } from "./interceptors.ts";
import { evaluateMatchConditions, type UnknownData } from "./match-conditions.ts";

/** Events exist in two API groups. */
const OTHER_EVENT_GROUP: Readonly<Record<string, string>> = { "": "events.k8s.io", "events.k8s.io": "" };

/** Whether the API server calls a webhook for a request. @internal */
export type Match =
  | {
      readonly answer: "yes";
      /** The request in the version that the webhook's rules select. */
      readonly request: AdmissionRequest;
    }
  | {
      /**
       * `maybe`: the answer depends on data or on CEL functions that only a cluster has. `error`: a match condition
       * fails, so the webhook's `failurePolicy` decides.
       */
      readonly answer: "maybe" | "error";
      readonly request: AdmissionRequest;
      readonly field: "namespaceSelector" | "matchConditions";
      readonly reason: string;
      /** Whether the Namespace is given, but a label that the selector reads is a variable. @default false */
      readonly hasVariable?: boolean;
    }
  | {
      readonly answer: "no";
      /** The first field of the webhook that excludes the request. */
      readonly field: "rules" | "namespaceSelector" | "objectSelector" | "matchConditions";
      /** Such as `the objectSelector "app in (web)" excludes the labels of the object`. */
      readonly reason: string;
      /** The name of the match condition, or the label's key in the namespaceSelector. */
      readonly excludedBy?: string | undefined;
    };

/**
 * Decides whether the API server sends a request to a webhook or policy, by its rules, selectors and match conditions.
 *
 * Source: `ShouldCallHook` in apiserver/pkg/admission/plugin/webhook/generic/webhook.go
 *
 * @param objects - for the labels of the namespace, and the versions of the resource
 * @param unknownData - the data that can be different in a cluster
 * @param convert - gives the objects the fields of the version that the rules select, or returns undefined if it can't.
 *   By default, only `apiVersion` changes
 * @internal
 */
export function matchRequest(
  interceptor: Interceptor,
  original: AdmissionRequest,
  objects: ClusterObjects,
  unknownData: readonly UnknownData[] = [],
  convert = (matched: AdmissionRequest): AdmissionRequest | undefined => matched,
): Match {
  // Check the rules first, because they are cheap and exclude most requests.
  const matched = isExempt(original.resource) ? undefined : matchRules(interceptor, original, objects);
  if (matched === undefined) {
    const resource = [original.resource.resource, original.subResource].filter(Boolean).join("/");
    return { answer: "no", field: "rules", reason: `no rule matches ${original.operation} of ${resource}` };
  }
  const { namespace = "" } = matched;
  const { labels, isKnown } = getNamespaceLabels(matched, objects);
  // Every namespace has the label with its name, so requirements on it are decidable even for an unknown namespace.
  // A label with `$` is a variable in a manifest.
  const decidable = interceptor.namespaceSelector.filter(
    ({ key }) => key === NAME_LABEL || (isKnown && !String(labels?.[key]).includes("$")),
  );
  const unmet = labels && decidable.find((requirement) => !matchesLabels([requirement], labels));
  if (unmet !== undefined) {
    const reason = `the namespaceSelector excludes the namespace ${namespace}, by "${formatSelector([unmet])}"`;
    return { answer: "no", field: "namespaceSelector", reason, excludedBy: unmet.key };
  }
  if (!matchesObjectSelector(interceptor.objectSelector, matched)) {
    const selector = formatSelector(interceptor.objectSelector);
    const reason = `the objectSelector "${selector}" excludes the labels of the object`;
    return { answer: "no", field: "objectSelector", reason };
  }
  const converted = convert(matched);
  const request = converted ?? matched;
  const unknown = converted === undefined ? [...unknownData, "object" as const] : unknownData;
  // CEL gets the converted kind and objects, but the resource of the original request. Without conditions, skip the
  // call, because it would make the playground load the CEL library.
  const conditions =
    interceptor.matchConditions.length === 0
      ? ({ answer: "yes" } as const)
      : evaluateMatchConditions(interceptor.matchConditions, { ...request, resource: original.resource }, unknown);
  if (conditions.answer === "no") {
    return { answer: "no", field: "matchConditions", reason: conditions.reason, excludedBy: conditions.excludedBy };
  }
  if (decidable.length < interceptor.namespaceSelector.length) {
    const reason = `the namespaceSelector of ${interceptor.name} needs the labels of namespace ${namespace}`;
    return { answer: "maybe", request, field: "namespaceSelector", reason, hasVariable: isKnown };
  }
  if (conditions.answer === "yes") return { answer: "yes", request };
  return { answer: conditions.answer, request, field: "matchConditions", reason: conditions.reason };
}

/**
 * Returns the labels that a namespaceSelector is matched against, and whether they're all known. There are no labels
 * for a cluster-scoped object other than a Namespace, which every selector matches.
 *
 * Source: apiserver/pkg/admission/plugin/webhook/predicates/namespace/matcher.go
 */
function getNamespaceLabels(
  request: AdmissionRequest,
  objects: ClusterObjects,
): { labels?: LabelMap; isKnown: boolean } {
  const { resource, subResource, namespace = "", object, oldObject } = request;
  if (resource.group === "" && resource.resource === "namespaces") {
    // For CREATE and UPDATE of a Namespace, the labels in the request count. Otherwise, the stored labels count.
    const namespaceObject = subResource ? oldObject : (object ?? oldObject);
    const labels = namespaceObject?.metadata?.labels;
    return { labels: { ...labels, ...(namespace !== "" && { [NAME_LABEL]: namespace }) }, isKnown: true };
  }
  if (namespace === "") return { isKnown: true };
  const isKnown = objects.complete || objects.get("Namespace", "", namespace) !== undefined;
  return { labels: objects.getNamespaceLabels(namespace), isKnown };
}

/** Returns whether the new or the stored object matches (predicates/object/matcher.go). */
function matchesObjectSelector(selector: Selector, { object, oldObject }: AdmissionRequest): boolean {
  // No requirement matches an object without metadata, not even `NotIn`.
  const matches = (candidate: AdmissionObject | null) =>
    candidate?.metadata !== undefined && matchesLabels(selector, candidate.metadata.labels);
  return selector.length === 0 || matches(object) || matches(oldObject);
}

/**
 * Returns a request in the version that the rules select, or undefined if no rule matches. With `matchPolicy:
 * Equivalent`, a rule for `autoscaling/v2` also matches `autoscaling/v1`. Only `apiVersion` changes in the objects.
 * @internal
 */
export function matchRules(
  { rules, matchPolicy }: { readonly rules: readonly AnyRule[]; readonly matchPolicy: string },
  request: AdmissionRequest,
  objects: ClusterObjects,
): AdmissionRequest | undefined {
  const attributes = getAttributes(request);
  if (rules.some((rule) => matchesRule(rule, attributes))) return request;
  if (matchPolicy === "Exact") return undefined;
  const { group, resource } = attributes;
  const otherGroup = resource === "events" ? OTHER_EVENT_GROUP[group] : undefined;
  for (const rule of rules) {
    if (!matchesResource(rule.resources, resource, request.subResource ?? "")) continue;
    // Assume that an unknown custom resource serves the versions that the rule names.
    const versions = listEquivalentVersions(objects, attributes) ?? rule.apiVersions;
    const equivalents = versions.map((version) => ({ group, version }));
    if (otherGroup !== undefined) equivalents.push({ group: otherGroup, version: "v1" });
    const selected = equivalents.find((equivalent) => matchesRule(rule, { ...attributes, ...equivalent }));
    if (selected !== undefined) return withGroupVersion(request, selected);
  }
  return undefined;
}

function withGroupVersion(
  request: AdmissionRequest,
  { group, version }: { group: string; version: string },
): AdmissionRequest {
  const { requestKind = request.kind, requestResource = request.resource } = request;
  const converted = { ...request, requestKind, requestResource, resource: { ...request.resource, group, version } };
  // Keep the kind and objects of a subresource such as `scale`, which are the same in all versions.
  if (request.kind.group !== request.resource.group) return converted;
  const apiVersion = toApiVersion(group, version);
  return {
    ...converted,
    kind: { ...request.kind, group, version },
    object: request.object && { ...request.object, apiVersion },
    oldObject: request.oldObject && { ...request.oldObject, apiVersion },
  };
}
