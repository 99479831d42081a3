import {
  type AnyRule,
  findResourceIssue,
  listOperations,
  type ResourceParts,
  type ServedResource,
} from "@gatewright/core/k8s";

/** A part of a webhook rule that matches no request, and the probable correction. */
export interface RuleMistake {
  readonly field: keyof AnyRule;
  readonly problem: string;
  /** Correct fields for the resource. Empty if no known name is similar. */
  readonly instead: Partial<AnyRule>;
  /** `warning` if a newer Kubernetes may serve the resource, version or subresource. */
  readonly severity: "error" | "warning";
}

/** Finds the parts of a webhook rule that match no request, such as the resource `pod` or CREATE for `pods/exec`. */
export function findRuleMistakes(rule: AnyRule, served: readonly ServedResource[]): RuleMistake[] {
  const resources = rule.resources.map((pattern) => checkResource(rule, pattern, served));
  const mistakes = resources.flatMap((result) => ("problem" in result ? [result] : []));
  if (mistakes.length > 0) return mistakes;
  const matched = resources.flatMap((result) => ("problem" in result ? [] : result));
  const names = rule.resources.join(", ");
  const operations = [...new Set(matched.flatMap((parts) => listOperations(parts, served)))];
  if (operations.length === 0) {
    const problem = `the API server calls no webhook for ${names}`;
    mistakes.push({ field: "resources", problem, instead: {}, severity: "error" });
  } else if (rule.operations.every((operation) => operation !== "*" && !operations.includes(operation))) {
    const problem = `requests for ${names} are never ${rule.operations.join(" or ")}`;
    mistakes.push({ field: "operations", problem, instead: { operations }, severity: "error" });
  }
  const scopes = matched.flatMap(({ group, resource }) => {
    const found = served.filter((entry) => entry.group === group && (resource === "*" || entry.resource === resource));
    return found.length === 0 ? ["*"] : found.map(({ namespaced }) => (namespaced ? "Namespaced" : "Cluster"));
  });
  const { scope = "*" } = rule;
  if (scope !== "*" && !scopes.includes("*") && !scopes.includes(scope)) {
    const instead = { scope: scopes[0] ?? "*" };
    const problem = `the scope of ${names} is not ${scope}`;
    mistakes.push({ field: "scope", problem, instead, severity: "error" });
  }
  return mistakes;
}

/** Returns the resources that a pattern such as `pods/*` selects in the rule's groups and versions, or the mistake. */
function checkResource(
  rule: AnyRule,
  pattern: string,
  served: readonly ServedResource[],
): readonly ResourceParts[] | RuleMistake {
  const [resource = "", subresource] = pattern.split("/");
  const all = rule.apiGroups.flatMap((group) =>
    rule.apiVersions.map((version) => ({ group, version, resource, subresource })),
  );
  const checked = all.map((parts) => ({ parts, mistake: findResourceIssue(parts, served) }));
  const correct = checked.filter(({ mistake }) => mistake === undefined);
  const found = checked.find(({ mistake }) => mistake?.severity === "error") ?? checked[0];
  if (correct.length > 0 || found?.mistake === undefined) return correct.map(({ parts }) => parts);
  const { problem, severity, instead } = found.mistake;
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
