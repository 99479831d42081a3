import type { Installation } from "../installation.ts";

const toDaysLeft = (timestampQuery: string) => `(${timestampQuery} - time()) / 86400`;

/** Returns the PromQL queries for the Prometheus alerts and the Grafana dashboard. */
export function createMonitoringQueries({
  name,
  namespace,
  webhookNames,
  pluginNames,
}: Pick<Installation, "name" | "namespace" | "webhookNames" | "pluginNames">) {
  // The Prometheus operator sets `job` to the name of the Service, which is only unique in its namespace.
  const job = `namespace="${namespace}",job="${name}"`;
  // Metrics of kube-state-metrics.
  const deployment = `namespace="${namespace}",deployment="${name}"`;
  // A webhook that is split off is named like `rules.a.example.com` or `rules-2.a.example.com`, and can be split again.
  // Match all such names, because a chart can't tell how its `config` value will be split.
  const webhooks = `((${pluginNames})(-[0-9]+)?[.])*(${webhookNames})`;
  // The API server's metrics for failed calls, with either failurePolicy. Excludes denials (error type `no_error`) and
  // plugin errors (code 500).
  const callFailures = `__name__=~"apiserver_admission_webhook_(rejection|fail_open)_count",name=~"${webhooks}",error_type!="no_error",rejection_code!="500"`;
  const serviceCalls = (labels: string, filter = "") =>
    `sum by (${labels}) (rate(gatewright_service_call_duration_seconds_count{${job}${filter}}[5m]))`;
  return {
    registered: `sum(gatewright_registration_current{${job}})`,
    reachable: `min(gatewright_registration_reachable{${job}})`,
    conversionsRegistered: `min by (crd) (gatewright_registration_conversion_current{${job}})`,
    failedConversions: `sum by (crd) (rate(gatewright_conversion_duration_seconds_count{${job},result="failure"}[5m]))`,
    failedCalls: `sum by (name) (rate({${callFailures}}[5m]))`,
    replicasAvailable: `kube_deployment_status_replicas_available{${deployment}}`,
    replicasUnavailable: `kube_deployment_status_replicas_unavailable{${deployment}}`,
    replicasUpdated: `kube_deployment_status_replicas_updated{${deployment}}`,
    replicasWanted: `kube_deployment_spec_replicas{${deployment}}`,
    reviews: `sum by (result) (rate(gatewright_review_duration_seconds_count{${job}}[5m]))`,
    enforced: `sum by (plugin, kind) (rate(gatewright_enforced_total{${job}}[5m]))`,
    errors: `sum by (webhook) (rate(gatewright_review_duration_seconds_count{${job},result="error"}[5m]))`,
    p99: `histogram_quantile(0.99, sum by (webhook, le) (rate(gatewright_review_duration_seconds_bucket{${job}}[5m])))`,
    serviceCalls: serviceCalls("plugin, service, result"),
    // Leave out cache hits, which would hide an outage.
    failedServiceCallRatio:
      `${serviceCalls("plugin, service, result", ',result=~"outage|error"')} / ignoring (result) group_left ` +
      serviceCalls("plugin, service", ',result!="cached"'),
    certificateDays: toDaysLeft(`min by (certificate) (gatewright_certificate_expiry_timestamp_seconds{${job}})`),
    exceptionDays: toDaysLeft(`min by (plugin, exception) (gatewright_exception_expiry_timestamp_seconds{${job}})`),
    staleCaches: `sum by (resource) (gatewright_cluster_cache_stale{${job}})`,
  } as const;
}
