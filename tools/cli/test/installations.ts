import type { Installation } from "../src/manifests/installation.ts";
import { getConfigMapName } from "../src/manifests/objects/config-map.ts";

/** Returns an installation with another configuration text, and with the ConfigMap name that belongs to it. */
export function withConfiguration(
  installation: Installation,
  configText: string,
  name = installation.name,
): Installation {
  return { ...installation, name, configText, configMapName: getConfigMapName(name, configText) };
}

const CONFIGURATION = `metrics: { port: 9090 }
cluster: {}
tls: { secret: {} }
registration: {}
webhooks:
  pods.example.com:
    plugins:
      - plugin: "@gatewright/plugin-run-as-nonroot"
`;

/** An installation with defaults: the server manages its certificate and its registration. */
export const plainInstallation: Installation = {
  name: "gatewright",
  namespace: "gatewright-system",
  image: "registry.example.com/gatewright:1.2.3",
  imagePullPolicy: "IfNotPresent",
  imagePullSecrets: [],
  replicas: 2,
  resources: { requests: { cpu: "100m", memory: "256Mi" }, limits: { memory: "2Gi" } },
  priorityClassName: "system-cluster-critical",
  hostNetwork: false,
  nodeSelector: {},
  tolerations: [],
  podLabels: {},
  podAnnotations: {},
  env: [],
  volumes: [],
  serviceMonitor: undefined,
  prometheusRule: undefined,
  grafanaDashboard: undefined,
  networkPolicy: { apiServer: undefined, ingress: [], egress: undefined },
  configText: CONFIGURATION,
  configMapName: getConfigMapName("gatewright", CONFIGURATION),
  port: 8443,
  metricsPort: 9090,
  servicePort: 443,
  shutdownSeconds: 40,
  issuerRef: undefined,
  webhookNames: "pods.example.com",
  pluginNames: "run-as-nonroot",
  skipsOwnNamespace: true,
  isSelfRegistering: true,
  usesCluster: true,
  permissions: [],
  clusterRules: [
    { apiGroups: [""], resources: ["namespaces"], verbs: ["get", "list", "watch"] },
    {
      apiGroups: ["admissionregistration.k8s.io"],
      resources: ["validatingwebhookconfigurations"],
      verbs: ["get", "patch"],
      resourceNames: ["gatewright"],
    },
  ],
  namespacedRules: [
    {
      namespace: "gatewright-system",
      rules: [{ apiGroups: [""], resources: ["secrets"], verbs: ["get"] }],
    },
  ],
};

/** An installation that uses all settings. */
export const fullInstallation: Installation = {
  ...withConfiguration(plainInstallation, CONFIGURATION, "web-hooks"),
  namespace: "hooks",
  imagePullPolicy: "Always",
  imagePullSecrets: ["one", "two"],
  replicas: 3,
  resources: { requests: { cpu: 1, memory: "1Gi" }, limits: { memory: "1536M", cpu: "1500m" } },
  priorityClassName: "high",
  nodeSelector: { "kubernetes.io/arch": "arm64", "example.com/{{x}}": "no" },
  tolerations: [{ key: "dedicated", operator: "Equal", value: "1", effect: "NoSchedule" }],
  podLabels: { team: "platform" },
  podAnnotations: { "example.com/note": "1e3: {{ not a template }}" },
  env: [{ name: "NODE_EXTRA_CA_CERTS", value: "/etc/x/ca.crt" }],
  volumes: [
    { secret: "etcd-client", path: "/etc/gatewright/etcd" },
    { configMap: "{{braces}}", path: "/etc/x" },
  ],
  serviceMonitor: { labels: { prometheus: "main" } },
  prometheusRule: { labels: { prometheus: "main" } },
  grafanaDashboard: { labels: { grafana_dashboard: "1" } },
  networkPolicy: {
    apiServer: ["10.0.0.1/32", "10.0.0.2/32"],
    ingress: [{ from: [{ podSelector: {} }], ports: [{ port: "metrics" }] }],
    egress: [{ to: [{ ipBlock: { cidr: "10.2.0.0/16" } }] }],
  },
  port: 9443,
  metricsPort: 9100,
  servicePort: 8443,
  issuerRef: { name: "ca", kind: "ClusterIssuer", group: "cert-manager.io" },
  namespacedRules: [
    {
      namespace: "hooks",
      rules: [{ apiGroups: [""], resources: ["secrets"], verbs: ["get"] }],
    },
    {
      namespace: "shared",
      rules: [{ apiGroups: ["coordination.k8s.io"], resources: ["leases"], verbs: ["create"] }],
    },
  ],
};

/** An installation without optional parts. Its plugins need no cluster, and its certificate comes from files. */
export const bareInstallation: Installation = {
  ...plainInstallation,
  resources: {},
  networkPolicy: undefined,
  metricsPort: undefined,
  isSelfRegistering: false,
  usesCluster: false,
  clusterRules: [],
  namespacedRules: [],
};
