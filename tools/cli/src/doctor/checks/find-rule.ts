import type { CheckContext } from "../check.ts";
import type { AdmissionHook, HookRule } from "@gatewright/simulator";
import { matchesHookRule, type Request } from "../request.ts";
import { getServer, isValidating } from "../webhooks.ts";

/** Groups the validating webhooks and the policies by their server. */
export function groupByServer({ hooks }: CheckContext): AdmissionHook[][] {
  // A request bypasses a server only if it matches no webhook of the server.
  // The policies from one configuration file of Gatewright also complete each other.
  const getGroup = (hook: AdmissionHook) => hook.annotations["gatewright.dev/policy-of"] ?? getServer(hook);
  return [...Map.groupBy(hooks.filter(isValidating), getGroup).values()];
}

/** Finds the first webhook or policy whose rules match a request. Ignores selectors and match conditions. */
export function ruleFor(
  hooks: readonly AdmissionHook[],
  request: Request,
  { objects }: CheckContext,
): { hook: AdmissionHook; rule: HookRule } | undefined {
  for (const hook of hooks) {
    const rule = hook.rules.find((rule) => matchesHookRule(rule, request, objects, hook.matchPolicy));
    if (rule !== undefined) return { hook, rule };
  }
  return undefined;
}

/** Formats a webhook rule as YAML, as an example for the `fix` of a finding. */
export function ruleYaml(
  operations: readonly string[],
  resources: readonly string[],
  group = "",
  version = "v1",
): string {
  return `rules:
  - apiGroups: ["${group}"]
    apiVersions: ["${version}"]
    operations: [${operations.join(", ")}]
    resources: [${resources.join(", ")}]`;
}
