import {
  type AnyRule,
  findResourceIssue,
  isExempt,
  listOperations,
  type ResourceParts,
  type ServedResource,
} from "@gatewright/core/k8s";

type ResourceIssue = NonNullable<ReturnType<typeof findResourceIssue>>;

/** A part of a webhook rule that matches no request, and the probable correction. */
export interface RuleIssue {
  readonly field: keyof AnyRule;
  readonly problem: string;
  /** Correct fields for the resource. Empty if no known name is similar. */
  readonly instead: Partial<AnyRule>;
  /** `warning` if a newer Kubernetes may serve the resource, version or subresource. */
  readonly severity: "error" | "warning";
}

/** Finds the parts of a webhook rule that match no request, such as the resource `pod` or CREATE for `pods/exec`. */
export function findRuleIssues(
  rule: AnyRule,
  served: readonly ServedResource[],
  { isPolicy = false } = {},
): RuleIssue[] {
  const results = rule.resources.map((pattern) => checkResource(rule, pattern, served));
  const issues = results.flatMap(({ issue }) => issue ?? []);
  // The operations and the scope can only be checked for resources that exist.
  if (issues.length > 0) return issues;
  const matched = results.flatMap((result) => result.matched);
  const supported = matched.flatMap((parts) =>
    // Webhook configurations are exempt from webhooks, but not from policies (`admissionResources` in
    // apiserver/pkg/admission/plugin/policy/generic/plugin.go).
    isPolicy && isExempt(parts) && parts.resource.endsWith("webhookconfigurations")
      ? ["CREATE", "UPDATE", "DELETE"]
      : listOperations(parts, served),
  );
  return [checkOperations(rule, supported), checkScope(rule, matched, served)].filter((issue) => issue !== undefined);
}

function checkOperations(rule: AnyRule, supported: readonly string[]): RuleIssue | undefined {
  const names = rule.resources.join(", ");
  const operations = [...new Set(supported)];
  if (operations.length === 0) {
    const problem = `the API server calls no webhook for ${names}`;
    return { field: "resources", problem, instead: {}, severity: "error" };
  }
  if (rule.operations.some((operation) => operation === "*" || operations.includes(operation))) return undefined;
  const problem = `requests for ${names} are never ${rule.operations.join(" or ")}`;
  return { field: "operations", problem, instead: { operations }, severity: "error" };
}

function checkScope(
  rule: AnyRule,
  matched: readonly ResourceParts[],
  served: readonly ServedResource[],
): RuleIssue | undefined {
  const scopes = matched.flatMap(({ group, resource }) => {
    const entries = served.filter(
      (entry) => entry.group === group && (resource === "*" || entry.resource === resource),
    );
    // An unknown resource could have either scope.
    if (entries.length === 0) return ["*"];
    return entries.map(({ namespaced }) => (namespaced ? "Namespaced" : "Cluster"));
  });
  const { scope = "*" } = rule;
  if (scope === "*" || scopes.includes("*") || scopes.includes(scope)) return undefined;
  const problem = `the scope of ${rule.resources.join(", ")} is not ${scope}`;
  return { field: "scope", problem, instead: { scope: scopes[0] ?? "*" }, severity: "error" };
}

/** Returns the resources that a pattern such as `pods/*` selects in the rule's groups and versions, or the issue. */
function checkResource(
  rule: AnyRule,
  pattern: string,
  served: readonly ServedResource[],
): { matched: readonly ResourceParts[]; issue?: RuleIssue } {
  const [resource = "", subresource] = pattern.split("/");
  const combinations = rule.apiGroups.flatMap((group) =>
    rule.apiVersions.map((version) => ({ group, version, resource, subresource })),
  );
  const checked = combinations.map((parts) => ({ parts, issue: findResourceIssue(parts, served) }));
  const matched = checked.filter(({ issue }) => issue === undefined).map(({ parts }) => parts);
  const worst = checked.find(({ issue }) => issue?.severity === "error") ?? checked[0];
  // A pattern is valid if it exists in at least one of the groups and versions.
  if (matched.length > 0 || worst?.issue === undefined) return { matched };
  return { matched, issue: toRuleIssue(worst.issue, rule, pattern) };
}

/** Converts the issue of one resource pattern into an issue of its rule, with the corrected fields of the rule. */
function toRuleIssue({ problem, severity, correction }: ResourceIssue, rule: AnyRule, pattern: string): RuleIssue {
  if (Object.keys(correction).length === 0) return { field: "resources", problem, severity, instead: {} };
  const [resource = "", subresource] = pattern.split("/");
  const instead: { apiGroups?: string[]; apiVersions?: string[]; resources?: string[] } = {};
  let field: RuleIssue["field"] = "resources";
  if (correction.group !== undefined) {
    field = "apiGroups";
    instead.apiGroups = [correction.group];
  }
  if (correction.version !== undefined) {
    field = "apiVersions";
    instead.apiVersions = [correction.version];
  }
  const name = [correction.resource ?? resource, correction.subresource ?? subresource].filter(Boolean).join("/");
  // If the rule has other resources, name this one even if it's unchanged, because it needs a separate rule.
  if (name !== pattern || rule.resources.length > 1) instead.resources = [name];
  return { field, problem, severity, instead };
}
