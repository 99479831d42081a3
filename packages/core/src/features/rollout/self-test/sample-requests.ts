import { randomUUID } from "node:crypto";
import type { AdmissionObject, AdmissionRequest } from "../../../k8s/admission-review.ts";
import { builtinResources } from "../../../k8s/builtin-resources.ts";
import { createRequest } from "../../../k8s/create-request.ts";
import { addPodDefaults } from "../../../k8s/pod-template.ts";
import { parseResourcePattern } from "../../../k8s/resource.ts";

const USERNAME = "gatewright:self-test";
const NAME = "gatewright-self-test";
const labels = { app: NAME };

/** A Pod specification with the defaults of the API server, which plugins rely on. */
const podSpec = {
  containers: [
    {
      name: "app",
      image: "registry.example.com/app:1.0.0",
      imagePullPolicy: "IfNotPresent",
      ports: [{ name: "http", containerPort: 8080, protocol: "TCP" }],
      resources: {
        requests: { cpu: "100m", memory: "64Mi" },
        limits: { cpu: "100m", memory: "64Mi" },
      },
      terminationMessagePath: "/dev/termination-log",
      terminationMessagePolicy: "File",
    },
  ],
  restartPolicy: "Always",
  dnsPolicy: "ClusterFirst",
  schedulerName: "default-scheduler",
  terminationGracePeriodSeconds: 30,
  securityContext: {},
};

const selector = { matchLabels: labels };
const template = { metadata: { labels }, spec: podSpec };

const jobSpec = {
  template: { metadata: { labels }, spec: { ...podSpec, restartPolicy: "Never" } },
};

const autoscalerSpec = {
  scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: "app" },
  minReplicas: 1,
  maxReplicas: 3,
};

const RBAC_GROUP = "rbac.authorization.k8s.io";
const rules = [{ apiGroups: [""], resources: ["configmaps"], verbs: ["get"] }];
const binding = {
  roleRef: { apiGroup: RBAC_GROUP, kind: "ClusterRole", name: "view" },
  subjects: [{ apiGroup: RBAC_GROUP, kind: "User", name: USERNAME }],
};

/** Valid objects of the kinds that plugins review most. */
const objectsByResource: Readonly<Record<string, AdmissionObject>> = {
  "v1/pods": addPodDefaults({ kind: "Pod", spec: podSpec, status: {} }),
  "v1/namespaces": { kind: "Namespace", spec: { finalizers: ["kubernetes"] }, status: {} },
  "v1/configmaps": { kind: "ConfigMap", data: { key: "value" } },
  "v1/services": {
    kind: "Service",
    spec: {
      type: "ClusterIP",
      selector: labels,
      sessionAffinity: "None",
      ports: [{ name: "http", port: 80, targetPort: 8080, protocol: "TCP" }],
    },
    status: { loadBalancer: {} },
  },
  "apps/v1/deployments": {
    kind: "Deployment",
    spec: {
      replicas: 2,
      selector,
      revisionHistoryLimit: 10,
      strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
      template,
    },
    status: {},
  },
  "networking.k8s.io/v1/ingresses": {
    kind: "Ingress",
    spec: {
      rules: [
        {
          host: "gatewright-self-test.example.com",
          http: {
            paths: [
              {
                path: "/",
                pathType: "Prefix",
                backend: { service: { name: "app", port: { number: 80 } } },
              },
            ],
          },
        },
      ],
    },
    status: { loadBalancer: {} },
  },
  "v1/secrets": { kind: "Secret", type: "Opaque", data: { key: "dmFsdWU=" } },
  "v1/serviceaccounts": { kind: "ServiceAccount" },
  "v1/persistentvolumeclaims": {
    kind: "PersistentVolumeClaim",
    spec: {
      accessModes: ["ReadWriteOnce"],
      resources: { requests: { storage: "1Gi" } },
      storageClassName: "standard",
      volumeMode: "Filesystem",
    },
    status: { phase: "Pending" },
  },
  "v1/resourcequotas": { kind: "ResourceQuota", spec: { hard: { pods: "10" } }, status: {} },
  "v1/limitranges": {
    kind: "LimitRange",
    spec: { limits: [{ type: "Pod", max: { cpu: "2" } }] },
  },
  "apps/v1/replicasets": {
    kind: "ReplicaSet",
    spec: { replicas: 2, selector, template },
    status: { replicas: 0 },
  },
  "apps/v1/statefulsets": {
    kind: "StatefulSet",
    spec: {
      replicas: 2,
      selector,
      template,
      serviceName: "app",
      podManagementPolicy: "OrderedReady",
      updateStrategy: { type: "RollingUpdate", rollingUpdate: { partition: 0 } },
      revisionHistoryLimit: 10,
      persistentVolumeClaimRetentionPolicy: { whenDeleted: "Retain", whenScaled: "Retain" },
    },
    status: { replicas: 0, availableReplicas: 0 },
  },
  "apps/v1/daemonsets": {
    kind: "DaemonSet",
    spec: {
      selector,
      template,
      updateStrategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } },
      revisionHistoryLimit: 10,
    },
    status: {},
  },
  "batch/v1/jobs": {
    kind: "Job",
    spec: {
      ...jobSpec,
      selector,
      manualSelector: true,
      parallelism: 1,
      completions: 1,
      completionMode: "NonIndexed",
      backoffLimit: 6,
      suspend: false,
      podReplacementPolicy: "TerminatingOrFailed",
    },
    status: {},
  },
  "batch/v1/cronjobs": {
    kind: "CronJob",
    spec: {
      schedule: "0 3 * * *",
      concurrencyPolicy: "Allow",
      suspend: false,
      successfulJobsHistoryLimit: 3,
      failedJobsHistoryLimit: 1,
      jobTemplate: { metadata: {}, spec: jobSpec },
    },
    status: {},
  },
  "autoscaling/v1/horizontalpodautoscalers": {
    kind: "HorizontalPodAutoscaler",
    spec: { ...autoscalerSpec, targetCPUUtilizationPercentage: 80 },
    status: {},
  },
  "autoscaling/v2/horizontalpodautoscalers": {
    kind: "HorizontalPodAutoscaler",
    spec: {
      ...autoscalerSpec,
      metrics: [
        {
          type: "Resource",
          resource: { name: "cpu", target: { type: "Utilization", averageUtilization: 80 } },
        },
      ],
    },
    status: {},
  },
  "policy/v1/poddisruptionbudgets": {
    kind: "PodDisruptionBudget",
    spec: { selector, maxUnavailable: 1 },
    status: {},
  },
  "networking.k8s.io/v1/networkpolicies": {
    kind: "NetworkPolicy",
    spec: { podSelector: selector, policyTypes: ["Ingress"] },
  },
  "coordination.k8s.io/v1/leases": { kind: "Lease", spec: { holderIdentity: "app" } },
  [`${RBAC_GROUP}/v1/roles`]: { kind: "Role", rules },
  [`${RBAC_GROUP}/v1/clusterroles`]: { kind: "ClusterRole", rules },
  [`${RBAC_GROUP}/v1/rolebindings`]: { kind: "RoleBinding", ...binding },
  [`${RBAC_GROUP}/v1/clusterrolebindings`]: { kind: "ClusterRoleBinding", ...binding },
};

/** Dry runs that create, update and delete a valid object of each kind, as the API server sends them. */
export const sampleRequests: readonly AdmissionRequest[] = Object.entries(objectsByResource).flatMap(
  ([resource, fields]) => {
    const object = completeObject(resource, fields);
    return (["CREATE", "UPDATE", "DELETE"] as const).map((operation) =>
      createRequest({
        operation,
        resource,
        userInfo: { username: USERNAME, groups: ["system:authenticated"] },
        object: operation === "DELETE" ? null : object,
        oldObject: operation === "CREATE" ? null : object,
      }),
    );
  },
);

/** Adds the `apiVersion` and the `metadata` for a resource such as `apps/v1/deployments`. */
function completeObject(resourceKey: string, { kind = "", ...fields }: AdmissionObject): AdmissionObject {
  const { group = "", version = "", resource = "" } = parseResourcePattern(resourceKey) ?? {};
  const isNamespaced = builtinResources.some((builtin) => builtin.resource === resource && builtin.namespaced);
  return {
    apiVersion: group === "" ? version : `${group}/${version}`,
    kind,
    metadata: {
      name: NAME,
      uid: randomUUID(),
      labels,
      creationTimestamp: new Date().toISOString(),
      ...(isNamespaced && { namespace: "default" }),
    },
    ...fields,
  };
}
