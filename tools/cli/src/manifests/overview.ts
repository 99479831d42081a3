import type { LabelSelector, MatchCondition, PolicyRule, Rule, ServerDescription } from "@gatewright/core";
import { listObjectLabels, OBJECT_LABELS_CONDITION } from "@gatewright/core/config";
import { isCustomGroup } from "@gatewright/core/k8s";
import type { WebhookConfiguration } from "@gatewright/kubernetes";
import { oneLine } from "../terminal/escape.ts";
import type { Installation, Permission } from "./installation.ts";

/** The settings by which a webhook selects requests. */
interface Selection {
  readonly rules: readonly Rule[];
  readonly namespaceSelector: LabelSelector;
  readonly objectSelector: LabelSelector;
  readonly matchConditions?: readonly MatchCondition[];
}

interface OverviewInput {
  readonly installation: Installation;
  readonly description: ServerDescription;
  readonly configurations: readonly WebhookConfiguration[];
}

const joinUnique = (values: readonly string[]) => [...new Set(values)].join(", ");
const indent = (lines: readonly string[]) => lines.map((line) => `  ${line}`);

/** Summarizes an installation for an administrator: which requests it intercepts, and why it needs each permission. */
export function formatOverview(input: OverviewInput): string {
  const { name, namespace, permissions, isSelfRegistering } = input.installation;
  const requests = [
    ...formatWebhooks(listWebhooks(input)),
    ...input.description.conversions.flatMap(({ crd, versions }) => [
      `conversion webhook of ${crd}, between ${versions.join(", ")}`,
      "  all reads and writes that need a conversion, in all namespaces; they fail while the server is down",
    ]),
  ];
  const sections: [title: string, lines: readonly string[]][] = [
    ["Intercepted requests (with failurePolicy Fail, a webhook rejects them while the server is down)", requests],
    [
      `Permissions of the ServiceAccount ${namespace}/${name}`,
      permissions.length === 0 ? ["none"] : formatPermissions(permissions),
    ],
    [
      "Errors from these plugins in a new replica's self-test do not stop a rollout",
      isSelfRegistering ? formatUntested(input.description) : [],
    ],
  ];
  return sections
    .filter(([, lines]) => lines.length > 0)
    .map(([title, lines]) => [`${title}:`, ...indent(lines)].map(oneLine).join("\n"))
    .join("\n\n");
}

interface WebhookSummary {
  readonly title: string;
  readonly details: readonly string[];
}

function listWebhooks({ configurations, description }: OverviewInput): WebhookSummary[] {
  return configurations.flatMap(({ kind, webhooks }) =>
    webhooks.map((webhook) => {
      const phase = kind?.startsWith("Mutating") ? "mutate" : "validate";
      const type = phase === "mutate" ? "mutating" : "validating";
      const endpoint = description.endpoints.find((other) => other.name === webhook.name && other.phase === phase);
      // Only the reachability webhook has no endpoint in the description, because it has no plugins.
      const { plugins = ["a connectivity check"], notEnforced = [] } = endpoint ?? {};
      const names = plugins.map((name) => (notEnforced.includes(name) ? `${name} (not enforced)` : name)).join(", ");
      const { name, failurePolicy, timeoutSeconds } = webhook;
      const title = `${type} webhook ${name}, failurePolicy ${failurePolicy}, ${timeoutSeconds} s: ${names}`;
      return { title, details: indent(formatSelection(webhook)) };
    }),
  );
}

/** Formats webhooks. Consecutive ones that select the same requests share one list of details. */
function formatWebhooks(webhooks: readonly WebhookSummary[]): string[] {
  return webhooks.flatMap(({ title, details }, index) => {
    const hasSameDetails = (other: WebhookSummary | undefined) => other?.details.join() === details.join();
    const line = hasSameDetails(webhooks[index - 1]) ? `and ${title}` : title;
    return hasSameDetails(webhooks[index + 1]) ? [line] : [line, ...details];
  });
}

function formatSelection({ rules, namespaceSelector, objectSelector, matchConditions = [] }: Selection): string[] {
  const byOperations = Map.groupBy(rules, ({ operations }) => operations.join(", "));
  return [
    ...[...byOperations].map(([operations, group]) => `${operations}: ${joinUnique(group.flatMap(listResources))}`),
    ...formatSelector(namespaceSelector, "namespaces"),
    ...formatSelector(objectSelector, "objects"),
    ...formatConditions(matchConditions),
  ];
}

/** Returns the resources of a rule as plugins name them, such as `apps/v1/deployments`. */
function listResources({ apiGroups, apiVersions, resources, scope = "*" }: Rule): string[] {
  const suffix = scope === "*" ? "" : ` (scope ${scope})`;
  return apiGroups.flatMap((group) =>
    apiVersions.flatMap((version) =>
      resources.map((name) => `${group === "" ? version : `${group}/${version}`}/${name}${suffix}`),
    ),
  );
}

function formatSelector({ matchLabels = {}, matchExpressions = [] }: LabelSelector, subject: string): string[] {
  return [
    ...Object.entries(matchLabels).map(([key, value]) => ({ key, operator: "In", values: [value] })),
    ...matchExpressions,
  ].map(({ key, operator, values = [] }) => {
    const word = ["In", "Exists"].includes(operator) ? "only" : "except";
    if (subject === "namespaces" && key === "kubernetes.io/metadata.name" && values.length > 0) {
      return `${word} namespaces ${joinUnique(values)}`;
    }
    return `${word} ${subject} with the label ${key}${values.length === 0 ? "" : `=${values.join(" or ")}`}`;
  });
}

/** The requests that Gatewright's own match conditions exclude, by the names of the conditions. */
const BUILTIN_EXCLUSIONS: Readonly<Record<string, string>> = {
  "gatewright-not-nodes": "Nodes and CSINodes",
  "gatewright-not-certificatesigningrequests": "CertificateSigningRequests",
  "gatewright-not-leases": "Leases",
  "gatewright-not-reviews": "token and access reviews",
  "gatewright-not-kubelets": "Pod and volume status, tokens, Pod certificates and Events from kubelets",
  "gatewright-not-ended-pods": "Pod deletions by kubelets",
  "gatewright-not-itself": "the server's ClusterRoles and their bindings",
  "gatewright-not-apiserver": "the API server's own writes",
};

function formatConditions(conditions: readonly MatchCondition[]): string[] {
  return conditions.map((condition) => {
    const { expression } = condition;
    const excluded = describeExclusion(condition);
    if (excluded === undefined) return `only if ${expression}`;
    // For `mustReceive`, the condition lets some of these requests through, unless an administrator sends them.
    const caveat = expression.includes("authorizer.") ? " (but a plugin must receive some of these)" : "";
    return `except ${excluded}${caveat}`;
  });
}

/** Describes what a built-in match condition excludes. Returns undefined for a user's condition. */
function describeExclusion({ name, expression }: MatchCondition): string | undefined {
  if (Object.hasOwn(BUILTIN_EXCLUSIONS, name)) return BUILTIN_EXCLUSIONS[name];
  if (name === OBJECT_LABELS_CONDITION) {
    const labels = listObjectLabels({ name, expression }).join(" or ");
    return `objects without the label ${labels}, where only hooks for that label match`;
  }
  if (name !== "gatewright-not-system-namespaces") return undefined;
  // Take the list from an expression such as `… in ["kube-system", "kube-node-lease"]`.
  const namespaces = /in \[(.*?)\]/.exec(expression)?.[1];
  return namespaces === undefined ? undefined : `namespaces ${namespaces.replaceAll('"', "")}`;
}

function formatPermissions(permissions: readonly Permission[]): string[] {
  return [...Map.groupBy(permissions, ({ reason }) => reason)].flatMap(([reason, group]) => {
    const grants = group.flatMap(({ namespace, rules }) => rules.map((rule) => describeRule(rule, namespace)));
    // Resources with the same verbs and scope share a line.
    const lines = [...Map.groupBy(grants, ({ verbs, scope }) => `${verbs} ${scope}`).values()].map((similar) => {
      const [first] = similar;
      const resources = joinUnique(similar.flatMap((grant) => grant.resources));
      return `${first?.verbs}: ${resources} ${first?.scope}`;
    });
    const notes = new Set(group.flatMap((permission) => permission.notes ?? []));
    return [reason, ...indent([...lines, ...notes])];
  });
}

function describeRule(
  { verbs, apiGroups, resources, resourceNames = [] }: PolicyRule,
  namespace: string | undefined,
): { verbs: string; resources: string[]; scope: string } {
  const location = namespace === undefined ? "cluster-wide" : `in ${namespace}`;
  return {
    verbs: joinUnique(verbs),
    resources: apiGroups.flatMap((group) =>
      resources.map((name) => (group === "*" || isCustomGroup(group) ? `${name}.${group}` : name)),
    ),
    scope: resourceNames.length === 0 ? location : `named ${joinUnique(resourceNames)} ${location}`,
  };
}

function formatUntested({ untested }: ServerDescription): string[] {
  return [...Map.groupBy(untested, ({ reason }) => reason)].map(
    ([reason, group]) => `${joinUnique(group.map(({ plugin }) => plugin))}: ${reason}`,
  );
}
