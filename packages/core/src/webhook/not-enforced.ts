// `failurePolicy` applies to a whole webhook. While the server is down, a webhook that fails closed therefore also
// blocks the requests that it only receives for a plugin in warn or audit mode.
import { builtinResources } from "../k8s/builtin-resources.ts";
import { workloadRules } from "../k8s/pod-template.ts";
import { matchesRule, type RequestAttributes, type Rule } from "../k8s/rule.ts";
import type { LoadedHook, LoadedPlugin } from "./loaded-plugin.ts";

/** A plugin in warn or audit mode, and the resources for which it adds requests to its webhook. */
interface AddedResources {
  readonly plugin: string;
  /** Names as in a webhook's rules, such as `deployments/scale`. */
  readonly resources: readonly string[];
}

/** Returns the plugins of a webhook that aren't enforced, and that select requests which no enforced plugin selects. */
export function findAddedResources(plugins: readonly LoadedPlugin[], phase: "mutate" | "validate"): AddedResources[] {
  const enforced = plugins
    .filter(({ enforcement }) => enforcement === "enforce")
    .flatMap((plugin) => listSelections(plugin, phase));
  return plugins
    .filter(({ enforcement }) => enforcement !== "enforce")
    .map((plugin) => {
      const added = listSelections(plugin, phase).flatMap(({ rules, usernames, objectLabel }) => {
        // An enforced hook doesn't cover the requests of users that only it exempts, or objects without its label.
        const coveringRules = enforced
          .filter((other) => other.usernames.every((username) => usernames.includes(username)))
          .filter((other) => other.objectLabel === undefined || other.objectLabel === objectLabel)
          .flatMap((other) => other.rules);
        return rules
          .flatMap(listRequests)
          .filter((request) => !coveringRules.some((rule) => matchesRule(rule, request)));
      });
      const names = added.map(({ resource, subresource }) => (subresource ? `${resource}/${subresource}` : resource));
      return { plugin: plugin.name, resources: [...new Set(names)] };
    })
    .filter(({ resources }) => resources.length > 0);
}

/** Returns the rules that a plugin adds to its webhook, each with the users that are exempt from them. */
function listSelections(plugin: LoadedPlugin, phase: "mutate" | "validate"): LoadedHook["exemptions"] {
  const selections = plugin[phase]?.exemptions ?? [];
  const reviewsTemplates = phase === "validate" && plugin.podTemplates !== "off";
  return reviewsTemplates ? [...selections, { rules: workloadRules, usernames: [] }] : selections;
}

/**
 * Lists the requests that a hook's rule selects, which has one group and one version. Wildcards stay in place, so
 * that only another wildcard matches them.
 */
function listRequests(rule: Rule): RequestAttributes[] {
  const [group = ""] = rule.apiGroups;
  const [version = ""] = rule.apiVersions;
  const requests: RequestAttributes[] = [];
  for (const name of rule.resources) {
    const [resource = "", subresource = ""] = name.split("/");
    const builtin = builtinResources.find((served) => served.group === group && served.resource === resource);
    // The scope of a custom resource is unknown without a cluster, so assume either.
    for (const isNamespaced of builtin === undefined ? [true, false] : [builtin.namespaced]) {
      for (const operation of rule.operations) {
        requests.push({ operation, group, version, resource, subresource, isNamespaced });
      }
    }
  }
  // Drop the requests that are outside of the rule's own scope.
  return requests.filter((request) => matchesRule(rule, request));
}
