import type { AdmissionObject, AdmissionRequest } from "../k8s/admission-review.ts";
import { chooseLabels, listRequirements, NAME_LABEL } from "../k8s/label-selector.ts";
import { formatResourceKey } from "../k8s/resource.ts";
import { matches } from "../k8s/rule.ts";
import { applyExceptions } from "../webhook/exceptions.ts";
import { listHooks } from "../webhook/join-hooks.ts";
import type { LoadedWebhook } from "../webhook/loaded-plugin.ts";
import type { MatchCondition, RegistrationOptions } from "../webhook/options.ts";
import { sampleRequests } from "./sample-requests.ts";

/** An enforced plugin with a hook that a new replica's self-test doesn't cover. */
export interface UntestedPlugin {
  readonly plugin: string;
  /** Such as `it has no sample for example.com/v1/widgets`. */
  readonly reason: string;
}

/** Returns the sample requests with the namespace and the labels that the selectors of a webhook need. */
export function listSamples(options: Readonly<RegistrationOptions>): AdmissionRequest[] {
  const ofNamespace = listRequirements(options.namespaceSelector);
  const ofObject = listRequirements(options.objectSelector);
  return sampleRequests.map((request) => {
    const isNamespace = request.resource.resource === "namespaces";
    const namespaceLabels = chooseLabels(ofNamespace, { [NAME_LABEL]: request.namespace ?? "" });
    const namespace = request.namespace && (namespaceLabels[NAME_LABEL] ?? "default");
    const adapt = (object: AdmissionObject | null): AdmissionObject | null => {
      if (object === null) return null;
      const own = { ...object.metadata?.labels, ...(isNamespace && namespaceLabels) };
      const place = namespace && (isNamespace ? { name: namespace } : { namespace });
      const metadata = { ...object.metadata, ...place, labels: chooseLabels(ofObject, own) };
      return { ...object, metadata };
    };
    return {
      ...request,
      ...(namespace && { namespace }),
      ...(namespace && isNamespace && { name: namespace }),
      object: adapt(request.object),
      oldObject: adapt(request.oldObject),
    };
  });
}

/**
 * Returns the setting by which the API server possibly sends no requests like the samples. A plugin can rely on this
 * setting, so its errors in the self-test must not stop a rollout.
 */
export function findUnmetSetting(options: Readonly<RegistrationOptions>): string | undefined {
  const needsLabel = listRequirements(options.namespaceSelector).some(
    ({ key, operator }) => key !== NAME_LABEL && ["In", "Exists"].includes(operator),
  );
  if (needsLabel) return "the namespaceSelector";
  const condition = options.matchConditions?.find(canRequireContent);
  return condition && `the match condition ${condition.name}`;
}

/** Returns false for conditions about users and names, and for those that only exclude objects. */
function canRequireContent({ expression }: MatchCondition): boolean {
  const code = expression
    .replaceAll(/"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'/g, "''")
    .replaceAll(/\bobject\.metadata\.(?:name|namespace)\b/g, "name");
  if (/\brequest\.(?!userInfo|name|dryRun)/.test(code)) return true;
  const onlyExcludes = /^\s*!/.test(code) && !/&&\s*(?![\s!])/.test(code.replace(/^\s*!\(.*\)\s*$/s, ""));
  return /\b(?:object|oldObject)\b/.test(code) && !onlyExcludes;
}

/** Returns the enforced plugins that can fail for each request of a hook, and still pass the self-test. */
export function listUntested(webhook: LoadedWebhook): UntestedPlugin[] {
  const samples = listSamples(webhook.registration);
  const setting = findUnmetSetting(webhook.registration);
  return webhook.plugins.flatMap((plugin) => {
    const hooks = [...listHooks(plugin.mutate), ...listHooks(plugin.validate)];
    if (plugin.enforcement !== "enforce" || hooks.length === 0) return [];
    const enforced = samples.filter((request) => applyExceptions([plugin], request, Date.now())[0] === plugin);
    const resources = hooks
      .filter(({ rules }) => !enforced.some((request) => matches(rules, request)))
      .flatMap(({ rules }) => rules)
      .flatMap(({ apiGroups: [group = ""], apiVersions: [version = ""], resources: names }) =>
        names.map((resource) => formatResourceKey({ group, version, resource, subresource: undefined })),
      );
    if (setting === undefined && resources.length === 0) return [];
    const reason =
      setting === undefined
        ? `it has no sample for ${[...new Set(resources)].join(", ")}`
        : `its samples may not match ${setting}`;
    return [{ plugin: plugin.name, reason }];
  });
}
