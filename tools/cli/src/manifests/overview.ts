import type { LabelSelector, MatchCondition, Rule, ServerDescription } from "@gatewright/core";
import { isCustomGroup } from "@gatewright/core/k8s";
import type { WebhookConfiguration } from "@gatewright/kubernetes";
import { oneLine } from "../terminal/output.ts";
import type { Installation, Need } from "./installation.ts";

/** The settings by which a webhook selects requests. */
interface Selection {
  readonly rules: readonly Rule[];
  readonly namespaceSelector: LabelSelector;
  readonly objectSelector: LabelSelector;
  readonly matchConditions?: readonly MatchCondition[];
}

interface Server {
  readonly installation: Installation;
  readonly description: ServerDescription;
  readonly configurations: readonly WebhookConfiguration[];
}

/**
 * Returns the text with which an administrator reviews an installation: the intercepted requests, and the reason for
 * each permission of the server.
 */
export function formatOverview(server: Server): string {
  const { name, namespace, needs, registers } = server.installation;
  const requests = [
    ...formatInterceptors(listWebhooks(server)),
    ...server.description.conversions.flatMap(({ crd, versions }) => [
      `conversion webhook of ${crd}, between ${versions.join(", ")}`,
      "  all reads and writes that need a conversion, in all namespaces; they fail while the server is down",
    ]),
  ];
  const sections: [title: string, lines: readonly string[]][] = [
    ["Intercepted requests (with failurePolicy Fail, a webhook rejects them while the server is down)", requests],
    [`Permissions of the ServiceAccount ${namespace}/${name}`, needs.length === 0 ? ["none"] : formatNeeds(needs)],
    [
      "Errors from these plugins in a new replica's self-test do not stop a rollout",
      registers ? formatUntested(server.description) : [],
    ],
  ];
  return sections
    .filter(([, lines]) => lines.length > 0)
    .map(([title, lines]) => [`${title}:`, ...indent(lines)].map(oneLine).join("\n"))
    .join("\n\n");
}

type Interceptor = readonly [title: string, selection: Selection];

function listWebhooks({ configurations, description }: Server): Interceptor[] {
  return configurations.flatMap(({ kind, webhooks }) =>
    webhooks.map((webhook): Interceptor => {
      const [phase, type] = kind?.startsWith("Mutating") ? ["mutate", "mutating"] : ["validate", "validating"];
      const endpoint = description.endpoints.find((other) => other.name === webhook.name && other.phase === phase);
      const { plugins = ["a connectivity check"], notEnforced = [] } = endpoint ?? {};
      const names = plugins.map((name) => (notEnforced.includes(name) ? `${name} (not enforced)` : name)).join(", ");
      const { name, failurePolicy, timeoutSeconds } = webhook;
      return [`${type} webhook ${name}, failurePolicy ${failurePolicy}, ${timeoutSeconds} s: ${names}`, webhook];
    }),
  );
}

/** Lists the requests only once for neighbours that select the same requests. */
function formatInterceptors(interceptors: readonly Interceptor[]): string[] {
  const details = interceptors.map(([, selection]) => indent(formatSelection(selection)));
  return interceptors.flatMap(([title], index) => {
    const [own = [], next = []] = details.slice(index);
    const line = own.join() === details[index - 1]?.join() ? `and ${title}` : title;
    return own.join() === next.join() ? [line] : [line, ...own];
  });
}

function formatSelection({ rules, namespaceSelector, objectSelector, matchConditions = [] }: Selection): string[] {
  const byOperations = Map.groupBy(rules, ({ operations }) => operations.join(", "));
  return [
    ...[...byOperations].map(([operations, group]) => `${operations}: ${join(group.flatMap(listResources))}`),
    ...formatSelector(namespaceSelector, "namespaces"),
    ...formatSelector(objectSelector, "objects"),
    ...formatConditions(matchConditions),
  ];
}

/** Returns the resources of a rule as plugins name them, such as `apps/v1/deployments`. */
function listResources({ apiGroups, apiVersions, resources, scope = "*" }: Rule): string[] {
  const suffix = scope === "*" ? "" : ` (scope ${scope})`;
  return apiGroups.flatMap((group) =>
    apiVersions.flatMap((version) => resources.map((name) => `${group && `${group}/`}${version}/${name}${suffix}`)),
  );
}

function formatSelector({ matchLabels = {}, matchExpressions = [] }: LabelSelector, subject: string): string[] {
  return [
    ...Object.entries(matchLabels).map(([key, value]) => ({ key, operator: "In", values: [value] })),
    ...matchExpressions,
  ].map(({ key, operator, values = [] }) => {
    const word = ["In", "Exists"].includes(operator) ? "only" : "except";
    if (subject === "namespaces" && key === "kubernetes.io/metadata.name" && values.length > 0) {
      return `${word} namespaces ${join(values)}`;
    }
    return `${word} ${subject} with the label ${key}${values.length === 0 ? "" : `=${values.join(" or ")}`}`;
  });
}

/** The requests that Gatewright's own match conditions exclude, by the names of the conditions. */
const EXCLUDED: Readonly<Record<string, string>> = {
  "gatewright-not-nodes": "Nodes and CSINodes",
  "gatewright-not-certificatesigningrequests": "CertificateSigningRequests",
  "gatewright-not-leases": "Leases",
  "gatewright-not-reviews": "token and access reviews",
  "gatewright-not-kubelets": "Pod status, tokens and Events from kubelets",
  "gatewright-not-ended-pods": "Pod deletions by kubelets",
  "gatewright-not-itself": "the server's ClusterRoles and their bindings",
  "gatewright-not-apiserver": "the API server's own writes",
};

function formatConditions(conditions: readonly MatchCondition[]): string[] {
  return conditions.map(({ name, expression }) => {
    const namespaces = name === "gatewright-not-system-namespaces" ? /in \[(.*?)\]/.exec(expression)?.[1] : undefined;
    const description = Object.hasOwn(EXCLUDED, name) ? EXCLUDED[name] : undefined;
    const excluded = namespaces === undefined ? description : `namespaces ${namespaces.replaceAll('"', "")}`;
    if (excluded === undefined) return `only if ${expression}`;
    // For `mustReceive`, the condition lets some of these requests through, unless an administrator sends them.
    return `except ${excluded}${expression.includes("authorizer.") ? " (but a plugin must receive some of these)" : ""}`;
  });
}

function formatNeeds(needs: readonly Need[]): string[] {
  return [...Map.groupBy(needs, ({ reason }) => reason)].flatMap(([reason, group]) => {
    const permissions = group.flatMap(({ namespace, rules }) =>
      rules.map(({ verbs, apiGroups, resources, resourceNames = [] }) => ({
        verbs: join(verbs),
        resources: apiGroups.flatMap((apiGroup) =>
          resources.map((name) => (apiGroup === "*" || isCustomGroup(apiGroup) ? `${name}.${apiGroup}` : name)),
        ),
        limits: [
          ...(resourceNames.length === 0 ? [] : [`named ${join(resourceNames)}`]),
          namespace === undefined ? "cluster-wide" : `in ${namespace}`,
        ].join(" "),
      })),
    );
    const lines = [...Map.groupBy(permissions, ({ verbs, limits }) => `${verbs} ${limits}`).values()].map(
      (same) => `${same[0]?.verbs}: ${join(same.flatMap(({ resources }) => resources))} ${same[0]?.limits}`,
    );
    const notes = new Set(group.flatMap((need) => need.notes ?? []));
    return [reason, ...indent([...lines, ...notes])];
  });
}

function formatUntested({ untested }: ServerDescription): string[] {
  return [...Map.groupBy(untested, ({ reason }) => reason)].map(
    ([reason, group]) => `${join(group.map(({ plugin }) => plugin))}: ${reason}`,
  );
}

const join = (values: readonly string[]) => [...new Set(values)].join(", ");
const indent = (lines: readonly string[]) => lines.map((line) => `  ${line}`);
