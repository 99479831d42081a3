import type { AdmissionRequest, Operation } from "./admission-review.ts";
import { parseResourcePattern } from "./resource.ts";

/** Selects requests, like a rule in a Kubernetes webhook configuration. `"*"` matches everything. */
export interface Rule {
  /** API groups; `""` is the core group. */
  readonly apiGroups: readonly string[];
  readonly apiVersions: readonly string[];
  /**
   * Lowercase plural names. `pods` selects pods without subresources, `pods/eviction` one subresource, and `pods/*`
   * all subresources of pods. `*` selects all resources without subresources, and `*\/*` with subresources.
   */
  readonly resources: readonly string[];
  readonly operations: readonly (Operation | "*")[];
  /** @default "*" */
  readonly scope?: "Cluster" | "Namespaced" | "*";
}

/**
 * Declares whether a webhook's handler changes anything besides the reviewed object. `None` means never, and
 * `NoneOnDryRun` means never in a dry run. `admissionregistration.k8s.io/v1` allows no other value.
 */
export type SideEffects = "None" | "NoneOnDryRun";

/** Kubernetes' default for a webhook's `timeoutSeconds`, and ours. @internal */
export const DEFAULT_TIMEOUT_SECONDS = 10;

/**
 * The attributes of a request that decide whether a webhook rule matches, such as the operation and the resource.
 * @internal
 */
export interface RequestAttributes {
  readonly operation: string;
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  /** The subresource; empty for the resource itself. */
  readonly subresource: string;
  /** Whether the resource is namespaced. Namespaces themselves are cluster-scoped. */
  readonly isNamespaced: boolean;
}

/**
 * A webhook rule from any source, such as a webhook configuration in the cluster. Its values can be invalid.
 * @internal
 */
export type AnyRule = Readonly<Record<Exclude<keyof Rule, "scope">, readonly string[]>> & {
  readonly scope?: string;
};

/**
 * Returns whether a webhook rule matches a request, in the same way as kube-apiserver
 * (`apiserver/pkg/admission/plugin/webhook/predicates/rules/rules.go`).
 * @internal
 */
export function matchesRule(rule: AnyRule, request: RequestAttributes): boolean {
  return (
    includesValue(rule.apiGroups, request.group) &&
    includesValue(rule.operations, request.operation) &&
    includesValue(rule.apiVersions, request.version) &&
    matchesResource(rule.resources, request.resource, request.subresource) &&
    matchesScope(rule.scope, request.isNamespaced)
  );
}

function matchesScope(scope = "*", isNamespaced: boolean): boolean {
  return scope === "*" || scope === (isNamespaced ? "Namespaced" : "Cluster");
}

/** Returns whether a list in a webhook rule contains the value or the wildcard `*`. @internal */
export function includesValue(values: readonly string[], value: string): boolean {
  return values.some((candidate) => candidate === "*" || candidate === value);
}

/**
 * Returns whether one of the patterns in a webhook rule selects the resource or subresource. For example, `pods/*`
 * selects pods and all their subresources.
 * @internal
 */
export function matchesResource(patterns: readonly string[], resource: string, subresource: string): boolean {
  return patterns.some((pattern) => {
    const slash = pattern.indexOf("/");
    const expectedResource = slash === -1 ? pattern : pattern.slice(0, slash);
    const expectedSubresource = slash === -1 ? "" : pattern.slice(slash + 1);
    return (
      (expectedResource === "*" || expectedResource === resource) &&
      (expectedSubresource === "*" || expectedSubresource === subresource)
    );
  });
}

/** Returns the fields of a request that `matchesRule` compares. @internal */
export function getAttributes(request: AdmissionRequest): RequestAttributes {
  const { group, version, resource } = request.resource;
  // The `namespace` of a Namespace is its own name, although a Namespace is cluster-scoped.
  const isNamespace = group === "" && resource === "namespaces";
  return {
    operation: request.operation,
    group,
    version,
    resource,
    subresource: request.subResource ?? "",
    isNamespaced: (request.namespace ?? "") !== "" && !isNamespace,
  };
}

export function matchesAnyRule(rules: readonly Rule[], request: AdmissionRequest): boolean {
  const attributes = getAttributes(request);
  return rules.some((rule) => matchesRule(rule, attributes));
}

/** Converts a plugin's `on` to rules. Named resources with the same API version and operations share a rule. */
export function toRules(on: Readonly<Record<string, Rule["operations"]>>, scope?: Rule["scope"]): Rule[] {
  const rules = Object.entries(on).flatMap(([key, operations]): Rule[] => {
    const parts = parseResourcePattern(key);
    if (parts === undefined) return [];
    const { group, version, resource, subresource } = parts;
    const name = subresource === undefined ? resource : `${resource}/${subresource}`;
    const rule = { apiGroups: [group], apiVersions: [version], resources: [name], operations };
    return [scope === undefined ? rule : { ...rule, scope }];
  });
  // Merge the rules that differ only in their resources. Each wildcard keeps its own rule, because the API server
  // rejects a rule whose resources overlap, such as `pods/*` and `pods/exec`.
  const mergeable = Map.groupBy(rules, (rule) =>
    JSON.stringify({ ...rule, resources: rule.resources.filter((name) => name.includes("*")) }),
  );
  return [...mergeable.values()].map((similarRules) => ({
    ...(similarRules[0] as Rule),
    resources: similarRules.flatMap(({ resources }) => resources),
  }));
}
