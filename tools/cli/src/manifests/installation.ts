import type { PolicyRule } from "@gatewright/core";
import type { ConfigFile } from "@gatewright/server";

export interface Resources {
  readonly requests?: Readonly<Record<string, string | number>>;
  readonly limits?: Readonly<Record<string, string | number>>;
  readonly [key: string]: unknown;
}

/** RBAC rules, with the plugin or the feature for which the server needs them. */
export interface Permission {
  readonly reason: string;
  /** Undefined for the rules of a ClusterRole. */
  readonly namespace: string | undefined;
  readonly rules: readonly PolicyRule[];
  /** Where the rules are wider than the plugin's declaration, because RBAC can't express a limit. */
  readonly notes?: readonly string[];
}

/** Adds a problem with the field at a JSON pointer. The message says what to write in the file instead. */
export type ReportIssue = (pointer: string, message: string) => void;

/** Labels by which Prometheus or Grafana finds an object. */
export interface Labelled {
  readonly labels: Readonly<Record<string, string>>;
}

/** Fields of `deployment` in the configuration file. Each of these fields adds an object for Prometheus or Grafana. */
export const monitoringKeys = ["serviceMonitor", "prometheusRule", "grafanaDashboard"] as const;

/** The Service's port for the webhooks, unless `registration.service.port` sets another one. */
export const DEFAULT_SERVICE_PORT = 443;

/** Default label by which Grafana's sidecar finds dashboards. */
export const DASHBOARD_LABELS = { grafana_dashboard: "1" };

type DeploymentSettings = Required<NonNullable<ConfigFile["deployment"]>>;

/**
 * All settings for the installation of a server in a cluster, from the configuration file and from defaults. The fields
 * of `deployment` in the file have the same names here.
 */
export interface Installation
  extends Omit<DeploymentSettings, "resources" | "networkPolicy" | (typeof monitoringKeys)[number]> {
  readonly resources: Resources;
  /** Undefined if disabled. */
  readonly serviceMonitor: Labelled | undefined;
  /** Undefined if disabled. */
  readonly prometheusRule: Labelled | undefined;
  /** Undefined if disabled. */
  readonly grafanaDashboard: Labelled | undefined;
  /** Undefined if disabled. */
  readonly networkPolicy:
    | {
        /** CIDRs. Undefined if they are not known. */
        readonly apiServer: readonly string[] | undefined;
        readonly ingress: readonly object[];
        /** Undefined if egress isn't restricted. */
        readonly egress: readonly object[] | undefined;
      }
    | undefined;
  /** The unchanged text of a YAML file. Undefined for a module: the image contains it, and there is no ConfigMap. */
  readonly configText: string | undefined;
  /** The namespace that the configuration names. Undefined if the server can run in any namespace. */
  readonly fixedNamespace?: string | undefined;
  /** Texts of the plugin files in the configuration file's folder, by file name. */
  readonly pluginFiles?: Readonly<Record<string, string>>;
  /**
   * Name of the ConfigMap with the configuration file and the plugin files. The name contains a hash of their texts.
   */
  readonly configMapName: string;
  /** Port of the server, for admission reviews and probes. */
  readonly port: number;
  readonly metricsPort: number | undefined;
  readonly servicePort: number;
  /** Longest time from SIGTERM until all requests have completed, in seconds. */
  readonly shutdownSeconds: number;
  /** cert-manager's issuer of the server's certificate. Undefined for certificates without cert-manager. */
  readonly issuerRef: Readonly<Record<string, string>> | undefined;
  /** The keys of `webhooks`, separated by `|` for use in a PromQL regular expression. */
  readonly webhookNames: string;
  /** Names of the plugins that review requests, in the same format. */
  readonly pluginNames: string;
  /** Whether any webhook skips the requests in the server's namespace. */
  readonly skipsOwnNamespace: boolean;
  /** Whether the server registers its webhooks itself. */
  readonly isSelfRegistering: boolean;
  /** Whether the server calls the API server. */
  readonly usesCluster: boolean;
  /** The rules of `clusterRules` and `namespacedRules`, grouped by the reason for them. */
  readonly permissions: readonly Permission[];
  /** Permissions in all namespaces, and for cluster-scoped objects. */
  readonly clusterRules: readonly PolicyRule[];
  /** Permissions in single namespaces. */
  readonly namespacedRules: readonly {
    readonly namespace: string;
    readonly rules: readonly PolicyRule[];
  }[];
}

/** Paths of the configuration and the certificate in the server's container. */
export const paths = {
  config: "/etc/gatewright/config",
  /** Name of the file in the folder `config`, and its key in the ConfigMap. */
  configFile: "gatewright.yaml",
  /** Folder in which `@gatewright/core` looks for cert-manager's certificate. */
  certificate: "/etc/gatewright/tls",
} as const;
