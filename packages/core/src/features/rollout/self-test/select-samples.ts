import type { AdmissionObject, AdmissionRequest } from "../../../k8s/admission-review.ts";
import { chooseLabels, listRequirements, NAME_LABEL } from "../../../k8s/label-selector.ts";
import { formatResourceKey } from "../../../k8s/resource.ts";
import { matchesAnyRule, type Rule } from "../../../k8s/rule.ts";
import { stripCommentsAndStrings } from "../../../webhook/cel.ts";
import type { WebhookEndpoint } from "../../../webhook/endpoint.ts";
import { applyExceptions } from "../../../webhook/exceptions.ts";
import { listHooks } from "../../../webhook/join-hooks.ts";
import type { LoadedWebhook } from "../../../webhook/loaded-plugin.ts";
import type { MatchCondition, RegistrationOptions } from "../../../webhook/options.ts";
import { sampleRequests } from "./sample-requests.ts";

/** An enforced plugin with a hook that a new replica's self-test doesn't cover. */
export interface UntestedPlugin {
  readonly plugin: string;
  /** Such as `it has no sample for example.com/v1/widgets`. */
  readonly reason: string;
}

/** Returns the sample requests with the namespace and the labels that a webhook's selectors and hooks need. */
export function listSamples(
  options: Readonly<RegistrationOptions> & Pick<WebhookEndpoint, "labeledRules">,
): AdmissionRequest[] {
  const namespaceRequirements = listRequirements(options.namespaceSelector);
  const hookLabels = (options.labeledRules ?? []).flatMap(({ objectLabel }) => objectLabel ?? []);
  const objectRequirements = [
    ...listRequirements(options.objectSelector),
    ...hookLabels.map((key) => ({ key, operator: "Exists" })),
  ];
  return sampleRequests.map((request) => {
    const isNamespace = request.resource.resource === "namespaces";
    const namespaceLabels = chooseLabels(namespaceRequirements, { [NAME_LABEL]: request.namespace ?? "" });
    // A sample without a namespace is cluster-scoped, and stays so. A Namespace has its own name as `namespace`.
    const namespace = request.namespace && (namespaceLabels[NAME_LABEL] ?? "default");
    const adapt = (object: AdmissionObject | null): AdmissionObject | null => {
      if (object === null) return null;
      const labels = { ...object.metadata?.labels, ...(isNamespace && namespaceLabels) };
      const location = namespace && (isNamespace ? { name: namespace } : { namespace });
      const metadata = { ...object.metadata, ...location, labels: chooseLabels(objectRequirements, labels) };
      return { ...object, metadata };
    };
    const adapted = { ...request, object: adapt(request.object), oldObject: adapt(request.oldObject) };
    if (!namespace) return adapted;
    return isNamespace ? { ...adapted, namespace, name: namespace } : { ...adapted, namespace };
  });
}

/**
 * Names a webhook setting that the samples may not satisfy. Plugins can rely on never receiving such requests, so their
 * errors in the self-test must not stop a rollout.
 */
export function findUnmetSetting(options: Readonly<RegistrationOptions>): string | undefined {
  const needsLabel = listRequirements(options.namespaceSelector).some(
    ({ key, operator }) => key !== NAME_LABEL && ["In", "Exists"].includes(operator),
  );
  if (needsLabel) return "the namespaceSelector";
  const condition = options.matchConditions?.find(canRequireContent);
  return condition && `the match condition ${condition.name}`;
}

/**
 * Guesses whether a CEL condition may require something that the samples lack. Conditions on users, names and dry runs
 * don't, and neither do those that only exclude objects.
 */
function canRequireContent({ expression }: MatchCondition): boolean {
  // Hide the object's name and namespace so that they don't count as reading it.
  const code = stripCommentsAndStrings(expression).replaceAll(/\bobject\.metadata\.(?:name|namespace)\b/g, "name");
  const readsOtherRequestFields = /\brequest\.(?!userInfo|name|dryRun)/.test(code);
  const readsObject = /\b(?:object|oldObject)\b/.test(code);
  return readsOtherRequestFields || (readsObject && !isExclusion(code));
}

/** Recognizes expressions such as `!(a && b)`, `!a && !b` and `!a || b`. */
function isExclusion(code: string): boolean {
  const isNegatedGroup = /^\s*!\(.*\)\s*$/s.test(code);
  const startsWithNegation = /^\s*!/.test(code);
  const hasPositiveOperand = /&&\s*(?![\s!])/.test(code);
  return isNegatedGroup || (startsWithNegation && !hasPositiveOperand);
}

/** Returns the enforced plugins that would pass the self-test even if one of their hooks always failed. */
export function listUntested(webhook: LoadedWebhook): UntestedPlugin[] {
  const samples = listSamples(webhook.registration);
  const setting = findUnmetSetting(webhook.registration);
  return webhook.plugins.flatMap((plugin) => {
    const hooks = [...listHooks(plugin.mutate), ...listHooks(plugin.validate)];
    if (plugin.enforcement !== "enforce" || hooks.length === 0) return [];
    if (setting !== undefined) return [{ plugin: plugin.name, reason: `its samples may not match ${setting}` }];
    // `applyExceptions` returns the same plugin if no exception applies.
    const enforcedSamples = samples.filter((request) => applyExceptions([plugin], request, Date.now())[0] === plugin);
    const uncovered = hooks
      .filter(({ rules }) => !enforcedSamples.some((request) => matchesAnyRule(rules, request)))
      .flatMap(({ rules }) => rules)
      .flatMap(listResourceKeys);
    if (uncovered.length === 0) return [];
    return [{ plugin: plugin.name, reason: `it has no sample for ${[...new Set(uncovered)].join(", ")}` }];
  });
}

/** Returns keys such as `apps/v1/deployments` for a hook's rule, which has one group and one version. */
function listResourceKeys({ apiGroups: [group = ""], apiVersions: [version = ""], resources }: Rule): string[] {
  return resources.map((resource) => formatResourceKey({ group, version, resource, subresource: undefined }));
}
