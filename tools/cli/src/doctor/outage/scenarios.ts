import { asString, getPath, isCustomGroup, toResourceKey } from "@gatewright/core/k8s";
import type { LabelMap } from "@gatewright/simulator";
import { indexRequests } from "../candidates.ts";
import { createIndex } from "../create-index.ts";
import { type Backend, findBackend, type Inventory, type Workload } from "../inventory.ts";
import { createExampleRequest, type Request } from "../request.ts";
import type { Webhook } from "../webhooks.ts";
import { recordedWrites } from "./recorded-writes.ts";

/**
 * An operation of the cluster that should work while all webhook servers are down. Each operation is a row of the
 * outage table.
 */
export interface Scenario {
  /** Stable id: `nodes-register`. */
  readonly id: string;
  /** Completes the sentence "while every replica is down, …". */
  readonly title: string;
  /** Requests that the operation needs. */
  readonly requests: readonly Request[];
  /** Whether the cluster cannot recover from an outage without this operation. @default false */
  readonly isEssential?: boolean;
  /**
   * Whose names and labels can differ from the examples in `requests`: only the objects', or also their namespaces'.
   * @default neither
   */
  readonly varying?: "objects" | "namespaces";
  /** Requests for custom resources that can exist, and that the webhook can match. @default none */
  customRequests?(webhook: Webhook): readonly Request[];
  /** Workloads whose Pods are created. @default none */
  readonly workloads?: readonly Workload[];
}

/** Namespaces of network plugins (CNI) that do not run in `kube-system`. */
const CNI_NAMESPACES = [
  "calico-system",
  "tigera-operator",
  "calico-apiserver",
  "cilium",
  "kube-flannel",
  "kube-ovn",
  "antrea-system",
  "weave",
  "openshift-ovn-kubernetes",
  "openshift-sdn",
  "openshift-multus",
];

/**
 * Converts the recorded writes of a scenario to requests, one for each user that sends a write.
 *
 * @param namespace - namespace of the writes that don't name one
 * @param labels - labels of the Pods and their workloads
 */
function getRecordedRequests(
  scenario: keyof typeof recordedWrites,
  namespace = "default",
  labels: LabelMap = {},
): Request[] {
  return Object.entries<string>(recordedWrites[scenario]).flatMap(([write, users]) => {
    // A write looks like `UPDATE coordination.k8s.io/v1/leases in kube-system`.
    const [request = "", requestNamespace = namespace] = write.split(" in ");
    const [operation, resource = ""] = request.split(" ");
    return users.split(", ").map((user) =>
      createExampleRequest(resource, {
        operation: operation as Request["operation"],
        namespace: requestNamespace,
        // Omit the Pod's labels from bindings, which have none, and from endpoints, which have those of the Service.
        labels: /binding$|endpoint/.test(resource) ? {} : labels,
        // The namespace controller deletes whole collections, so its requests have no name.
        ...(user === "namespace-controller" && { name: "" }),
        ...getUser(user),
      }),
    );
  });
}

/** Returns the full name and the groups of a user in `recordedWrites`, such as `kubelet`. */
export function getUser(name: string): Pick<Request, "username" | "groups"> {
  if (name === "kubernetes-admin") return { username: name, groups: ["system:authenticated"] };
  if (name === "system:apiserver") {
    return { username: name, groups: ["system:masters", "system:authenticated"] };
  }
  if (name === "kubelet") {
    return { username: "system:node:worker-1", groups: ["system:nodes", "system:authenticated"] };
  }
  if (name.startsWith("system:bootstrap:")) {
    return { username: name, groups: ["system:bootstrappers", "system:authenticated"] };
  }
  // Any other short name is a controller, such as `node-controller`, which has a ServiceAccount in kube-system.
  const username = name.includes(":") ? name : `system:serviceaccount:kube-system:${name}`;
  const [, kind, namespace = ""] = username.split(":");
  const serviceAccountGroups = ["system:serviceaccounts", `system:serviceaccounts:${namespace}`];
  return {
    username,
    groups: [...(kind === "serviceaccount" ? serviceAccountGroups : []), "system:authenticated"],
  };
}

/**
 * Returns the requests that Kubernetes needs to replace the Pods of a namespace and to update the endpoints of their
 * Service.
 *
 * @param workloads - the workloads of the Pods. Without workloads, the Pods have no labels
 */
export function getPodRequests(namespace: string, workloads: readonly Pick<Workload, "labels">[] = []): Request[] {
  const pods = workloads.length === 0 ? [{ labels: {} }] : workloads;
  return pods.flatMap(({ labels }) => getRecordedRequests("pods", namespace, labels));
}

/** Returns the requests with which the webhook servers in a namespace update their own Leases and certificates. */
export function getServerUpkeepRequests(namespace: string, workloads: readonly Workload[]): Request[] {
  const pods = workloads.length === 0 ? [{ podSpec: {} }] : workloads;
  return pods.flatMap(({ podSpec }) => {
    const account = asString(getPath(podSpec, "serviceAccountName")) || "default";
    const user = getUser(`system:serviceaccount:${namespace}:${account}`);
    return ["coordination.k8s.io/v1/leases", "v1/secrets"].map((resource) =>
      createExampleRequest(resource, { operation: "UPDATE", namespace, ...user }),
    );
  });
}

/** Returns the requests without which a cluster cannot recover from an outage of all webhook servers. */
export function getEssentialRequests(scenarios: readonly Scenario[]): Request[] {
  return scenarios.filter((scenario) => scenario.isEssential).flatMap(({ requests }) => requests);
}

/** Returns all operations of the outage table, in the order in which a cluster recovers. */
export function createScenarios(webhooks: readonly Webhook[], objects: Inventory): Scenario[] {
  return [...createRecoveryScenarios(webhooks, objects), ...createRoutineScenarios(objects)];
}

/** Returns the operations that bring nodes, system pods and webhook servers back after an outage. */
function createRecoveryScenarios(webhooks: readonly Webhook[], objects: Inventory): Scenario[] {
  const backends = webhooks.flatMap((webhook) => findBackend(webhook, objects) ?? []);
  const findBackends = createIndex(backends, ({ namespace }) => [namespace]);
  const serverNamespaces = [...new Set(backends.map(({ namespace }) => namespace))].sort();
  const cniNamespaces = CNI_NAMESPACES.filter(
    (name) => objects.get("Namespace", "", name) !== undefined || objects.listWorkloads([name]).length > 0,
  );
  const networkPods: Scenario = {
    id: "network-pods",
    isEssential: true,
    // Don't claim that the network plugin works: it sends requests of its own, which differ for each plugin.
    title: `Kubernetes starts pods in ${cniNamespaces.join(", ")}`,
    varying: "objects",
    requests: cniNamespaces.flatMap((name) => [
      ...getPodRequests(name),
      ...getRecordedRequests("service-account-tokens", name),
    ]),
    workloads: objects.listWorkloads(cniNamespaces),
  };
  return [
    {
      id: "nodes-register",
      isEssential: true,
      title: "nodes register and report their status",
      varying: "objects",
      requests: getRecordedRequests("nodes-register"),
    },
    {
      id: "leases-renew",
      isEssential: true,
      title: "nodes and control plane leaders renew their Leases",
      requests: getRecordedRequests("leases-renew"),
    },
    {
      id: "csrs-signed",
      isEssential: true,
      title: "nodes get their certificates",
      requests: getRecordedRequests("csrs-signed"),
    },
    {
      id: "kube-system-pods",
      isEssential: true,
      title: "pods in kube-system start (DNS, kube-proxy)",
      varying: "objects",
      requests: getPodRequests("kube-system", [{ labels: { "k8s-app": "kube-dns" } }]),
      workloads: objects.listWorkloads(["kube-system"]),
    },
    ...(cniNamespaces.length > 0 ? [networkPods] : []),
    ...serverNamespaces.map((namespace) => createServingScenario(namespace, findBackends([namespace]))),
    {
      id: "service-account-tokens",
      isEssential: true,
      title: "kubelets get service account tokens for pods in kube-system and for webhook servers",
      requests: ["kube-system", ...serverNamespaces].flatMap((namespace) =>
        getRecordedRequests("service-account-tokens", namespace),
      ),
    },
    {
      id: "reviews",
      isEssential: true,
      title: "kubelets and aggregated API servers authenticate and authorize their clients",
      requests: getRecordedRequests("reviews"),
    },
  ];
}

/** Returns the everyday operations of users, administrators and controllers. */
function createRoutineScenarios(objects: Inventory): Scenario[] {
  return [
    {
      id: "volumes",
      title: "volumes are created and attached (for pods in default)",
      varying: "namespaces",
      requests: getRecordedRequests("volumes"),
    },
    {
      id: "namespace-deletion",
      title: "namespace deletion completes",
      varying: "namespaces",
      requests: getRecordedRequests("namespace-deletion", "example"),
      customRequests: indexCleanupRequests(objects),
    },
    {
      id: "rbac",
      title: "administrators change ClusterRoles, their bindings, and RoleBindings in kube-system",
      varying: "objects",
      requests: getRecordedRequests("rbac"),
    },
    // A cluster can work without the following operations of users and administrators for a while.
    {
      id: "extensions",
      title: "administrators change CustomResourceDefinitions and APIServices",
      varying: "objects",
      requests: getRecordedRequests("extensions"),
    },
    {
      id: "events",
      title: "events are recorded (in default)",
      varying: "namespaces",
      requests: getRecordedRequests("events"),
    },
    {
      id: "namespaces-created",
      title: "users create a namespace and its objects",
      varying: "namespaces",
      requests: getRecordedRequests("namespaces-created", "example"),
    },
    {
      id: "pods",
      title: "user pods start (in default)",
      varying: "namespaces",
      requests: [...getPodRequests("default"), ...getRecordedRequests("service-account-tokens")],
    },
    {
      id: "rollouts",
      title: "users create, update, scale and delete their workloads (in default)",
      varying: "namespaces",
      requests: getRecordedRequests("rollouts"),
    },
    {
      id: "drains",
      title: "administrators drain nodes (evictions in default)",
      varying: "namespaces",
      requests: getRecordedRequests("drains"),
    },
    {
      id: "webhook-configurations",
      title: "administrators change and delete webhook configurations",
      requests: getRecordedRequests("webhook-configurations"),
    },
  ];
}

/** Returns the operation that starts the webhook servers in a namespace. */
function createServingScenario(namespace: string, backends: readonly Backend[]): Scenario {
  const workloads = [...new Set(backends.flatMap((backend) => backend.workloads))];
  return {
    id: `serving-pods:${namespace}`,
    title: `webhook servers in ${namespace} start and get endpoints`,
    // Without the servers' workloads, the labels of their Pods are unknown.
    ...(workloads.length === 0 && { varying: "objects" }),
    requests: [...getPodRequests(namespace, workloads), ...getServerUpkeepRequests(namespace, workloads)],
    workloads,
  };
}

/** Returns the requests that delete a custom resource's objects with their namespace, and remove their finalizers. */
function getCleanupRequests(resource: string): Request[] {
  return [
    createExampleRequest(resource, {
      operation: "DELETE",
      namespace: "example",
      name: "",
      ...getUser("namespace-controller"),
    }),
    createExampleRequest(resource, { operation: "UPDATE", namespace: "example" }),
  ];
}

/** Returns the `customRequests` for the namespaced custom resources of the snapshot, and those in a webhook's rules. */
function indexCleanupRequests({ resources }: Inventory): (webhook: Webhook) => Request[] {
  const installed = resources.filter(({ group, namespaced }) => namespaced && isCustomGroup(group));
  const installedGroups = new Set(installed.map(({ group }) => group));
  const toRequests = (keys: readonly string[]) => [...new Set(keys)].flatMap(getCleanupRequests);
  const findInstalled = indexRequests(
    toRequests(installed.map((resource) => toResourceKey(resource, resource.versions[0] ?? "v1"))),
  );
  return ({ rules }) => {
    // For groups that aren't installed, derive the resources from the rules, with example names in place of wildcards.
    const keysFromRules = rules.flatMap(({ apiGroups, apiVersions: [version = "*"], resources: patterns }) =>
      apiGroups
        .map((group) => (group === "*" ? "example.com" : group))
        .filter((group) => isCustomGroup(group) && !installedGroups.has(group))
        .flatMap((group) =>
          patterns.map((pattern) => {
            const [resource = ""] = pattern.replace("*", "customresources").split("/");
            return `${group}/${version.replace("*", "v1")}/${resource}`;
          }),
        ),
    );
    return [...findInstalled(rules), ...toRequests(keysFromRules)];
  };
}
