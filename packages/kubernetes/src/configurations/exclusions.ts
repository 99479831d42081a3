import type { LabelSelector, MatchCondition, Rule, WebhookEndpoint } from "@gatewright/core";
import { type DefaultExclusion, OBJECT_LABELS_CONDITION } from "@gatewright/core/config";
import { getRolloutRoleName } from "../names.ts";
import { RBAC_GROUP } from "../rbac.ts";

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
  readonly resources: readonly GroupResource[];
}

/** A Kubernetes resource that a webhook's rules can match, in any API version. */
interface GroupResource {
  /** The API group; `""` is the core group. */
  readonly group: string;
  /** The resource's name; `*` is any resource of the group. */
  readonly resource: string;
  /** @default either */
  readonly scope?: "Cluster" | "Namespaced";
}

/** A rule with the `objectLabel` of its hook. */
type LabeledRule = NonNullable<WebhookEndpoint["labeledRules"]>[number];

const NAMESPACES: GroupResource = { group: "", resource: "namespaces", scope: "Cluster" };

const LEASES: GroupResource = {
  group: "coordination.k8s.io",
  resource: "leases",
  scope: "Namespaced",
};

const EVENTS: readonly GroupResource[] = [
  { group: "", resource: "events" },
  { group: "events.k8s.io", resource: "events" },
];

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

/** The kinds of cluster-scoped objects that belong to an installation. */
const OWN_RESOURCES: readonly GroupResource[] = [
  { group: RBAC_GROUP, resource: "clusterroles", scope: "Cluster" },
  { group: RBAC_GROUP, resource: "clusterrolebindings", scope: "Cluster" },
];

// Matches all requests except those that kubelets need. Kubelets must be able to update the status of running pods,
// create Events, renew tokens and Pod certificates, and report that a volume was resized before they mount it. The Node
// authorizer and NodeRestriction restrict kubelets to their own pods. `has` is necessary, because CEL fails for absent
// fields.
const NOT_KUBELETS =
  '!(has(request.userInfo.groups) && "system:nodes" in request.userInfo.groups && ' +
  '(request.resource.resource in ["events", "podcertificaterequests"] || has(request.subResource) && ' +
  '(request.resource.resource + "/" + request.subResource) in ' +
  '["pods/status", "serviceaccounts/token", "persistentvolumeclaims/status"]))';

// Matches all requests except the end of a Pod's deletion, which the kubelet sends after the containers have ended.
// Until then, a StatefulSet does not replace the Pod. NodeRestriction lets kubelets delete only their own node's Pods.
const NOT_ENDED_PODS =
  '!(request.operation == "DELETE" && request.resource.group == "" && request.resource.resource == "pods" && ' +
  'has(request.userInfo.groups) && "system:nodes" in request.userInfo.groups)';

// Matches users who may delete the webhook configuration, and could therefore bypass the webhooks anyway. So an outage
// of the server does not block administrators, the namespace controller, the garbage collector and the server itself.
// No other user can bypass the webhooks.
const celMayUnregister = (name: string) =>
  'has(request.userInfo.groups) && "system:masters" in request.userInfo.groups || ' +
  'authorizer.group("admissionregistration.k8s.io").resource("validatingwebhookconfigurations")' +
  `.name(${toCelString(name)}).check("delete").allowed()`;

// Matches service accounts of the object's own namespace. Controllers must renew their Leases while no replica
// responds.
const IS_OWN_ACCOUNT = 'request.userInfo.username.startsWith("system:serviceaccount:" + request.namespace + ":")';

export const NAME_LABEL = "kubernetes.io/metadata.name";
export const SYSTEM_NAMESPACES = ["kube-system", "kube-node-lease"];

/**
 * Returns a webhook's `namespaceSelector`, extended to exclude the server's own namespace and Kubernetes' system
 * namespaces.
 */
export function toNamespaceSelector(
  rules: readonly Rule[],
  configured: LabelSelector | undefined,
  disableDefaultExclusions: readonly DefaultExclusion[],
  installation: InstallationRef,
): LabelSelector {
  const values = getExcludedNamespaces(disableDefaultExclusions, installation);
  if (values.length === 0 || rules.some(needsNamespaceCondition)) return configured ?? {};
  // The API server sets this label on each Namespace (pkg/apis/core/v1/defaults.go).
  const notExcluded = { key: NAME_LABEL, operator: "NotIn", values } as const;
  return { ...configured, matchExpressions: [...(configured?.matchExpressions ?? []), notExcluded] };
}

/**
 * Returns whether a match condition must exclude namespaces, because users could bypass a selector by forging the name
 * label. The API server matches a selector against the object's own labels for any resource named `namespaces`, even a
 * custom one. A core Namespace can have a forged label in the mutating phase, if it uses `generateName`.
 */
function needsNamespaceCondition(rule: Rule): boolean {
  return matchesResource(rule, NAMESPACES) || listsResource(rule, NAMESPACES.resource);
}

function getExcludedNamespaces(
  disableDefaultExclusions: readonly DefaultExclusion[],
  { namespace }: InstallationRef,
): string[] {
  const ownNamespaces = disableDefaultExclusions.includes("own-namespace") ? [] : [namespace];
  const systemNamespaces = disableDefaultExclusions.includes("kube-system") ? [] : SYSTEM_NAMESPACES;
  return [...new Set([...ownNamespaces, ...systemNamespaces])];
}

/** Returns a webhook's `matchConditions`: Gatewright's default exclusions, followed by the configured conditions. */
export function toMatchConditions(endpoint: WebhookEndpoint, installation: InstallationRef): MatchCondition[] {
  return [
    ...excludeNamespaces(endpoint, installation),
    ...excludeRecoveryResources(endpoint, installation),
    ...excludeKubelets(endpoint),
    ...excludeUnlabeledObjects(endpoint.labeledRules),
    ...excludeExemptUsers(endpoint.exempt),
    ...excludeOwnRoles(endpoint, installation),
    ...excludeApiServer(endpoint),
    ...(endpoint.matchConditions ?? []),
  ];
}

/** Excludes the system namespaces and the server's own, for webhooks where `toNamespaceSelector` can't. */
function excludeNamespaces(endpoint: WebhookEndpoint, installation: InstallationRef): MatchCondition[] {
  const { rules, disableDefaultExclusions = [], mustReceive } = endpoint;
  const namespaces = getExcludedNamespaces(disableDefaultExclusions, installation);
  if (namespaces.length === 0 || !rules.some(needsNamespaceCondition)) return [];
  const requiredResources = mustReceive?.resources ?? [];
  // CEL expressions for the requests that a plugin must receive even in an excluded namespace.
  const exceptions = requiredResources.includes("namespaces") ? [celResourceIn([NAMESPACES])] : [];
  // Still review the server's Leases, because a user who can write them can unregister the webhooks.
  if (requiredResources.includes("leases") && !SYSTEM_NAMESPACES.includes(installation.namespace)) {
    const inOwnNamespace = `request.namespace == ${toCelString(installation.namespace)}`;
    exceptions.push(`${celResourceIn([LEASES])} && ${inOwnNamespace} && !${IS_OWN_ACCOUNT}`);
  }
  // For a Namespace, `request.namespace` is its own name. The field is absent for a Namespace with `generateName`,
  // and for other cluster-scoped objects.
  let expression = `!(has(request.namespace) && ${celFieldIn("namespace", namespaces)})`;
  if (exceptions.length > 0) {
    expression += ` || (${exceptions.join(" || ")}) && !(${celMayUnregister(installation.name)})`;
  }
  return [{ name: "gatewright-not-system-namespaces", expression }];
}

/** Excludes the resources in `EXCLUSIONS`, with one condition for each exclusion that the rules can match. */
function excludeRecoveryResources(endpoint: WebhookEndpoint, installation: InstallationRef): MatchCondition[] {
  const { rules, disableDefaultExclusions = [], mustReceive } = endpoint;
  return EXCLUSIONS.flatMap(({ name, resources }) => {
    const matched = filterMatched(rules, resources);
    if (matched.length === 0 || disableDefaultExclusions.includes(name)) return [];
    let expression = `!(${celResourceIn(matched)})`;
    // A plugin that requires Leases gets them, except from the namespace's service accounts and from administrators.
    if (name === "leases" && mustReceive?.resources?.includes("leases")) {
      expression += ` || !(${IS_OWN_ACCOUNT} || ${celMayUnregister(installation.name)})`;
    }
    return [{ name: `gatewright-not-${name}`, expression }];
  });
}

function excludeKubelets({ rules, disableDefaultExclusions = [] }: WebhookEndpoint): MatchCondition[] {
  if (disableDefaultExclusions.includes("nodes")) return [];
  const conditions: MatchCondition[] = [];
  if (rules.some(matchesKubeletRequests)) {
    conditions.push({ name: "gatewright-not-kubelets", expression: NOT_KUBELETS });
  }
  if (rules.some(matchesPodDeletions)) {
    conditions.push({ name: "gatewright-not-ended-pods", expression: NOT_ENDED_PODS });
  }
  return conditions;
}

/** Excludes the installation's ClusterRoles and bindings, which administrators need to repair or remove it. */
function excludeOwnRoles({ rules }: WebhookEndpoint, { deployment }: InstallationRef): MatchCondition[] {
  const matched = filterMatched(rules, OWN_RESOURCES);
  if (matched.length === 0) return [];
  // `request.name` is absent for an object with `generateName`, and CEL fails for absent fields.
  const nameCheck = `has(request.name) && ${celFieldIn("name", [deployment, getRolloutRoleName(deployment)])}`;
  return [{ name: "gatewright-not-itself", expression: `!(${nameCheck} && (${celResourceIn(matched)}))` }];
}

/** Excludes the API server, which writes cluster-scoped objects for namespaced ones, such as a Service's IPAddress. */
function excludeApiServer({ rules }: WebhookEndpoint): MatchCondition[] {
  if (!rules.some(matchesClusterScoped)) return [];
  return [{ name: "gatewright-not-apiserver", expression: 'request.userInfo.username != "system:apiserver"' }];
}

/** Returns the match condition that excludes objects without a hook's label, unless another hook needs the request. */
function excludeUnlabeledObjects(rules: readonly LabeledRule[] | undefined): MatchCondition[] {
  return rules === undefined ? [] : [{ name: OBJECT_LABELS_CONDITION, expression: celAny(celSelections(rules)) }];
}

/** Returns the match condition that excludes the requests of exempt users, unless another hook needs the request. */
function excludeExemptUsers(exempt: WebhookEndpoint["exempt"] = []): MatchCondition[] {
  if (exempt.length === 0) return [];
  // Write the rules from which nobody is exempt only once, because CEL limits the size of an expression.
  const sharedRules = exempt[0]?.except.filter((rule) => exempt.every(({ except }) => except.includes(rule))) ?? [];
  const groups = exempt.map(({ usernames, except }) => {
    const ownRules = except.filter((rule) => !sharedRules.includes(rule));
    return celAny([`!(${celFieldIn("userInfo.username", usernames)})`, ...celSelections(ownRules)]);
  });
  const expression = celAny([groups.join(" && "), ...celSelections(sharedRules)]);
  return [{ name: "gatewright-not-exempt-users", expression }];
}

/** The API groups of the resources that a server consists of. */
const SERVER_RESOURCE_GROUPS = {
  services: "",
  endpointslices: "discovery.k8s.io",
  deployments: "apps",
  replicasets: "apps",
  pods: "",
};

/** Returns whether an outage of the server can block an operation on one of the resources, in its own namespace. */
export function blocksInOwnNamespace(
  endpoints: readonly WebhookEndpoint[],
  operation: "CREATE" | "DELETE",
  resources: readonly (keyof typeof SERVER_RESOURCE_GROUPS)[],
): boolean {
  const rules = endpoints
    .filter(({ failurePolicy }) => failurePolicy === "Fail")
    .filter(({ disableDefaultExclusions = [] }) => disableDefaultExclusions.includes("own-namespace"))
    .flatMap((endpoint) => endpoint.rules)
    .filter(({ operations }) => operations.includes(operation) || operations.includes("*"));
  return resources.some((resource) =>
    rules.some((rule) =>
      matchesResource(rule, { group: SERVER_RESOURCE_GROUPS[resource], resource, scope: "Namespaced" }),
    ),
  );
}

/** Returns the active default exclusions, such as `nodes`, whose resources the rules name explicitly. */
export function findNamedExclusions(
  rules: readonly Rule[],
  disableDefaultExclusions: readonly DefaultExclusion[],
): DefaultExclusion[] {
  const isNamed = (excluded: GroupResource) => rules.some((rule) => namesResource(rule, excluded));
  return EXCLUSIONS.filter(
    ({ name, resources }) => !disableDefaultExclusions.includes(name) && resources.some(isNamed),
  ).map(({ name }) => name);
}

/** Returns whether a rule matches a resource by its name. If `excluded` is a whole group, the rule must name that. */
function namesResource(rule: Rule, excluded: GroupResource): boolean {
  if (!matchesResource(rule, excluded)) return false;
  return excluded.resource === "*" ? rule.apiGroups.includes(excluded.group) : listsResource(rule, excluded.resource);
}

/** Returns whether a webhook's rule has a wildcard that matches requests of kubelets, such as `pods/*`. */
function matchesKubeletRequests({ apiGroups, resources, scope = "*" }: Rule): boolean {
  if (scope === "Cluster") return false;
  if (!["", "*", "events.k8s.io", "certificates.k8s.io"].some((group) => apiGroups.includes(group))) return false;
  // Only wildcards count: a plugin that names a subresource, such as `pods/status`, must receive its requests.
  const wildcards = ["*", "*/*", "pods/*", "*/status", "serviceaccounts/*", "*/token", "persistentvolumeclaims/*"];
  return resources.some((resource) => wildcards.includes(resource));
}

/** Returns whether a webhook's rule matches deletions of Pods. */
function matchesPodDeletions({ apiGroups, resources, operations, scope = "*" }: Rule): boolean {
  if (scope === "Cluster") return false;
  return (
    ["", "*"].some((group) => apiGroups.includes(group)) &&
    ["pods", "pods/*", "*", "*/*"].some((name) => resources.includes(name)) &&
    operations.some((operation) => operation === "DELETE" || operation === "*")
  );
}

/** Returns whether a webhook's rule has a wildcard that matches cluster-scoped resources. */
function matchesClusterScoped({ resources, scope = "*" }: Rule): boolean {
  // With a full name instead of a wildcard, the plugin also receives requests that the API server itself sends.
  return scope !== "Namespaced" && resources.some((resource) => resource.startsWith("*"));
}

/** Returns the resources that at least one of the rules matches. */
function filterMatched(rules: readonly Rule[], resources: readonly GroupResource[]): GroupResource[] {
  return resources.filter((resource) => rules.some((rule) => matchesResource(rule, resource)));
}

/** Returns a CEL expression that is true if a field of the request has one of the values. */
function celFieldIn(field: string, values: Iterable<string>): string {
  return `request.${field} in [${[...values].map(toCelString).join(", ")}]`;
}

/** Returns a CEL expression that is true if the request is for one of the resources. */
function celResourceIn(resources: readonly GroupResource[]): string {
  return resources
    .map(({ group, resource }) => {
      const inGroup = `request.resource.group == ${toCelString(group)}`;
      if (resource === "*") return inGroup;
      return `${inGroup} && request.resource.resource == ${toCelString(resource)}`;
    })
    .join(" || ");
}

/** Returns CEL expressions of which one is true if a rule matches the request, and an object has the rule's label. */
function celSelections(rules: readonly LabeledRule[]): string[] {
  return [...Map.groupBy(rules, ({ objectLabel }) => objectLabel)].flatMap(([label, group]) => {
    const matches = group.map(celMatchesRule);
    return label === undefined ? matches : `${celAny(matches)} && ${celHasLabel(label)}`;
  });
}

/** Returns a CEL expression that is true if the new or the old object has a label, and that can't fail. */
function celHasLabel(label: string): string {
  return celAny(
    ["object", "oldObject"].map(
      (object) =>
        // A field can also be null, if another webhook has patched a custom resource.
        `${object} != null && has(${object}.metadata) && ${object}.metadata != null && ` +
        `has(${object}.metadata.labels) && ${object}.metadata.labels != null && ` +
        `${toCelString(label)} in ${object}.metadata.labels`,
    ),
  );
}

/** Returns a CEL expression that is true if a rule matches the request, in any version that it can be converted to. */
function celMatchesRule(rule: Rule): string {
  const { apiGroups, resources, operations, scope } = rule;
  const conditions = [celAny(resources.map(celMatchesResource))];
  if (!apiGroups.includes("*")) {
    // A match condition sees the request before its conversion, which can change the group of an Event.
    const converted = filterMatched([rule], EVENTS).length > 0 ? [celResourceIn(EVENTS)] : [];
    conditions.push(celAny([celFieldIn("resource.group", apiGroups), ...converted]));
  }
  if (!operations.includes("*")) conditions.push(celFieldIn("operation", operations));
  const isNamespaced = `has(request.namespace) && !(${celResourceIn([NAMESPACES])})`;
  if (scope === "Namespaced") conditions.push(isNamespaced);
  if (scope === "Cluster") conditions.push(`!(${isNamespaced})`);
  return conditions.join(" && ");
}

/** Returns a CEL expression that is true if an entry of a rule's `resources`, such as `pods/*`, matches the request. */
function celMatchesResource(pattern: string): string {
  const [resource = "", subresource] = pattern.split("/");
  const conditions = resource === "*" ? [] : [`request.resource.resource == ${toCelString(resource)}`];
  if (subresource === undefined) {
    conditions.push("!has(request.subResource)");
  } else if (subresource !== "*") {
    conditions.push(`has(request.subResource) && request.subResource == ${toCelString(subresource)}`);
  }
  return conditions.join(" && ") || "true";
}

/** Joins CEL expressions with `||`, so that the result can be an operand of `&&`. */
function celAny(expressions: readonly string[]): string {
  const joined = [...new Set(expressions)].join(" || ");
  return expressions.length > 1 ? `(${joined})` : joined;
}

/** Returns a text as a string literal for CEL, the language of match conditions. */
function toCelString(text: string): string {
  // CEL supports all escape sequences of JSON.
  return JSON.stringify(text);
}

/**
 * Returns whether a webhook's rule can match requests for a resource or for its subresources, such as `pods/eviction`.
 */
function matchesResource(rule: Rule, { group, resource, scope }: GroupResource): boolean {
  if (scope !== undefined && ![scope, "*"].includes(rule.scope ?? "*")) return false;
  if (!rule.apiGroups.includes("*") && !rule.apiGroups.includes(group)) return false;
  // A rule for a subresource matches too, because an exclusion applies to all subresources.
  return resource === "*" || listsResource(rule, "*") || listsResource(rule, resource);
}

/** Returns whether a webhook's rule contains `name` literally, alone or with a subresource, as in `nodes/status`. */
function listsResource({ resources }: Rule, name: string): boolean {
  return resources.some((resource) => resource === name || resource.startsWith(`${name}/`));
}
