import { describeServer, type PolicyRule, type ServerDescription } from "@gatewright/core";
import { withPlugins } from "@gatewright/core/config";
import { certificateClusterPolicyRules, certificatePolicyRules, registrationPolicyRules } from "@gatewright/kubernetes";
import { rolloutRolePolicyRules } from "@gatewright/kubernetes/registration";
import type { InspectedConfigFile } from "@gatewright/server/config";
import { getEntry } from "../scan/select-webhooks.ts";
import type { Installation, Need } from "./installation.ts";

type Access = Pick<Installation, "needs" | "clusterRules" | "namespacedRules" | "usesCluster">;

/** Where the server is installed. */
interface Placement {
  readonly name: string;
  readonly namespace: string;
  readonly leaseNamespace: string;
  /** All namespaces in which the server may need a Role. */
  readonly namespaces: ReadonlySet<string>;
}

/**
 * Returns the RBAC rules that the server needs for its plugins, its certificate and the registration of its webhooks.
 */
export async function getAccess(
  inspected: InspectedConfigFile,
  description: ServerDescription,
  { name, namespace }: { name: string; namespace: string },
): Promise<Access> {
  const leaseNamespace = inspected.file.leaderElection?.namespace ?? namespace;
  const namespaces = new Set([namespace, leaseNamespace]);
  // An empty key stands for the server's own namespace.
  for (const key of description.namespacedPolicyRules.keys()) namespaces.add(key || namespace);
  const placement = { name, namespace, leaseNamespace, namespaces };
  const features = listFeatureNeeds(inspected, description, placement);

  // The roles get the merged rules of all plugins. The needs of single plugins only serve to explain them.
  const granted = [...toNeeds("plugins", description, placement), ...features];
  const getRules = (roleNamespace: string | undefined) =>
    granted.filter((need) => need.namespace === roleNamespace).flatMap(({ rules }) => rules);

  const pluginNeeds = await listPluginNeeds(inspected, placement);
  const sharedNeeds = listSharedNeeds(splitLeaseRules(description.policyRules).cluster, pluginNeeds);
  return {
    needs: [...pluginNeeds, ...sharedNeeds, ...features].filter(({ rules }) => rules.length > 0),
    clusterRules: getRules(undefined),
    namespacedRules: [...namespaces].map((roleNamespace) => ({
      namespace: roleNamespace,
      rules: uniqueRules(getRules(roleNamespace)),
    })),
    usesCluster: granted.some(({ rules }) => rules.length > 0),
  };
}

/** Returns what the server needs for its certificate, Events, registration and rollouts. */
function listFeatureNeeds(
  { file, registration, secretName }: InspectedConfigFile,
  description: ServerDescription,
  { name, namespace, namespaces }: Placement,
): Need[] {
  const features: Need[] = [];
  const add = (reason: string, roleNamespace: string | undefined, rules: readonly PolicyRule[]) =>
    features.push({ reason, namespace: roleNamespace, rules });

  if (secretName !== undefined) {
    add(REASONS.certificate, namespace, certificatePolicyRules({ secret: { name: secretName } }));
    // The rules for the registration include these cluster rules.
    if (file.registration === undefined) add(REASONS.certificate, undefined, certificateClusterPolicyRules());
  }
  if (file.events === true) add(REASONS.events, undefined, EVENT_RULES);
  if (file.registration !== undefined) {
    const { conversions } = description;
    const needed = registrationPolicyRules({ ...registration, deployment: { name }, conversions });
    for (const rule of needed.cluster) {
      const isForConversions = rule.resources.includes("customresourcedefinitions");
      add(isForConversions ? REASONS.conversions : REASONS.registration, undefined, [rule]);
    }
    add(REASONS.registration, namespace, needed.namespace);
    const rolloutRoles = rolloutRolePolicyRules(name);
    add(REASONS.rollout, undefined, rolloutRoles.cluster);
    for (const roleNamespace of namespaces) add(REASONS.rollout, roleNamespace, rolloutRoles.namespace);
  }

  return features;
}

async function listPluginNeeds({ options }: InspectedConfigFile, placement: Placement): Promise<Need[]> {
  const needs: Need[] = [];
  for (const [webhookName, webhook] of Object.entries(options.webhooks)) {
    for (const entry of webhook.plugins.map(getEntry)) {
      const description = await describeServer({ webhooks: { [webhookName]: withPlugins(webhook, [entry]) } });
      needs.push(...toNeeds(`plugin ${entry.plugin.name}`, description, placement));
    }
  }
  return needs;
}

function toNeeds(
  reason: string,
  { policyRules, namespacedPolicyRules, rbacNotes: notes }: ServerDescription,
  { namespace, leaseNamespace }: Placement,
): Need[] {
  const { cluster, leases } = splitLeaseRules(policyRules);
  return [
    { reason, namespace: undefined, rules: cluster, notes },
    { reason, namespace: leaseNamespace, rules: leases, notes },
    ...[...namespacedPolicyRules].map(([key, rules]) => ({ reason, namespace: key || namespace, rules, notes })),
  ];
}

const REASONS = {
  certificate: "tls.secret: the server creates and renews its certificate",
  events: "events: the server writes Events for the objects that it reviews",
  registration: "registration: one replica registers the webhooks, reverts drift, and removes them on uninstall",
  conversions: "conversions: the server writes its address and its CA into the CustomResourceDefinition",
  rollout: "rollouts: old replicas keep their permissions in a second role until they exit",
};

/** The reasons for the permissions that a server with a cluster needs for all of its plugins, by resource. */
const SHARED_REASONS: Readonly<Record<string, string>> = {
  subjectaccessreviews: "context.can: any plugin can check a user's permissions",
  jobs: "exceptions: the server finds the CronJob of a Pod",
  namespaces: "podTemplates: the server reads the labels of a workload's namespace",
};

const EVENT_RULES: readonly PolicyRule[] = [
  { apiGroups: [""], resources: ["events"], verbs: ["create", "patch"] },
  // These reads provide an object's uid, without which `kubectl describe` doesn't show its Events.
  { apiGroups: [""], resources: ["pods"], verbs: ["get"] },
  { apiGroups: ["apps"], resources: ["deployments"], verbs: ["get"] },
  { apiGroups: ["batch"], resources: ["cronjobs"], verbs: ["get"] },
];

/** Returns the part of the plugins' cluster rules that no single plugin has declared. */
function listSharedNeeds(rules: readonly PolicyRule[], pluginNeeds: readonly Need[]): Need[] {
  const getTarget = ({ apiGroups, resources, resourceNames }: PolicyRule) =>
    JSON.stringify([apiGroups, resources, resourceNames]);
  const declared = pluginNeeds.filter(({ namespace }) => namespace === undefined).flatMap((need) => need.rules);
  return rules.flatMap((rule) => {
    const same = declared.filter((other) => getTarget(other) === getTarget(rule));
    const verbs = rule.verbs.filter((verb) => !same.some((other) => other.verbs.includes(verb)));
    const reason = SHARED_REASONS[rule.resources[0]] ?? "all plugins";
    return verbs.length === 0 ? [] : [{ reason, namespace: undefined, rules: [{ ...rule, verbs }] }];
  });
}

/** Splits off the rules for leader election, which need only a Role because their Leases share one namespace. */
function splitLeaseRules(rules: readonly PolicyRule[]): { cluster: PolicyRule[]; leases: PolicyRule[] } {
  // Core appends two rules: one to create Leases, and one for the Leases named after the plugins. Check their contents,
  // because a plugin's own Lease rules can come last too.
  const create = rules.at(-2);
  const last = rules.at(-1);
  const hasLeaseRules =
    create?.resources[0] === "leases" &&
    create.verbs.join() === "create" &&
    last?.resources[0] === "leases" &&
    last.resourceNames?.every((name) => name.startsWith("gatewright-"));
  const from = hasLeaseRules ? rules.length - 2 : rules.length;
  return { cluster: rules.slice(0, from), leases: rules.slice(from) };
}

function uniqueRules(rules: readonly PolicyRule[]): PolicyRule[] {
  return [...new Map(rules.map((rule) => [JSON.stringify(rule), rule])).values()];
}
