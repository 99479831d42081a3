import {
  ConfigurationError,
  type LabelSelector,
  type Logger,
  type MatchCondition,
  matchesLabelSelector,
  type Rule,
  type WebhookEndpoint,
} from "@gatewright/core";
import type { LocatedIssue, DefaultExclusion } from "@gatewright/core/config";
import { getRolloutRoleName, RBAC } from "../rbac.ts";

/** The names by which match conditions recognize an installation of Gatewright. @internal */
export interface InstallationRef {
  /** The name of the webhook configurations. */
  readonly name: string;
  /** The server's namespace. */
  readonly namespace: string;
  /** The name of the server's Deployment, ClusterRole and ClusterRoleBinding. */
  readonly deployment: string;
}

/**
 * Resources that the webhook configurations exclude by default, such as Nodes. The option `disableDefaultExclusions`
 * includes them.
 */
interface Exclusion {
  /** The name for `disableDefaultExclusions`. */
  readonly name: DefaultExclusion;
  readonly resources: readonly ReachedResource[];
}

/** A Kubernetes resource that a webhook's rules can match, in any API version. */
interface ReachedResource {
  /** The API group; `""` is the core group. */
  readonly group: string;
  /** The resource's name; `*` is any resource of the group. */
  readonly resource: string;
  /** @default either */
  readonly scope?: "Cluster" | "Namespaced";
}

const LEASES: ReachedResource = {
  group: "coordination.k8s.io",
  resource: "leases",
  scope: "Namespaced",
};

// While no replica responds, the API server, its nodes and administrators need these resources to repair the cluster.
const EXCLUSIONS: readonly Exclusion[] = [
  {
    name: "nodes",
    resources: [
      { group: "", resource: "nodes", scope: "Cluster" },
      { group: "storage.k8s.io", resource: "csinodes", scope: "Cluster" },
    ],
  },
  {
    name: "certificatesigningrequests",
    resources: [{ group: "certificates.k8s.io", resource: "certificatesigningrequests", scope: "Cluster" }],
  },
  {
    name: "leases",
    resources: [LEASES],
  },
  {
    // Kubelets and aggregated API servers create TokenReviews and SubjectAccessReviews to check their callers.
    name: "reviews",
    resources: [
      { group: "authentication.k8s.io", resource: "*" },
      { group: "authorization.k8s.io", resource: "*" },
    ],
  },
];

const OWN: readonly ReachedResource[] = [
  { group: RBAC, resource: "clusterroles", scope: "Cluster" },
  { group: RBAC, resource: "clusterrolebindings", scope: "Cluster" },
];

// Matches all requests except those that kubelets need. Kubelets must be able to update the status of running pods,
// create Events, and renew tokens (valid for an hour). The Node authorizer and NodeRestriction restrict kubelets to
// their own pods. `has` is necessary, because CEL fails for absent fields.
const NOT_KUBELETS =
  '!(has(request.userInfo.groups) && "system:nodes" in request.userInfo.groups && ' +
  '(request.resource.resource == "events" || has(request.subResource) && ' +
  '(request.resource.resource + "/" + request.subResource) in ["pods/status", "serviceaccounts/token"]))';

// Matches all requests except the end of a Pod's deletion, which the kubelet sends after the containers have ended. Until
// then, a StatefulSet does not replace the Pod. NodeRestriction lets kubelets delete only the Pods of their own node.
const NOT_ENDED_PODS =
  '!(request.operation == "DELETE" && request.resource.group == "" && request.resource.resource == "pods" && ' +
  'has(request.userInfo.groups) && "system:nodes" in request.userInfo.groups)';

// Matches users who may delete the webhook configuration, and could therefore bypass the webhooks anyway. So an outage
// of the server does not block administrators, the namespace controller, the garbage collector and the server itself.
// No other user can bypass the webhooks.
const mayUnregister = (name: string) =>
  'has(request.userInfo.groups) && "system:masters" in request.userInfo.groups || ' +
  'authorizer.group("admissionregistration.k8s.io").resource("validatingwebhookconfigurations")' +
  `.name(${quoted(name)}).check("delete").allowed()`;

// Matches service accounts of the object's own namespace. Controllers must renew their Leases while no replica
// responds.
const IS_OWN_ACCOUNT = 'request.userInfo.username.startsWith("system:serviceaccount:" + request.namespace + ":")';

const NAME_LABEL = "kubernetes.io/metadata.name";
const SYSTEM = ["kube-system", "kube-node-lease"];
const NAMESPACES: ReachedResource = { group: "", resource: "namespaces", scope: "Cluster" };

/**
 * Returns a webhook's `namespaceSelector`, extended to exclude the server's own namespace and Kubernetes' system
 * namespaces.
 */
export function excludingSelector(
  rules: readonly Rule[],
  configured: LabelSelector | undefined,
  disableDefaultExclusions: readonly DefaultExclusion[],
  environment: InstallationRef,
): LabelSelector {
  const values = excludedNamespaces(disableDefaultExclusions, environment);
  // If rules match Namespaces, a match condition excludes these namespaces instead. With `generateName`, a Namespace
  // has no name yet when mutating webhooks are selected. So users could choose the label and bypass the webhooks.
  if (values.length === 0 || rules.some((rule) => matchesResource(rule, NAMESPACES))) return configured ?? {};
  // The API server sets this label on each Namespace (pkg/apis/core/v1/defaults.go).
  const others = { key: NAME_LABEL, operator: "NotIn", values } as const;
  return { ...configured, matchExpressions: [...(configured?.matchExpressions ?? []), others] };
}

function excludedNamespaces(
  disableDefaultExclusions: readonly DefaultExclusion[],
  { namespace }: InstallationRef,
): string[] {
  const own = disableDefaultExclusions.includes("own-namespace") ? [] : [namespace];
  const system = disableDefaultExclusions.includes("kube-system") ? [] : SYSTEM;
  return [...new Set([...own, ...system])];
}

/** Returns a webhook's `matchConditions`: Gatewright's default exclusions, and the given conditions. */
export function excludingConditions(
  rules: readonly Rule[],
  configured: readonly MatchCondition[],
  {
    disableDefaultExclusions: include = [],
    mustReceive: { resources: needed = [] } = {},
    exempt,
  }: Pick<WebhookEndpoint, "disableDefaultExclusions" | "mustReceive" | "exempt">,
  environment: InstallationRef,
): MatchCondition[] {
  const { name: configuration, namespace: ownNamespace, deployment } = environment;
  const reached = (resources: readonly ReachedResource[]) =>
    resources.filter((resource) => rules.some((rule) => matchesResource(rule, resource)));
  const conditions: MatchCondition[] = [];
  const namespaces = excludedNamespaces(include, environment);
  if (namespaces.length > 0 && reached([NAMESPACES]).length > 0) {
    // For a Namespace, `request.namespace` is its own name. The field is absent for a Namespace with `generateName`,
    // and for other cluster-scoped objects.
    const isIn = `request.namespace in [${namespaces.map(quoted).join(", ")}]`;
    const isOther = `!(has(request.namespace) && ${isIn})`;
    const reviewed = needed.includes("namespaces") ? [matchAny([NAMESPACES])] : [];
    // A user who can write the server's Leases can unregister the webhooks.
    if (needed.includes("leases") && !SYSTEM.includes(ownNamespace)) {
      const isOwn = `request.namespace == ${quoted(ownNamespace)}`;
      reviewed.push(`${matchAny([LEASES])} && ${isOwn} && !${IS_OWN_ACCOUNT}`);
    }
    conditions.push({
      name: "gatewright-not-system-namespaces",
      expression:
        reviewed.length > 0
          ? `${isOther} || (${reviewed.join(" || ")}) && !(${mayUnregister(configuration)})`
          : isOther,
    });
  }
  for (const { name, resources } of EXCLUSIONS) {
    const reachedResources = reached(resources);
    if (reachedResources.length === 0 || include.includes(name)) continue;
    const isOther = `!(${matchAny(reachedResources)})`;
    conditions.push({
      name: `gatewright-not-${name}`,
      expression:
        name === "leases" && needed.includes("leases")
          ? `${isOther} || !(${IS_OWN_ACCOUNT} || ${mayUnregister(configuration)})`
          : isOther,
    });
  }
  if (!include.includes("nodes") && rules.some(reachesKubelets)) {
    conditions.push({ name: "gatewright-not-kubelets", expression: NOT_KUBELETS });
  }
  if (!include.includes("nodes") && rules.some(reachesDeletedPods)) {
    conditions.push({ name: "gatewright-not-ended-pods", expression: NOT_ENDED_PODS });
  }
  conditions.push(...excludingUsers(exempt));
  const own = reached(OWN);
  if (own.length > 0) {
    // `request.name` is absent for an object with `generateName`, and CEL fails for absent fields.
    const names = [deployment, getRolloutRoleName(deployment)].map(quoted).join(", ");
    const isOwn = `has(request.name) && request.name in [${names}]`;
    conditions.push({
      name: "gatewright-not-itself",
      expression: `!(${isOwn} && (${matchAny(own)}))`,
    });
  }
  // The API server itself writes cluster-scoped objects for namespaced ones, such as the IPAddress of a Service.
  if (rules.some((rule) => reachesWithoutNamespace(rule))) {
    conditions.push({
      name: "gatewright-not-apiserver",
      expression: 'request.userInfo.username != "system:apiserver"',
    });
  }
  return [...conditions, ...configured];
}

/** Returns the match condition that excludes the requests of exempt users, unless another hook needs the resource. */
function excludingUsers(exempt: WebhookEndpoint["exempt"]): MatchCondition[] {
  if (exempt === undefined) return [];
  // Without API groups, because the API server also converts requests between groups, for example for Events.
  const needed = new Set(
    exempt.except.flatMap(({ resources }) => resources.map((resource) => resource.replace(/\/.*/, ""))),
  );
  if (needed.has("*")) return [];
  const isIn = (field: string, values: Iterable<string>) =>
    `request.${field} in [${[...values].map(quoted).join(", ")}]`;
  const isOther = `!(${isIn("userInfo.username", exempt.usernames)})`;
  const expression = needed.size === 0 ? isOther : `${isIn("resource.resource", needed)} || ${isOther}`;
  return [{ name: "gatewright-not-exempt-users", expression }];
}

/**
 * Finds resources in a webhook's rules, such as `nodes`, that Gatewright excludes from the webhook by default.
 */
export function findExcludedByName(
  rules: readonly Rule[],
  disableDefaultExclusions: readonly DefaultExclusion[],
): DefaultExclusion[] {
  const isNamed = (reached: ReachedResource): boolean =>
    rules.some(
      (rule) =>
        matchesResource(rule, reached) &&
        (reached.resource === "*" ? rule.apiGroups.includes(reached.group) : listsResource(rule, reached.resource)),
    );
  return EXCLUSIONS.filter(
    ({ name, resources }) => !disableDefaultExclusions.includes(name) && resources.some(isNamed),
  ).map(({ name }) => name);
}

/** Returns whether a webhook's rule has a wildcard that matches requests of kubelets, such as `pods/*`. */
function reachesKubelets({ apiGroups, resources, scope = "*" }: Rule): boolean {
  if (scope === "Cluster") return false;
  if (!["", "*", "events.k8s.io"].some((group) => apiGroups.includes(group))) return false;
  // With a full name, such as `pods/status`, the plugin must receive these requests.
  const written = ["*", "*/*", "pods/*", "*/status", "serviceaccounts/*", "*/token"];
  return resources.some((resource) => written.includes(resource));
}

/** Returns whether a webhook's rule matches deletions of Pods. */
function reachesDeletedPods({ apiGroups, resources, operations, scope = "*" }: Rule): boolean {
  if (scope === "Cluster") return false;
  return (
    ["", "*"].some((group) => apiGroups.includes(group)) &&
    ["pods", "*", "*/*"].some((name) => resources.includes(name)) &&
    operations.some((operation) => operation === "DELETE" || operation === "*")
  );
}

/** Returns whether a webhook's rule has a wildcard that matches cluster-scoped resources. */
function reachesWithoutNamespace({ resources, scope = "*" }: Rule): boolean {
  // With a full name instead of a wildcard, the plugin also receives requests that the API server itself sends.
  return scope !== "Namespaced" && resources.some((resource) => resource.startsWith("*"));
}

function matchAny(resources: readonly ReachedResource[]): string {
  return resources
    .map(({ group, resource }) => {
      const inGroup = `request.resource.group == ${quoted(group)}`;
      if (resource === "*") return inGroup;
      return `${inGroup} && request.resource.resource == ${quoted(resource)}`;
    })
    .join(" || ");
}

/** Returns a text as a string literal for CEL, the language of match conditions. */
function quoted(text: string): string {
  // CEL supports all escape sequences of JSON.
  return JSON.stringify(text);
}

/**
 * Returns whether a webhook's rule can match requests for a resource or for its subresources, such as `pods/eviction`.
 */
function matchesResource(rule: Rule, { group, resource, scope }: ReachedResource): boolean {
  if (scope !== undefined && ![scope, "*"].includes(rule.scope ?? "*")) return false;
  if (!rule.apiGroups.includes("*") && !rule.apiGroups.includes(group)) return false;
  // A rule for a subresource matches too, because an exclusion applies to all subresources.
  return resource === "*" || listsResource(rule, "*") || listsResource(rule, resource);
}

/** Returns whether a webhook's rule contains a name or `*`, alone or with a subresource, such as `nodes/status`. */
function listsResource({ resources }: Rule, name: string): boolean {
  return resources.some((resource) => resource === name || resource.startsWith(`${name}/`));
}

/**
 * Finds settings that exclude requests from a webhook, although the webhook's plugins must receive these requests.
 *
 * @param ownNamespace - the server's namespace
 * @returns each conflict that the operator has not accepted by `allowExclusions`
 * @internal
 */
export function findForbiddenExclusions(endpoints: readonly WebhookEndpoint[], ownNamespace: string): LocatedIssue[] {
  const found = new Map<string, LocatedIssue>();
  for (const endpoint of endpoints) {
    if (endpoint.allowExclusions === true) continue;
    const { name, plugins } = endpoint;
    for (const conflict of [
      ...findNamespaceConflicts(endpoint, ownNamespace),
      ...findRequestConflicts(endpoint),
      ...findEmptySelections(endpoint, ownNamespace),
    ]) {
      const message = `${plugins.join(", ")} ${conflict}, or set allowExclusions: true to accept that users can bypass the plugin there`;
      found.set(name + conflict, {
        code: "GW_CONFIG_INVALID",
        pointer: `/webhooks/${name}`,
        message,
      });
    }
  }
  return [...found.values()];
}

function findNamespaceConflicts(endpoint: WebhookEndpoint, ownNamespace: string): string[] {
  const { disableDefaultExclusions: include = [], mustReceive } = endpoint;
  return (mustReceive?.namespaces ?? []).flatMap((namespace) => {
    const excluded =
      namespace === ownNamespace ? "own-namespace" : SYSTEM.includes(namespace) ? "kube-system" : undefined;
    if (excluded === undefined || include.includes(excluded)) return [];
    return `must protect objects in namespace ${namespace}, but the registration excludes this namespace by default: set disableDefaultExclusions: [${excluded}]`;
  });
}

/** Finds namespaces and resources that a webhook selects by name, but never receives. */
function findEmptySelections(endpoint: WebhookEndpoint, ownNamespace: string): string[] {
  const { rules, namespaceSelector, mustReceive, disableDefaultExclusions: include = [] } = endpoint;
  const { matchLabels = {}, matchExpressions = [] } = namespaceSelector ?? {};
  const byName = matchExpressions.filter(({ key }) => key === NAME_LABEL);
  const onlyName = matchLabels[NAME_LABEL];
  if (onlyName !== undefined) byName.push({ key: NAME_LABEL, operator: "In", values: [onlyName] });
  const isSelected = (name: string) => matchesLabelSelector({ matchExpressions: byName }, { [NAME_LABEL]: name });
  const conflicts = (mustReceive?.namespaces ?? [])
    .filter((name) => !isSelected(name))
    .map(
      (name) =>
        `must protect objects in namespace ${name}, but namespaceSelector excludes this namespace: change the selector`,
    );
  const named = byName.flatMap(({ operator, values = [] }) => (operator === "In" ? values : []));
  for (const name of new Set(named.filter(isSelected))) {
    const exclusion = name === ownNamespace ? "own-namespace" : SYSTEM.includes(name) && "kube-system";
    if (!exclusion || include.includes(exclusion)) continue;
    conflicts.push(
      `would get no requests from namespace ${name}, which namespaceSelector names, but the registration excludes by default: set disableDefaultExclusions: [${exclusion}]`,
    );
  }
  const getsNothing = rules.every((rule) =>
    rule.resources.every((name) => findExcludedByName([{ ...rule, resources: [name] }], include).length > 0),
  );
  if (rules.length > 0 && getsNothing && !mustReceive?.resources?.includes("leases")) {
    conflicts.push(
      `would get no requests, because the registration excludes these resources by default: set disableDefaultExclusions: [${findExcludedByName(rules, include).join(", ")}]`,
    );
  }
  return conflicts;
}

function findRequestConflicts(endpoint: WebhookEndpoint): string[] {
  if ((endpoint.mustReceive?.resources ?? []).length === 0) return [];
  return (["namespaceSelector", "objectSelector", "matchConditions"] as const)
    .filter((key) => endpoint[key] !== undefined)
    .map((key) => `must receive all requests of its rules, but ${key} excludes some of them: remove ${key}`);
}

/**
 * Warns about requests that the API server will not send to the webhooks.
 *
 * @param ownNamespace - the server's namespace
 * @throws ConfigurationError if a plugin must receive some of these requests
 */
export function checkExclusions(endpoints: readonly WebhookEndpoint[], ownNamespace: string, log: Logger): void {
  const forbidden = findForbiddenExclusions(endpoints, ownNamespace);
  if (forbidden.length > 0) throw new ConfigurationError(forbidden);
  for (const { name: webhook, phase, rules, disableDefaultExclusions: include = [] } of endpoints) {
    const excluded = findExcludedByName(rules, include);
    if (excluded.length === 0) continue;
    log.warn(
      { webhook, phase, excluded },
      "the API server does not send some resources to this webhook, so that the cluster can recover from an outage. To review these resources too, set disableDefaultExclusions",
    );
  }
  const isExcluded = endpoints.some(({ disableDefaultExclusions: include = [] }) => !include.includes("own-namespace"));
  if (ownNamespace === "default" && isExcluded) {
    log.warn(
      'the API server does not call the webhooks for the namespace "default", because this server runs there; ' +
        "set another namespace in the kubeconfig's context",
    );
  }
}
