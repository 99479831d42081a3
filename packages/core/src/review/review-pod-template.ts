import type { AdmissionRequest } from "../k8s/admission-review.ts";
import { matchesLabelSelector } from "../k8s/label-selector.ts";
import { addPodDefaults, findNewPodTemplate } from "../k8s/pod-template.ts";
import { applyExceptions } from "../webhook/exceptions.ts";
import type { MatchedPlugin, RunningWebhook } from "../webhook/running-plugin.ts";
import { mutatesNewPods, needsLabels, willReceivePods } from "../webhook/template-mutators.ts";
import { callMutatingWebhooks } from "./admission-order.ts";
import { isApplied, splitByAlwaysApply } from "./enforcement.ts";
import type { PluginResult } from "./handler/plugin-result.ts";
import type { ReviewScope } from "./handler/review-scope.ts";
import { freezeExceptObject, runMutator } from "./mutate.ts";
import { validate } from "./validate.ts";

const NAMESPACE_TIMEOUT_MS = 2_000;

/** Matches a text that starts with the path of a Pod's field, such as `spec.hostNetwork`, but not `specify a name`. */
const STARTS_WITH_POD_FIELD = /^(?:metadata|spec)(?![\w-])/;

export type PodTemplateReviewer = (request: AdmissionRequest, scope: ReviewScope) => Promise<readonly PluginResult[]>;

/**
 * Creates a function that checks whether the plugins of a webhook would deny the Pods of a workload, such as a
 * Deployment. Returns undefined if `podTemplates` is `off` for all plugins.
 */
export function createPodTemplateReviewer(
  webhook: RunningWebhook,
  webhooks: readonly RunningWebhook[],
): PodTemplateReviewer | undefined {
  const templatePlugins = webhook.plugins.filter(({ podTemplates }) => podTemplates !== "off");
  if (templatePlugins.length === 0) return undefined;
  const mutatingWebhooks = webhooks.filter(({ plugins }) => plugins.some(mutatesNewPods));
  const needsNamespaceLabels = mutatingWebhooks.some((other) => needsLabels(other, webhook));
  return async (workload, scope) => {
    const template = findNewPodTemplate(workload);
    if (template === undefined || !matchesObjectSelector(webhook, template.request)) return [];
    const { path, request } = template;
    const { namespace = "" } = request;
    const validators = applyExceptions(templatePlugins, request, Date.now());
    // Any plugin can read the Namespace, because they all share the server's connection.
    const labels = needsNamespaceLabels ? await readNamespaceLabels(templatePlugins[0], namespace) : undefined;
    const receivesPods = (other: RunningWebhook) => willReceivePods(other, webhook, namespace, labels);
    const calledWebhooks = mutatingWebhooks.filter((other) => receivesPods(other) !== "no");
    const { results, affectedBy } = await reviewPod(calledWebhooks, validators, request, scope);
    // Only warn if the result depends on a webhook that may not receive the real Pods. Those are reviewed anyway.
    const isUncertain = [...affectedBy].some((other) => receivesPods(other) === "maybe");
    return results.map((result) => toTemplateResult(isUncertain ? downgradeToWarn(result) : result, path));
  };
}

/**
 * Runs the mutators of the webhooks for a Pod, and then the validators.
 *
 * @returns the results, and the webhooks that have changed or rejected the Pod
 */
async function reviewPod(
  webhooks: readonly RunningWebhook[],
  validators: readonly MatchedPlugin[],
  request: AdmissionRequest,
  scope: ReviewScope,
): Promise<{ results: readonly PluginResult[]; affectedBy: ReadonlySet<RunningWebhook> }> {
  freezeExceptObject(request);
  const affectedBy = new Set<RunningWebhook>();
  let rejectionResults: PluginResult[] = [];
  const { mutated, isRejected } = await callMutatingWebhooks(
    webhooks.map((webhook) => ({ webhook, reinvocationPolicy: webhook.registration.reinvocationPolicy })),
    request,
    {
      match: ({ webhook }, current) => (matchesObjectSelector(webhook, current) ? webhook : "skipped"),
      async call(webhook: RunningWebhook, current) {
        let { object } = current;
        for (const mutator of listAppliedMutators(webhook, request)) {
          const { result, object: changed } = await runMutator(mutator, { ...current, object }, scope);
          const hasFailed = result.denials.length > 0 || result.error !== undefined;
          if (hasFailed && mutator.enforcement === "enforce") {
            affectedBy.add(webhook);
            rejectionResults = attributeToValidators(result, validators);
            // This error wouldn't stop a real Pod. Don't continue either, because a timeout has used up all the time.
            if (result.denials.length === 0 && webhook.failurePolicy === "Ignore") {
              rejectionResults = rejectionResults.map(downgradeToWarn);
            }
            return "rejected";
          }
          if (result.changes.length > 0) affectedBy.add(webhook);
          object = changed;
        }
        return object;
      },
      applyDefaults: addPodDefaults,
    },
  );
  // After a denial or an error of a mutator, skip the validators, because they would get an incomplete Pod.
  const results = isRejected ? rejectionResults : await validate(validators, mutated, scope, true);
  return { results, affectedBy };
}

/** Returns the plugins of a webhook whose changes would take effect for a new Pod. */
function listAppliedMutators({ plugins }: RunningWebhook, request: AdmissionRequest): MatchedPlugin[] {
  return applyExceptions(plugins.filter(mutatesNewPods), request, Date.now())
    .flatMap((plugin) => splitByAlwaysApply(plugin, "mutate", request))
    .filter((plugin) => isApplied(plugin, "mutate"));
}

/**
 * Reports a mutator's denial or error as a result of the validators, because their settings decide whether the workload
 * is denied. A denial only goes to the same plugin's validator, but an error goes to all of them.
 */
function attributeToValidators(result: PluginResult, validators: readonly MatchedPlugin[]): PluginResult[] {
  const samePluginValidators = validators.filter(({ definition }) => definition === result.plugin.definition);
  const affectedValidators = result.denials.length > 0 ? samePluginValidators : validators;
  return affectedValidators.map((plugin) => ({ ...result, plugin, changes: [], isTemplateUnchecked: true }));
}

/** Reads a Namespace's labels through a plugin's connection. Returns undefined without a cluster, or after an error. */
async function readNamespaceLabels(
  plugin: MatchedPlugin | undefined,
  namespace: string,
): Promise<Readonly<Record<string, string>> | undefined> {
  try {
    const connection = await plugin?.connect?.();
    const object = await connection?.get("v1/namespaces", namespace, { timeoutMs: NAMESPACE_TIMEOUT_MS });
    return object && (object.metadata?.labels ?? {});
  } catch (error) {
    plugin?.log.warn(
      { namespace, cause: String(error) },
      "cannot read a Namespace, so a workload only gets warnings if a mutator with a namespaceSelector changes its Pod",
    );
    return undefined;
  }
}

function downgradeToWarn(result: PluginResult): PluginResult {
  const { plugin } = result;
  return plugin.enforcement === "enforce" ? { ...result, plugin: { ...plugin, enforcement: "warn" } } : result;
}

/** Returns whether the `objectSelector` of a webhook matches the labels of a Pod, as opposed to its workload. */
function matchesObjectSelector({ registration }: RunningWebhook, { object }: AdmissionRequest): boolean {
  return matchesLabelSelector(registration.objectSelector ?? {}, object?.metadata?.labels);
}

/** Returns a plugin with the enforcement that it has for workloads. With `podTemplates: warn`, denials are warnings. */
export function toTemplatePlugin(plugin: MatchedPlugin): MatchedPlugin {
  const onlyWarns = plugin.podTemplates === "warn" && plugin.enforcement === "enforce";
  return onlyWarns ? { ...plugin, enforcement: "warn", deniesPods: true } : plugin;
}

/**
 * Converts a plugin's result for a Pod to a result for the Pod's workload, such as a Deployment. For example, the field
 * `spec.hostNetwork` becomes `spec.template.spec.hostNetwork`.
 */
function toTemplateResult(result: PluginResult, path: string): PluginResult {
  const addTemplatePath = (text: string) => (STARTS_WITH_POD_FIELD.test(text) ? `${path}.${text}` : text);
  return {
    ...result,
    plugin: toTemplatePlugin(result.plugin),
    denials: result.denials
      // Drop temporary denials, which aren't about the template. The controller retries if a real Pod gets one.
      .filter(({ retryAfterSeconds }) => retryAfterSeconds === undefined)
      .map(({ message, field, ...details }) => ({
        ...details,
        message: addTemplatePath(message),
        ...(field !== undefined && { field: addTemplatePath(field) }),
      })),
    warnings: result.warnings.map(addTemplatePath),
  };
}
