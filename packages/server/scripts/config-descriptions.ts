/** The texts that editors show for the keys of a configuration file. A star stands for a list item or a name. */
const descriptions: Readonly<Record<string, string>> = {
  apiVersion: "Version of this file's format. Default: gatewright.dev/v1, also in later versions.",
  kind: "Always Configuration. Default: Configuration.",
  host: "The address to listen on. Default: all addresses.",
  port: "The port to listen on. 0 selects a free port.",
  metrics: "A separate port for GET /metrics, over plain HTTP. Default: none.",
  "metrics.port": "The port to listen on. 0 selects a free port.",
  "metrics.host": "The address to listen on. Default: all addresses.",
  log: "Log level. debug also logs allowed requests; info logs only denials, changes and errors. The log is JSON on standard output; in a terminal, it is text.",
  tls: "The source of the server's certificate: one of files, secret, certManager and development. Paths are relative to this file's folder. Default: with deployment, secret; otherwise a development certificate in .gatewright of the working directory.",
  "tls.files": "PEM files. The server reloads them when they change. Default: none.",
  "tls.files.cert": "The certificate and its issuers, certificate first.",
  "tls.files.key": "The private key, without a passphrase.",
  "tls.files.ca": "The CAs that verify the certificate. registration needs them for caBundle. Default: none.",
  "tls.secret":
    "The server creates a certificate in a Secret and renews it. All replicas use this Secret. The map can be empty. Default: none.",
  "tls.secret.name": "The Secret's name. Default: the deployment's name and -tls.",
  "tls.certManager":
    "The certificate comes from cert-manager, in a Secret that gatewright manifests mounts. Default: none.",
  "tls.certManager.issuerRef": "The issuer, as in a Certificate of cert-manager.",
  "tls.certManager.issuerRef.name": "The issuer's name.",
  "tls.certManager.issuerRef.kind": "Issuer or ClusterIssuer.",
  "tls.certManager.issuerRef.group": "The issuer's API group.",
  "tls.development":
    "A certificate for a server on a developer's machine, which the server creates. Default: see its keys.",
  "tls.development.folder":
    "Folder for the certificate, its CA and the keys. Do not add it to version control. Default: .gatewright of the working directory.",
  "tls.development.hosts": "DNS names and IP addresses of the certificate.",
  clientCertificates:
    "Clients need a certificate to call webhooks, but not for probes and conversions. gatewright certs create-client creates one for kube-apiserver. Default: clients need no certificate.",
  "clientCertificates.ca": "PEM text of the CAs of the client certificates.",
  "clientCertificates.names":
    "A client certificate must have one of these common names or subject alternative names. Default: any certificate of the CAs.",
  cluster:
    "The connection to the cluster, for plugins that read or write it. An empty map uses KUBECONFIG, then the pod's service account, then ~/.kube/config. Default: with deployment and without tls, inCluster; otherwise no connection, and the server does not start if a plugin needs one.",
  "cluster.kubeconfig":
    "Path of a kubeconfig, relative to this file's folder. Default: KUBECONFIG, then the pod's service account, then ~/.kube/config.",
  "cluster.context": "A context of the kubeconfig. Default: the current context.",
  "cluster.inCluster": "Uses only the service account of the server's pod.",
  leaderElection:
    "Leader election for plugins that reconcile. Only the server that holds the Lease gatewright-<plugin> reconciles. Default: see its keys.",
  "leaderElection.namespace":
    "Namespace of the Leases. It must be the same for all replicas. Default: the pod's namespace; outside of a cluster, the namespace of the context.",
  "leaderElection.identity": "Unique name of this server in the Leases. Default: the host's name and a random UUID.",
  events: "Writes a Kubernetes Event about each denied request, on the workload or the namespace. Needs `cluster`.",
  inspector:
    "Records the last reviews in memory, without secrets, for `gatewright inspect`. Needs the package `@gatewright/inspector`, which the image has. Default: off.",
  "inspector.port": "Port on the Pod's loopback address.",
  tracing:
    "Exports a span for each review, as the variables `OTEL_*` say. Needs the package `@gatewright/opentelemetry`, which the image has.",
  reports:
    "The leader reviews existing objects at regular intervals, and writes the problems as reports of OpenReports, or as PolicyReports. Needs `cluster`, and the package `@gatewright/reports`, which the image has. The map can be empty. Default: off.",
  "reports.intervalSeconds": "Pause between two rounds, in seconds.",
  registration:
    "The server creates its webhook configurations when all replicas are ready, reverts changes by others, and deletes them on uninstall. The map can be empty. Default: on with deployment and without tls; otherwise none: use gatewright register.",
  "registration.name":
    "Name of both webhook configurations. The API server calls mutating webhooks in the order of these names. Default: the deployment's name.",
  "registration.service": "The Service that the API server calls. Default: see its keys.",
  "registration.service.name": "The Service's name. Default: the deployment's name.",
  "registration.service.namespace": "The Service's namespace. Default: the deployment's namespace.",
  "registration.service.port": "The Service's port.",
  "registration.settleSeconds":
    "Seconds that all replicas must be ready before the server creates or changes the webhook configurations. kube-proxy needs this time to stop calls to old replicas.",
  "registration.url":
    "A URL that the API server calls instead of a Service: https://host:port, without a path. Default: the Service.",
  deployment:
    "Settings for gatewright manifests. The server uses only name and namespace. Without tls, this key also turns on tls.secret, cluster and registration. Default: see its keys.",
  "deployment.name": "Name of the Deployment, the Service and the other objects.",
  "deployment.namespace":
    "Namespace of the objects. Default: gatewright-system in manifests; the pod's namespace in a server.",
  "deployment.image":
    "The server's image, which contains the plugins. Default: the published image of this version, if one exists and contains all plugins.",
  "deployment.imagePullPolicy": "When the kubelet pulls the image.",
  "deployment.imagePullSecrets": "Names of Secrets for the image registry. Default: none.",
  "deployment.replicas": "Number of servers. With only one, every restart is an outage. Use null with an autoscaler.",
  "deployment.resources":
    "The container's requests and limits, as in a Pod. Default: measured values; see docs/deploying.md in Gatewright's repository.",
  "deployment.priorityClassName": "The PriorityClass of the server's pods. It must exist.",
  "deployment.hostNetwork":
    "Runs the server in the network of its node, for API servers that cannot reach Pods, as in EKS with Calico or Cilium. The ports must be free on the nodes.",
  "deployment.nodeSelector": "Labels of the nodes for the server's pods, as in a Pod. Default: all nodes.",
  "deployment.tolerations": "Tolerations of the server's pods, as in a Pod. Default: none.",
  "deployment.podLabels": "Additional labels of the server's pods. Default: none.",
  "deployment.podAnnotations": "Additional annotations of the server's pods. Default: none.",
  "deployment.env":
    "Additional environment variables of the server, as in a Pod, such as NODE_EXTRA_CA_CERTS, but not NODE_OPTIONS. Default: none.",
  "deployment.volumes":
    "Secrets and ConfigMaps to mount as files, such as a plugin's client certificates. Default: none.",
  "deployment.volumes.*": "Either secret or configMap, and its folder.",
  "deployment.volumes.*.secret": "The name of a Secret. Default: none; set configMap instead.",
  "deployment.volumes.*.configMap": "The name of a ConfigMap. Default: none; set secret instead.",
  "deployment.volumes.*.path": "The folder for the files. Each key of the object becomes a file.",
  "deployment.serviceMonitor":
    "A ServiceMonitor, with which the Prometheus operator finds the metrics. Default: see its keys.",
  "deployment.serviceMonitor.enabled": "Creates a ServiceMonitor. The cluster needs its CRD.",
  "deployment.serviceMonitor.labels": "Labels with which Prometheus selects its ServiceMonitors. Default: none.",
  "deployment.prometheusRule": "Alerts for the Prometheus operator. Default: see its keys.",
  "deployment.prometheusRule.enabled": "Creates a PrometheusRule. The cluster needs its CRD and kube-state-metrics.",
  "deployment.prometheusRule.labels": "Labels with which Prometheus selects its PrometheusRules. Default: none.",
  "deployment.grafanaDashboard": "A dashboard for Grafana. Default: see its keys.",
  "deployment.grafanaDashboard.enabled": "Creates a ConfigMap with the dashboard.",
  "deployment.grafanaDashboard.labels":
    'Labels with which Grafana\'s sidecar selects dashboards. Default: { grafana_dashboard: "1" }.',
  "deployment.networkPolicy": "A NetworkPolicy for connections from and to the server. Default: see its keys.",
  "deployment.networkPolicy.enabled": "Creates a NetworkPolicy.",
  "deployment.networkPolicy.apiServer":
    "CIDRs of the API servers, such as 10.0.0.1/32. Default: any address can call the server, and the server can call ports 443 and 6443 of any address.",
  "deployment.networkPolicy.ingress":
    "Additional ingress rules of the NetworkPolicy. The names of the ports are https and metrics. Default: the namespace monitoring can call the port metrics.",
  "deployment.networkPolicy.egress":
    "Additional egress rules of the NetworkPolicy. Default: only the services that plugins declare in connects.",
  conversions:
    "Files or packages whose default export is the result of defineConversion(), one for each custom resource. Default: none.",
  maxRequestBytes: "Maximum size of a request body. The server refuses larger ones with status 413.",
  watchdog: "Whether the server terminates a handler that blocks the event loop for 2.5 s of CPU time. Default: true.",
  shutdown: "Timeouts of the server's shutdown. Default: see its keys.",
  "shutdown.gracePeriodSeconds":
    "Seconds to continue after the server reports that it is not ready. kube-proxy and kube-apiserver need this time to stop new calls.",
  "shutdown.drainSeconds": "Seconds that running reviews then have to end, before the server closes their connections.",
  webhooks: "The webhooks, by name. A name is a domain name with at least three parts.",
  "webhooks.*": "The plugins of one webhook, and the settings of its registration.",
  "webhooks.*.enforcement": "The enforcement of all plugins that have none of their own: enforce, warn or audit.",
  "webhooks.*.podTemplates":
    "The effect on Deployments, Jobs and other workloads whose Pods a plugin would deny. deny: the workload is denied. warn: it is allowed, and the user gets a warning. off: only the Pods are reviewed.",
  "webhooks.*.exceptions": "Objects for which no plugin of the webhook is enforced until a date. Default: none.",
  "webhooks.*.exceptions.*.namespace": "Name of the namespaces. A * matches any characters.",
  "webhooks.*.exceptions.*.name":
    "Name of the objects, or of the workload that created them. A * matches any characters.",
  "webhooks.*.exceptions.*.reason": "Reason of the exception, for the log.",
  "webhooks.*.exceptions.*.until": "Last day of the exception, in UTC.",
  "webhooks.*.failurePolicy":
    "For the registration: whether kube-apiserver denies (Fail) or allows (Ignore) a request if the webhook does not answer. With Ignore, users can bypass all plugins, because they can make the server too slow. Default: Fail, or Ignore if no plugin is enforced.",
  "webhooks.*.timeoutSeconds": "For the registration: timeout of kube-apiserver, in whole seconds.",
  "webhooks.*.plugins": "The plugins. Mutators run in this order, and a denial lists the plugins in this order.",
  "webhooks.*.plugins.*": "A plugin and its settings.",
  "webhooks.*.plugins.*.plugin":
    'A package ("@gatewright/plugin-run-as-nonroot"), or a file in this file\'s folder ("./no-host-network.js"). Its default export must be the result of definePlugin().',
  "webhooks.*.plugins.*.runs":
    "Where the plugin runs in a cluster. api-server: gatewright manifests writes an admission policy in CEL, which needs no webhook. Most of @gatewright/policies support this.",
  "webhooks.*.plugins.*.enforcement":
    "Effect of the plugin's results. enforce: denials and changes take effect. audit: the request is allowed without changes, and the result is in the audit log. warn: the same, and the user also gets a warning. The writes of a plugin that reconciles are only logged, unless it has alwaysApply. Default: that of the webhook.",
  "webhooks.*.plugins.*.podTemplates":
    "The same as podTemplates of the webhook, for this plugin. Default: that of the webhook.",
  "webhooks.*.plugins.*.timeoutSeconds":
    "Timeout of the plugin for one review, in seconds; it can be a fraction. Default: the timeout of the review.",
  "webhooks.*.plugins.*.exceptions":
    "Further objects for which this plugin is not enforced until a date. Default: none.",
  "webhooks.*.plugins.*.exceptions.*.namespace": "Name of the namespaces. A * matches any characters.",
  "webhooks.*.plugins.*.exceptions.*.name":
    "Name of the objects, or of the workload that created them. A * matches any characters.",
  "webhooks.*.plugins.*.exceptions.*.reason": "Reason of the exception, for the log.",
  "webhooks.*.plugins.*.exceptions.*.until": "Last day of the exception, in UTC.",
  "webhooks.*.plugins.*.config": "The plugin's configuration; see the plugin's README. Default: the plugin's defaults.",
  "webhooks.*.namespaceSelector":
    "For the registration: a selector for namespaces. Users who may change a Namespace can change all labels except kubernetes.io/metadata.name, and bypass the webhook. Default: all namespaces, except those that disableDefaultExclusions lists.",
  "webhooks.*.objectSelector":
    "For the registration: a selector for objects. Users choose the labels of their objects, so they can bypass the webhook. Default: all objects.",
  "webhooks.*.matchPolicy":
    "For the registration: with Equivalent, the API server also converts and sends other versions of a resource.",
  "webhooks.*.matchConditions":
    "For the registration: conditions that the API server checks before it calls the webhook. Default: conditions that exclude nodes, leases and similar resources.",
  "webhooks.*.matchConditions.*": "A CEL expression that must be true for a request.",
  "webhooks.*.matchConditions.*.name": "Unique in its webhook.",
  "webhooks.*.matchConditions.*.expression": "A CEL expression that returns a boolean.",
  "webhooks.*.reinvocationPolicy":
    "For the registration: with IfNeeded, the API server calls the mutators again if a later webhook changed the object.",
  "webhooks.*.disableDefaultExclusions":
    "For the registration: requests that the webhook normally does not receive, so that the cluster can recover while all servers are down. List those that it must receive. Default: none.",
  "webhooks.*.allowExclusions":
    "For the registration: allows selectors and match conditions for a plugin that must receive all requests of its rules. Users can bypass the plugin with the excluded requests.",
};

/** Returns a copy of the configuration file's JSON Schema with a description for each key. */
export function addDescriptions<Schema extends object>(schema: Schema, path = ""): Schema {
  const {
    properties = {},
    items,
    additionalProperties,
  } = schema as {
    properties?: Record<string, object>;
    items?: object;
    additionalProperties?: object | false;
  };
  const described = Object.entries(properties).map(([key, value]) => [
    key,
    addDescriptions(value, path === "" ? key : `${path}.${key}`),
  ]);
  return {
    ...schema,
    ...(path in descriptions && { description: descriptions[path] }),
    ...(described.length > 0 && { properties: Object.fromEntries(described) as object }),
    ...(items !== undefined && { items: addDescriptions(items, `${path}.*`) }),
    ...(typeof additionalProperties === "object" && {
      additionalProperties: addDescriptions(additionalProperties, `${path}.*`),
    }),
  };
}
