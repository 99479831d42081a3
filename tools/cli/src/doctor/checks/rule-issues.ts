import {
  type AnyRule,
  findResourceIssue,
  listOperations,
  type ResourceParts,
  type ServedResource,
} from "@gatewright/core/k8s";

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
export function findRuleIssues(rule: AnyRule, served: readonly ServedResource[]): RuleIssue[] {
  const resources = rule.resources.map((pattern) => checkResource(rule, pattern, served));
  const issues = resources.flatMap((result) => ("problem" in result ? [result] : []));
  if (issues.length > 0) return issues;
  const matched = resources.flatMap((result) => ("problem" in result ? [] : result));
  const names = rule.resources.join(", ");
  const operations = [...new Set(matched.flatMap((parts) => listOperations(parts, served)))];
  if (operations.length === 0) {
    const problem = `the API server calls no webhook for ${names}`;
    issues.push({ field: "resources", problem, instead: {}, severity: "error" });
  } else if (rule.operations.every((operation) => operation !== "*" && !operations.includes(operation))) {
    const problem = `requests for ${names} are never ${rule.operations.join(" or ")}`;
    issues.push({ field: "operations", problem, instead: { operations }, severity: "error" });
  }
  const scopes = matched.flatMap(({ group, resource }) => {
    const found = served.filter((entry) => entry.group === group && (resource === "*" || entry.resource === resource));
    return found.length === 0 ? ["*"] : found.map(({ namespaced }) => (namespaced ? "Namespaced" : "Cluster"));
  });
  const { scope = "*" } = rule;
  if (scope !== "*" && !scopes.includes("*") && !scopes.includes(scope)) {
    const instead = { scope: scopes[0] ?? "*" };
    const problem = `the scope of ${names} is not ${scope}`;
    issues.push({ field: "scope", problem, instead, severity: "error" });
  }
  return issues;
}

/** Returns the resources that a pattern such as `pods/*` selects in the rule's groups and versions, or the issue. */
function checkResource(
  rule: AnyRule,
  pattern: string,
  served: readonly ServedResource[],
): readonly ResourceParts[] | RuleIssue {
  const [resource = "", subresource] = pattern.split("/");
  const all = rule.apiGroups.flatMap((group) =>
    rule.apiVersions.map((version) => ({ group, version, resource, subresource })),
  );
  const checked = all.map((parts) => ({ parts, issue: findResourceIssue(parts, served) }));
  const correct = checked.filter(({ issue }) => issue === undefined);
  const found = checked.find(({ issue }) => issue?.severity === "error") ?? checked[0];
  if (correct.length > 0 || found?.issue === undefined) return correct.map(({ parts }) => parts);
  const { problem, severity, instead } = found.issue;
  const { group, version } = instead;
  const name = [instead.resource ?? resource, instead.subresource ?? subresource].filter(Boolean).join("/");
  const field = version !== undefined ? "apiVersions" : group !== undefined ? "apiGroups" : "resources";
  return {
    field,
    problem,
    severity,
    instead: {
      ...(group !== undefined && { apiGroups: [group] }),
      ...(version !== undefined && { apiVersions: [version] }),
      // A rule with other resources needs a second rule for this resource.
      ...((name !== pattern || rule.resources.length > 1) && { resources: [name] }),
    },
  };
}
