import { describeServer, type PolicyRule, type ServerDescription } from "@gatewright/core";
import { withPlugins } from "@gatewright/core/config";
import { certificateClusterPolicyRules, certificatePolicyRules, registrationPolicyRules } from "@gatewright/kubernetes";
import { rolloutRolePolicyRules } from "@gatewright/kubernetes/registration";
import type { InspectedConfigFile } from "@gatewright/server/config";
import { getEntry } from "../scan/select-webhooks.ts";
import type { Installation, Need } from "./installation.ts";

type Access = Pick<Installation, "needs" | "clusterRules" | "namespacedRules" | "usesCluster">;

/**
 * Returns the RBAC rules that the server needs for its plugins, its certificate and the registration of its webhooks.
 */
export async function getAccess(
  inspected: InspectedConfigFile,
  description: ServerDescription,
  { name, namespace }: { name: string; namespace: string },
): Promise<Access> {
  const { file, options, registration, secretName } = inspected;
  const leaseNamespace = file.leaderElection?.namespace ?? namespace;
  const toNeeds = (
    reason: string,
    { policyRules, namespacedPolicyRules, rbacNotes: notes }: ServerDescription,
  ): Need[] => {
    const { cluster, leases } = apart(policyRules);
    return [
      { reason, namespace: undefined, rules: cluster },
      { reason, namespace: leaseNamespace, rules: leases },
      ...[...namespacedPolicyRules].map(([key, rules]) => ({ reason, namespace: key || namespace, rules })),
    ].map((need) => ({ ...need, notes }));
  };
  const features: Need[] = [];
  const add = (reason: string, where: string | undefined, rules: readonly PolicyRule[]) =>
    features.push({ reason, namespace: where, rules });

  if (secretName !== undefined) {
    add(REASONS.certificate, namespace, certificatePolicyRules({ secret: { name: secretName } }));
    // The rules for the registration include these cluster rules.
    if (file.registration === undefined) add(REASONS.certificate, undefined, certificateClusterPolicyRules());
  }
  if (file.events === true) add(REASONS.events, undefined, EVENT_RULES);
  const namespaces = new Set([namespace, leaseNamespace]);
  for (const key of description.namespacedPolicyRules.keys()) namespaces.add(key || namespace);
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
    for (const where of namespaces) add(REASONS.rollout, where, rolloutRoles.namespace);
  }

  // The roles join the rules of several plugins for the same resource.
  const granted = [...toNeeds("plugins", description), ...features];
  const getRules = (where: string | undefined) =>
    granted.filter((need) => need.namespace === where).flatMap(({ rules }) => rules);

  const ofPlugins: Need[] = [];
  for (const [webhookName, webhook] of Object.entries(options.webhooks)) {
    for (const entry of webhook.plugins.map(getEntry)) {
      const own = await describeServer({ webhooks: { [webhookName]: withPlugins(webhook, [entry]) } });
      ofPlugins.push(...toNeeds(`plugin ${entry.plugin.name}`, own));
    }
  }
  const needs = [...ofPlugins, ...listSharedNeeds(apart(description.policyRules).cluster, ofPlugins), ...features];
  return {
    needs: needs.filter(({ rules }) => rules.length > 0),
    clusterRules: getRules(undefined),
    namespacedRules: [...namespaces].map((where) => ({ namespace: where, rules: once(getRules(where)) })),
    usesCluster: granted.some(({ rules }) => rules.length > 0),
  };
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
  // `kubectl describe` shows only Events with the uid of the object.
  { apiGroups: [""], resources: ["pods"], verbs: ["get"] },
  { apiGroups: ["apps"], resources: ["deployments"], verbs: ["get"] },
  { apiGroups: ["batch"], resources: ["cronjobs"], verbs: ["get"] },
];

/** Returns the part of the plugins' cluster rules that no single plugin has declared. */
function listSharedNeeds(rules: readonly PolicyRule[], ofPlugins: readonly Need[]): Need[] {
  const getObjects = ({ apiGroups, resources, resourceNames }: PolicyRule) =>
    JSON.stringify([apiGroups, resources, resourceNames]);
  const declared = ofPlugins.filter(({ namespace }) => namespace === undefined).flatMap((need) => need.rules);
  return rules.flatMap((rule) => {
    const same = declared.filter((other) => getObjects(other) === getObjects(rule));
    const verbs = rule.verbs.filter((verb) => !same.some((other) => other.verbs.includes(verb)));
    const reason = SHARED_REASONS[rule.resources[0]] ?? "all plugins";
    return verbs.length === 0 ? [] : [{ reason, namespace: undefined, rules: [{ ...rule, verbs }] }];
  });
}

/** Separates the RBAC rules for Leases from the other RBAC rules of the plugins. */
function apart(rules: readonly PolicyRule[]): { cluster: PolicyRule[]; leases: PolicyRule[] } {
  // The Lease rules need only a Role, because all these Leases are in one namespace.
  // Core puts the Lease rules last: one to create Leases, and one for the Leases with the plugins' names.
  // A plugin's own rules for Leases can be last, too.
  const [create, last] = [rules.at(-2), rules.at(-1)];
  const held =
    create?.resources[0] === "leases" &&
    create.verbs.join() === "create" &&
    last?.resources[0] === "leases" &&
    last.resourceNames?.every((name) => name.startsWith("gatewright-"));
  const from = held ? rules.length - 2 : rules.length;
  return { cluster: rules.slice(0, from), leases: rules.slice(from) };
}

/** Removes duplicate RBAC rules. */
function once(rules: readonly PolicyRule[]): PolicyRule[] {
  return [...new Map(rules.map((rule) => [JSON.stringify(rule), rule])).values()];
}
