import { deepFreeze, freezeJson } from "../json/freeze.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import { matchesAnyRule } from "../k8s/rule.ts";
import type { MatchedPlugin } from "../webhook/running-plugin.ts";
import { isApplied, splitByAlwaysApply } from "./enforcement.ts";
import type { PluginResult } from "./handler/plugin-result.ts";
import type { ReviewScope } from "./handler/review-scope.ts";
import { runHandler } from "./handler/run-handler.ts";
import { dryRunMutator } from "./mutate.ts";

/**
 * Runs the `validate` hooks of all plugins in parallel. The function waits for all hooks, so that the user sees every
 * denial. An error of one hook does not stop the others.
 *
 * @param isTemplate - whether the request is for the simulated Pod of a workload, which has had no mutating phase
 */
export function validate(
  plugins: readonly MatchedPlugin[],
  request: AdmissionRequest,
  scope: ReviewScope,
  isTemplate = false,
): Promise<readonly PluginResult[]> {
  if (scope.isJson) freezeJson(request);
  else deepFreeze(request);
  const results: Promise<PluginResult>[] = [];
  for (const plugin of plugins) {
    for (const splitPlugin of splitByAlwaysApply(plugin, "validate", request)) {
      if (isApplied(splitPlugin, "validate")) results.push(runHandler(splitPlugin, "validate", request, scope));
      else results.push(validateUnenforced(splitPlugin, request, scope, isTemplate));
    }
  }
  return Promise.all(results);
}

/**
 * Finds out what a plugin with `warn` or `audit` would decide if it were enforced, in a dry run. The API server has not
 * applied the changes of the plugin's mutator, so the mutator runs again before the validator.
 */
async function validateUnenforced(
  plugin: MatchedPlugin,
  request: AdmissionRequest,
  scope: ReviewScope,
  isTemplate: boolean,
): Promise<PluginResult> {
  const dryRunRequest = { ...request, dryRun: true };
  if (plugin.mutate !== undefined && matchesAnyRule(plugin.mutate.rules, request)) {
    const { result, object } = await dryRunMutator(plugin, dryRunRequest, scope);
    // Skip the validator, as enforcement would, and don't repeat what the mutating phase has already reported.
    if (result.error !== undefined || result.denials.length > 0) {
      if (isTemplate) return { ...result, warnings: [], changes: [], isTemplateUnchecked: true };
      return { ...result, denials: [], warnings: [], changes: [], error: undefined };
    }
    if (object !== request.object) dryRunRequest.object = deepFreeze(object);
  }
  return runHandler(plugin, "validate", Object.freeze(dryRunRequest), scope);
}
