import { clone, cloneJson } from "../json/clone.ts";
import { deepFreeze } from "../json/freeze.ts";
import { freezeMutated } from "../json/freeze-mutated.ts";
import { createPatch } from "../json/json-patch.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import type { MatchedPlugin } from "../webhook/running-plugin.ts";
import { isApplied, splitByAlwaysApply } from "./enforcement.ts";
import { toPluginError } from "./handler/plugin-error.ts";
import type { PluginResult } from "./handler/plugin-result.ts";
import type { ReviewScope } from "./handler/review-scope.ts";
import { runHandler } from "./handler/run-handler.ts";

/**
 * Runs the `mutate` hooks of the plugins, and returns the results in plugin order. Applied hooks (see `enforcement.ts`)
 * run one after another, and each gets the object with the changes of the previous hooks. If a hook fails, its changes
 * are dropped. The next hooks still run, because they can deny the request. All other hooks get a dry run.
 */
export async function mutate(
  matched: readonly MatchedPlugin[],
  received: AdmissionRequest,
  scope: ReviewScope,
): Promise<readonly PluginResult[]> {
  freezeExceptObject(received);
  const plugins: MatchedPlugin[] = [];
  for (const plugin of matched) plugins.push(...splitByAlwaysApply(plugin, "mutate", received));
  let request = received;
  const results = new Map<MatchedPlugin, PluginResult>();
  for (const plugin of plugins.filter((candidate) => isApplied(candidate, "mutate"))) {
    const { result, object } = await runMutator(plugin, request, scope);
    results.set(plugin, result);
    request = { ...request, object };
  }
  if (results.size === plugins.length) return [...results.values()];
  // Run the remaining hooks last and in parallel, so that they don't use up the time of enforced plugins.
  const dryRunRequest = { ...request, dryRun: true };
  const unapplied = plugins.filter((plugin) => !results.has(plugin));
  await Promise.all(
    unapplied.map(async (plugin) => {
      const { result } = await dryRunMutator(plugin, dryRunRequest, scope);
      results.set(plugin, result);
    }),
  );
  return plugins.map((plugin) => results.get(plugin) as PluginResult);
}

/** Runs a mutator that isn't applied. Without memory for another copy of the object, it waits for the previous one. */
export function dryRunMutator(
  plugin: MatchedPlugin,
  request: AdmissionRequest,
  scope: ReviewScope,
): ReturnType<typeof runMutator> {
  const run = () => runMutator(plugin, request, scope);
  const { lastDryRun, reserveCopy } = scope;
  const result = lastDryRun !== undefined && reserveCopy?.() === false ? lastDryRun.then(run) : run();
  scope.lastDryRun = result;
  return result;
}

/** Prepares a request for `runMutator`. Its object needn't be frozen, because mutators only get copies of it. */
export function freezeExceptObject(request: AdmissionRequest): void {
  deepFreeze({ ...request, object: null });
}

/**
 * Runs one mutator on its own copy of the object. Returns the changed object, or the given one if it fails.
 *
 * @param request - its other fields must already be frozen
 */
export async function runMutator(
  plugin: MatchedPlugin,
  request: AdmissionRequest,
  scope: ReviewScope,
): Promise<{ result: PluginResult; object: AdmissionRequest["object"] }> {
  const { object: original } = request;
  const copy = scope.isJson ? cloneJson(original) : clone(original);
  const result = await runHandler(plugin, "mutate", Object.freeze({ ...request, object: copy }), scope);
  if (original === null || copy === null) return { result, object: null };
  try {
    // Freeze the copy of a failed mutator too, because the mutator may still be running.
    const { object, sharedPath } = freezeMutated(copy, original);
    if (sharedPath !== undefined) {
      warnOfSharedValue(plugin, sharedPath);
      scope.observer.sharedValueAdded?.(sharedPath);
    }
    if (result.error !== undefined) return { result, object: original };
    return { result: { ...result, changes: createPatch(original, object, scope.digits ?? new Map()) }, object };
  } catch (cause) {
    return { result: { ...result, error: result.error ?? toPluginError(plugin, cause) }, object: original };
  }
}

const warnedDefinitions = new WeakSet<object>();

/** Warns once per plugin. It isn't an error, because the server can't tell whether the plugin modified the value. */
function warnOfSharedValue({ definition, log }: MatchedPlugin, path: string): void {
  if (warnedDefinitions.has(definition)) return;
  warnedDefinitions.add(definition);
  log.warn(
    { path },
    "the mutator adds the same value in several reviews, so data of one object can leak into others; add a copy with clone(value) from @gatewright/core",
  );
}
