import { nameSchema as name } from "@gatewright/core/config";
import { closed, optional, text } from "./schema-parts.ts";

const labels = { type: "object", additionalProperties: { type: "string" } } as const;
const texts = { type: "array", items: text } as const;
/** A list of Kubernetes structures, such as tolerations, whose fields aren't validated here. */
const objects = { type: "array", items: { type: "object" } } as const;

/** The JSON Schema of a configuration file's `deployment` key. */
export const deploymentSchema = {
  ...optional,
  description:
    "Settings for gatewright manifests. The server uses only name and namespace. " +
    "This key also changes the defaults of tls, cluster and registration. Default: see the nested keys.",
  properties: {
    name: {
      ...name,
      default: "gatewright",
      description: "Name of the Deployment, the Service and the other objects. Must be unique in the cluster.",
    },
    namespace: {
      ...name,
      description:
        "Namespace of the objects, which the webhooks don't review. Plain manifests include the Namespace only if it " +
        "has the default name, so create any other one yourself. " +
        "Default: the name followed by -system in manifests; the pod's namespace in a server.",
    },
    image: {
      ...text,
      description:
        "The server's image, which contains the plugins. Default: the published image of this version, if one exists and " +
        "contains all plugins.",
    },
    imagePullPolicy: {
      enum: ["Always", "IfNotPresent", "Never"],
      default: "IfNotPresent",
      description: "The container's image pull policy.",
    },
    imagePullSecrets: { ...texts, description: "Names of image pull Secrets. Default: none." },
    replicas: {
      type: ["integer", "null"],
      minimum: 1,
      default: 2,
      errorMessage: "must be a positive integer, or null if you use an autoscaler",
      description:
        "Number of replicas. With a single replica, every restart causes an outage. Set it to null if you use an " +
        "autoscaler.",
    },
    resources: {
      type: "object",
      description:
        "The container's requests and limits, as in a Pod. Your map replaces the whole default, including its memory " +
        "limit. Default: measured values; see docs/deploying.md in Gatewright's repository.",
    },
    priorityClassName: {
      ...text,
      default: "system-cluster-critical",
      description: "The PriorityClass of the server's pods. It must exist.",
    },
    hostNetwork: {
      type: "boolean",
      default: false,
      description:
        "Runs the server on the host network. Use it if the API server cannot reach Pod IPs, as on EKS with Calico or " +
        "Cilium. The ports must be free on the nodes.",
    },
    nodeSelector: { ...labels, description: "Node selector for the server's Pods. Default: all Linux nodes." },
    tolerations: { ...objects, description: "Tolerations for the server's Pods. Default: none." },
    podLabels: {
      ...labels,
      description: "Additional labels for the server's Pods and their Deployment. Default: none.",
    },
    podAnnotations: {
      ...labels,
      description:
        "Additional annotations for the server's Pods. They can override the two that exclude the webhook port from " +
        "Istio's and Linkerd's proxies. Default: none.",
    },
    env: {
      ...objects,
      description:
        "Additional environment variables, as in a Pod spec, such as NODE_EXTRA_CA_CERTS. NODE_OPTIONS is not supported. " +
        "Default: none.",
    },
    volumes: {
      type: "array",
      description: "Secrets and ConfigMaps to mount as files, such as a plugin's client certificates. Default: none.",
      items: {
        ...closed,
        required: ["path"],
        description: "A secret or a configMap, and its mount path.",
        properties: {
          secret: { ...text, description: "The name of a Secret. Default: none; set configMap instead." },
          configMap: { ...text, description: "The name of a ConfigMap. Default: none; set secret instead." },
          path: {
            type: "string",
            pattern: "^/",
            errorMessage: "must be an absolute path: /etc/gatewright/files",
            description: "The directory to mount it in. Each key becomes a file.",
          },
        },
      },
    },
    serviceMonitor: {
      ...optional,
      description:
        "A ServiceMonitor that lets the Prometheus Operator discover the metrics. Default: see the nested keys.",
      properties: {
        enabled: {
          type: "boolean",
          default: false,
          description: "Creates a ServiceMonitor. Its CRD must be installed.",
        },
        labels: { ...labels, description: "Labels that Prometheus uses to select ServiceMonitors. Default: none." },
      },
    },
    prometheusRule: {
      ...optional,
      description: "Alerts for the Prometheus operator. Default: see the nested keys.",
      properties: {
        enabled: {
          type: "boolean",
          default: false,
          description: "Creates a PrometheusRule. Its CRD and kube-state-metrics must be installed.",
        },
        labels: { ...labels, description: "Labels that Prometheus uses to select PrometheusRules. Default: none." },
      },
    },
    grafanaDashboard: {
      ...optional,
      description: "A Grafana dashboard. Default: see the nested keys.",
      properties: {
        enabled: { type: "boolean", default: false, description: "Creates a ConfigMap with the dashboard." },
        labels: {
          ...labels,
          description:
            "Labels that the Grafana sidecar uses to select dashboards. Your map replaces the default. " +
            'Default: { grafana_dashboard: "1" }.',
        },
      },
    },
    networkPolicy: {
      ...optional,
      description: "A NetworkPolicy for the server's ingress and egress traffic. Default: see the nested keys.",
      properties: {
        enabled: { type: "boolean", default: true, description: "Creates a NetworkPolicy." },
        apiServer: {
          ...texts,
          // In a NetworkPolicy, an empty list of peers would allow every address.
          minItems: 1,
          description:
            "CIDRs of the API servers, such as 10.0.0.1/32. Anything in these CIDRs can call the webhooks, including Pods. " +
            "Has no effect unless the network plugin enforces NetworkPolicies. Default: any address.",
        },
        ingress: {
          ...objects,
          description:
            "Additional ingress rules. The ports are named https and metrics. " +
            "Default: the monitoring namespace can reach the metrics port.",
        },
        egress: {
          ...objects,
          description:
            "If set, even to [], limits egress to these rules, DNS and the API server: the addresses in apiServer, or else " +
            "ports 443 and 6443 of any address. Default: the NetworkPolicy doesn't affect egress.",
        },
      },
    },
  },
} as const;
