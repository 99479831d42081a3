import { describeServer, type PluginEntry, type WebhookEndpoint, type WebhookOptions } from "@gatewright/core";
import { createIssue, type LocatedIssue, withPlugins } from "@gatewright/core/config";
import { listRequirements, matchesLabels, matchesRule, NAME_LABEL } from "@gatewright/core/k8s";
import type { InspectedConfigFile } from "@gatewright/server/config";
import { toPluginEntry } from "../../plugin-entry.ts";
import { stringifyConfig } from "./check-plugins.ts";

/** Captures the namespace in a Service's URL in JSON, such as `https://scanner.security.svc`. Skips the API server. */
const SERVICE_URL = /:\/\/(?!kubernetes\.default\.)[^"/]+\.([a-z0-9-]+)\.svc(?:\.cluster\.local)?\.?[:/?"]/g;

const POD_CREATION = {
  operation: "CREATE",
  group: "",
  version: "v1",
  resource: "pods",
  subresource: "",
  isNamespaced: true,
};

/**
 * Finds validators that may need a Service in order to admit that Service's own Pods. It's only a warning, because a
 * plugin may skip the namespace by itself. Mutators are left out, because injectors often just pass an address on.
 */
export async function checkBackends({ options }: InspectedConfigFile, ownNamespace: string): Promise<LocatedIssue[]> {
  const issues: LocatedIssue[] = [];
  for (const [name, webhook] of Object.entries(options.webhooks)) {
    for (const [index, entry] of webhook.plugins.map(toPluginEntry).entries()) {
      const namespaces = listServiceNamespaces(entry).filter(
        (namespace) => namespace !== ownNamespace && failsClosedIn(namespace, webhook, entry),
      );
      const key = entry.plugin.definition.services?.length ? "services" : "config";
      if (
        namespaces.length === 0 ||
        !(await needsServiceForPods(name, withPlugins(webhook, [entry]), key === "services"))
      )
        continue;
      for (const namespace of namespaces) {
        const message =
          `if ${entry.plugin.name} calls a Service in the namespace ${namespace}, that Service's Pods can't be ` +
          "replaced while it's down: exclude the namespace, see docs/registration.md#exclude-a-namespace";
        issues.push(createIssue(`/webhooks/${name}/plugins/${index}/${key}`, message));
      }
    }
  }
  return issues;
}

function listServiceNamespaces({ plugin, services = {} }: PluginEntry): string[] {
  const matches = [...(stringifyConfig(plugin) + JSON.stringify(services)).matchAll(SERVICE_URL)];
  return [...new Set(matches.map(([, namespace = ""]) => namespace))];
}

/** Returns false if in doubt, because exceptions, conditions or labels may exempt the Service's Pods. */
function failsClosedIn(namespace: string, webhook: WebhookOptions, entry: PluginEntry): boolean {
  if (namespace === "kube-system" && !webhook.disableDefaultExclusions?.includes("kube-system")) return false;
  const isEnforced = (entry.enforcement ?? webhook.enforcement ?? "enforce") === "enforce";
  const filters = [
    entry.exceptions,
    webhook.exceptions,
    webhook.matchConditions,
    listRequirements(webhook.objectSelector),
  ];
  if (!isEnforced || webhook.failurePolicy === "Ignore" || filters.some((list) => list?.length)) return false;
  const requirements = listRequirements(webhook.namespaceSelector);
  return (
    requirements.every(({ key }) => key === NAME_LABEL) && matchesLabels(requirements, { [NAME_LABEL]: namespace })
  );
}

/** Returns whether a webhook gets all new Pods of all users. A mutator counts only if it declares its services. */
async function needsServiceForPods(name: string, webhook: WebhookOptions, declaresServices: boolean): Promise<boolean> {
  const { endpoints } = await describeServer({ webhooks: { [name]: webhook } });
  const forPods = endpoints.filter(({ rules }) => rules.some((rule) => matchesRule(rule, POD_CREATION)));
  const validatesAll = ({ phase, exempt, labeledRules, rules }: WebhookEndpoint) =>
    (phase === "validate" || declaresServices) &&
    exempt === undefined &&
    (labeledRules ?? rules).some((rule) => !("objectLabel" in rule) && matchesRule(rule, POD_CREATION));
  return forPods.length > 0 && forPods.every(validatesAll);
}
