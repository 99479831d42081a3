import { describeServer, type PluginEntry, type WebhookEndpoint, type WebhookOptions } from "@gatewright/core";
import { createIssue, type LocatedIssue, withPlugins } from "@gatewright/core/config";
import { listRequirements, matchesLabels, matchesRule, NAME_LABEL } from "@gatewright/core/k8s";
import type { InspectedConfigFile } from "@gatewright/server/config";
import { toPluginEntry } from "../../plugin-entry.ts";
import { stringifyConfig } from "./check-plugins.ts";

/** Captures the namespace in a Service's URL in JSON, such as `https://scanner.security.svc`. Skips the API server. */
const SERVICE_URL = /:\/\/(?!kubernetes\.default\.)[^"/]+\.([a-z0-9-]+)\.svc(?:\.cluster\.local)?\.?[:/?"]/g;

const CONSEQUENCE =
  "can't be replaced while it's down: exclude the namespace, see docs/registration.md#exclude-a-namespace";

const POD_CREATION = {
  operation: "CREATE",
  group: "",
  version: "v1",
  resource: "pods",
  subresource: "",
  isNamespaced: true,
};

/**
 * Finds plugins that may need a Service in order to admit that Service's own Pods. It's only a warning, because a
 * plugin may skip the namespace by itself. A mutator's `config` is left out, because injectors just pass addresses on.
 */
export async function checkBackends({ options }: InspectedConfigFile, ownNamespace: string): Promise<LocatedIssue[]> {
  const issues: LocatedIssue[] = [];
  for (const [name, webhook] of Object.entries(options.webhooks)) {
    for (const [index, entry] of webhook.plugins.map(toPluginEntry).entries()) {
      const listBlocked = (json: string) =>
        listServiceNamespaces(json).filter(
          (namespace) => namespace !== ownNamespace && failsClosedIn(namespace, webhook, entry),
        );
      const inConfig = listBlocked(stringifyConfig(entry.plugin));
      const inServices = Object.entries(entry.services ?? {}).flatMap(([service, settings]) =>
        listBlocked(JSON.stringify(settings) ?? "").map((namespace) => ({ service, namespace })),
      );
      if (inConfig.length + inServices.length === 0) continue;
      const endpoints = await listPodEndpoints(name, withPlugins(webhook, [entry]));
      if (!endpoints.some(getsAllPods)) continue;
      const warn = (key: string, reason: string) =>
        issues.push(createIssue(`/webhooks/${name}/plugins/${index}/${key}`, `${reason} ${CONSEQUENCE}`));
      for (const { service, namespace } of inServices) {
        const reason = `${entry.plugin.name} reviews the namespace ${namespace}, so this service's Pods`;
        warn(`services/${service}/url`, reason);
      }
      if (endpoints.some(({ phase }) => phase === "mutate")) continue;
      for (const namespace of inConfig) {
        warn("config", `if ${entry.plugin.name} calls a Service in the namespace ${namespace}, that Service's Pods`);
      }
    }
  }
  return issues;
}

function listServiceNamespaces(json: string): string[] {
  const matches = [...json.matchAll(SERVICE_URL)];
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

async function listPodEndpoints(name: string, webhook: WebhookOptions): Promise<WebhookEndpoint[]> {
  const { endpoints } = await describeServer({ webhooks: { [name]: webhook } });
  return endpoints.filter(({ rules }) => rules.some((rule) => matchesRule(rule, POD_CREATION)));
}

/** Returns whether an endpoint gets all new Pods of all users. */
function getsAllPods({ exempt, labeledRules, rules }: WebhookEndpoint): boolean {
  return (
    exempt === undefined &&
    (labeledRules ?? rules).some((rule) => !("objectLabel" in rule) && matchesRule(rule, POD_CREATION))
  );
}
