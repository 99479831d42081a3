/**
 * A plugin is *enforced* if its denials and errors count. A hook is *applied* if its patch and side effects are real,
 * and not a dry run. An enforced plugin's hooks are all applied. In warn or audit mode, only those with `alwaysApply`
 * are, and none is if a policy exception covers the request.
 */
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import { matchesAnyRule } from "../k8s/rule.ts";
import type { Phase } from "../webhook/endpoint.ts";
import { joinHooks, listHooks } from "../webhook/join-hooks.ts";
import type { MatchedPlugin } from "../webhook/running-plugin.ts";

/**
 * Splits a plugin that is not enforced in two: the hooks with `alwaysApply`, and the others. Returns one plugin if all
 * hooks for the request are of the same kind.
 */
export function splitByAlwaysApply(plugin: MatchedPlugin, phase: Phase, request: AdmissionRequest): MatchedPlugin[] {
  if (isApplied(plugin, phase) || plugin.exception !== undefined) return [plugin];
  const hooks = listHooks(plugin[phase]).filter(({ rules }) => matchesAnyRule(rules, request));
  if (!hooks.some(({ alwaysApply }) => alwaysApply)) return [plugin];
  const groups = Map.groupBy(hooks, ({ alwaysApply }) => alwaysApply);
  return [...groups.values()].map((group) => ({ ...plugin, [phase]: joinHooks(group) }));
}

/** Returns whether the changes and the side effects of a plugin's hooks take effect. */
export function isApplied(plugin: MatchedPlugin, phase: Phase): boolean {
  return plugin.enforcement === "enforce" || (plugin[phase]?.alwaysApply === true && plugin.exception === undefined);
}
