import {
  builtinResources,
  describeServer,
  type PolicyRule,
  type ServerDescription,
  type ServerOptions,
} from "@gatewright/core";
import { includesValue, isCustomGroup, isExempt, isStored, parseResourceKey } from "@gatewright/core/k8s";
import { findExcludedByName, getReportsName, REPORT_APIS } from "@gatewright/kubernetes/registration";
import { WORKLOADS } from "../scan/future-pods.ts";
import { creationRules, selectsResource, selectWebhooks } from "../scan/select-webhooks.ts";

type Endpoints = Pick<ServerDescription, "endpoints">;

// Permission to list Secrets would expose all of them. Events and Leases change all the time.
const NEVER_LISTED = ["secrets", "events", "leases"];

/** Describes the webhooks with only the plugins that a scan runs. */
export async function describeScanned(webhooks: ServerOptions["webhooks"]): Promise<Endpoints> {
  const { selected } = await selectWebhooks(webhooks);
  return Object.keys(selected).length === 0 ? { endpoints: [] } : describeServer({ webhooks: selected });
}

/**
 * Returns the resources that the server reviews for its reports. A plugin's rule for all groups selects
 * only built-in resources, because an RBAC rule for all groups would include Secrets.
 */
function getListed(description: Endpoints): { group: string; resource: string }[] {
  const rules = creationRules(description);
  const isReviewed = (served: Parameters<typeof selectsResource>[1]) =>
    description.endpoints.some((endpoint) =>
      creationRules({ endpoints: [endpoint] }).some((rule) => {
        const named = { ...rule, apiGroups: [served.group], resources: [served.resource] };
        const excluded = findExcludedByName([named], endpoint.disableDefaultExclusions ?? []);
        return selectsResource(rule, served) && excluded.length === 0;
      }),
    );
  const reviewsPods = isReviewed({ group: "", resource: "pods", namespaced: true });
  const isWorkload = ({ group, resource }: { group: string; resource: string }) =>
    WORKLOADS.map(parseResourceKey).some((key) => key?.group === group && key.resource === resource);
  const builtin = builtinResources
    .filter((resource) => isStored(resource) && !isExempt(resource) && !NEVER_LISTED.includes(resource.resource))
    .filter((served) => isReviewed(served) || (reviewsPods && isWorkload(served)));
  const custom = rules.flatMap(({ apiGroups, resources }) =>
    apiGroups
      .filter((group) => isCustomGroup(group) && !REPORT_APIS.some((api) => api.group === group))
      .flatMap((group) => resources.map((name) => ({ group, resource: name.replace(/\/\*$/, "") })))
      .filter(({ resource }) => !resource.includes("/")),
  );
  const all = [...builtin, ...custom];
  return [...new Map(all.map((resource) => [`${resource.group}/${resource.resource}`, resource])).values()];
}

/** Returns a function that tells whether the server reviews a resource, such as `v1/pods`, for its reports. */
export function createResourceCheck(description: Endpoints): (resource: string) => boolean {
  const listed = getListed(description);
  return (key) => {
    const { group = "", resource = "" } = parseResourceKey(key) ?? {};
    return listed.some((entry) => entry.group === group && includesValue([entry.resource], resource));
  };
}

/**
 * Returns the RBAC rules for the option `reports`: `own` for the ClusterRole that owns the reports, `cluster` for the
 * server's ClusterRole, and `leases` for a Role.
 *
 * @param name - name of the server's Deployment and ClusterRole, and of its reports
 * @param webhooks - all plugins
 * @param inApiServer - the plugins with `runs: api-server`. The server's ClusterRole has no rules for them.
 * @internal
 */
export async function getReportAccess(
  name: string,
  webhooks: ServerOptions["webhooks"],
  inApiServer: ServerOptions["webhooks"] = {},
): Promise<Record<"own" | "cluster" | "leases", PolicyRule[]>> {
  const description = await describeScanned(webhooks);
  const reads =
    Object.keys(inApiServer).length === 0 ? [] : (await describeServer({ webhooks: inApiServer })).policyRules;
  const own = getReportsName(name);
  const roles = { apiGroups: ["rbac.authorization.k8s.io"], resources: ["clusterroles"] } as const;
  const leases = { apiGroups: ["coordination.k8s.io"], resources: ["leases"] } as const;
  const hasCustom = creationRules(description).some(({ apiGroups }) =>
    apiGroups.some((group) => group === "*" || isCustomGroup(group)),
  );
  const list = (group: string, resource: string): PolicyRule => ({
    apiGroups: [group],
    resources: [resource],
    verbs: ["list"],
  });
  return {
    // By this rule, old replicas see that the configuration still has `reports`.
    cluster: [{ ...roles, verbs: ["get"], resourceNames: [own] }],
    own: [
      { ...roles, verbs: ["get"], resourceNames: [name] },
      { ...roles, verbs: ["get", "patch", "delete"], resourceNames: [own] },
      { apiGroups: [""], resources: ["namespaces"], verbs: ["get", "list"] },
      ...(hasCustom ? [list("apiextensions.k8s.io", "customresourcedefinitions")] : []),
      ...getListed(description).map(({ group, resource }) => list(group, resource)),
      ...reads,
      // With server-side apply, `resourceNames` also restricts `create`.
      ...REPORT_APIS.flatMap(({ group, resource }) =>
        [resource, `cluster${resource}`].map((plural) => ({
          ...list(group, plural),
          verbs: ["list", "create", "patch", "delete"],
          resourceNames: [name],
        })),
      ),
    ],
    leases: [
      { ...leases, verbs: ["create"] },
      { ...leases, verbs: ["get", "update"], resourceNames: [own] },
    ],
  };
}
