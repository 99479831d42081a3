import type { Installation } from "../installation.ts";
import { namespacedMetadata } from "./metadata.ts";
import { createMonitoringQueries } from "./monitoring-queries.ts";

type Queries = ReturnType<typeof createMonitoringQueries>;

interface Alert {
  readonly alert: string;
  readonly expr: string;
  readonly for: string;
  readonly severity: "critical" | "warning";
  readonly summary: string;
}

/** Returns the server's alerts as a PrometheusRule. docs/operations.md says what to do for each alert. */
export function createPrometheusRule(
  installation: Installation,
  { labels }: NonNullable<Installation["prometheusRule"]>,
) {
  const metadata = namespacedMetadata(installation);
  const queries = createMonitoringQueries(installation);
  const alerts = [
    ...(installation.isSelfRegistering ? createRegistrationAlerts(queries) : []),
    ...createServerAlerts(queries),
  ];
  const rules = alerts.map(({ severity, summary, ...rule }) => ({
    ...rule,
    // Set these here, because some queries have no such labels, or those of the API server or kube-state-metrics.
    labels: { severity, namespace: installation.namespace, job: installation.name },
    annotations: { summary },
  }));
  return {
    apiVersion: "monitoring.coreos.com/v1",
    kind: "PrometheusRule",
    metadata: { ...metadata, labels: { ...metadata.labels, ...labels } },
    spec: { groups: [{ name: `gatewright-${installation.name}`, rules }] },
  };
}

function createRegistrationAlerts(queries: Queries): Alert[] {
  return [
    {
      alert: "GatewrightNotRegistered",
      // Fall back to 0, because there is no sample if no replica is running.
      expr: `(${queries.registered} or vector(0)) == 0`,
      for: "5m",
      severity: "critical",
      summary:
        "No replicas are running, or the webhooks are not registered as configured. Requests either fail or are " +
        "admitted without review.",
    },
    {
      alert: "GatewrightNotEnforcedYet",
      expr: `${queries.reachable} == 0 and ${queries.registered} == 0`,
      for: "3m",
      severity: "critical",
      summary:
        "Nothing is enforced yet, because the API server cannot call the new installation. A firewall, a " +
        "NetworkPolicy or a service mesh may be blocking its port.",
    },
    {
      alert: "GatewrightUnreachable",
      expr: `${queries.reachable} == 0 unless ${queries.registered} == 0`,
      for: "3m",
      severity: "critical",
      summary:
        "The API server cannot call the webhooks, although replicas are running. Requests either fail or are " +
        "admitted without review.",
    },
    {
      alert: "GatewrightConversionNotRegistered",
      expr: `${queries.conversionsRegistered} == 0`,
      for: "10m",
      severity: "critical",
      summary:
        "The conversion of {{ $labels.crd }} is not registered as configured. Requests fail, or objects lose fields.",
    },
  ];
}

function createServerAlerts(queries: Queries): Alert[] {
  return [
    {
      alert: "GatewrightCallsFail",
      expr: `${queries.failedCalls} > 0`,
      for: "5m",
      severity: "critical",
      summary:
        "API server calls to webhook {{ $labels.name }} are failing. Its failurePolicy applies to these requests.",
    },
    {
      alert: "GatewrightReplicasMissing",
      // In a stalled rollout, the old replicas are available. The new one is unavailable, or was never created.
      expr: [
        `${queries.replicasAvailable} < ${queries.replicasWanted}`,
        `${queries.replicasUnavailable} > 0`,
        `${queries.replicasUpdated} < ${queries.replicasWanted}`,
      ].join(" or "),
      for: "10m",
      severity: "warning",
      summary: "The Deployment has fewer available replicas than desired, or its rollout is stalled.",
    },
    {
      alert: "GatewrightErrors",
      expr: `${queries.errors} > 0`,
      for: "5m",
      severity: "warning",
      summary: "Webhook {{ $labels.webhook }} is returning errors. Its failurePolicy applies to these requests.",
    },
    {
      alert: "GatewrightServiceFails",
      expr: `${queries.failedServiceCallRatio} > 0.05`,
      // Twice the query's range, so that neither one failure nor two can fire it.
      for: "10m",
      severity: "warning",
      summary:
        "{{ $value | humanizePercentage }} of the calls from plugin {{ $labels.plugin }} to service " +
        "{{ $labels.service }} end in an {{ $labels.result }}.",
    },
    {
      alert: "GatewrightConversionsFail",
      expr: `${queries.failedConversions} > 0`,
      for: "5m",
      severity: "warning",
      summary: "Conversions of {{ $labels.crd }} are failing. List requests that include an affected object also fail.",
    },
    {
      alert: "GatewrightSlow",
      expr: `${queries.p99} > 1`,
      for: "10m",
      severity: "warning",
      summary: "The p99 latency of webhook {{ $labels.webhook }} is above 1 second.",
    },
    {
      alert: "GatewrightCertificateExpires",
      expr: `${queries.certificateDays} < 7`,
      for: "60m",
      severity: "critical",
      summary: "A certificate ({{ $labels.certificate }}) expires in less than 7 days and was not renewed.",
    },
    {
      alert: "GatewrightExceptionEnds",
      expr: `${queries.exceptionDays} < 14`,
      for: "60m",
      severity: "warning",
      summary: "The exception {{ $labels.exception }} of plugin {{ $labels.plugin }} expires in less than 14 days.",
    },
    {
      alert: "GatewrightCacheStale",
      expr: `${queries.staleCaches} > 0`,
      for: "5m",
      severity: "warning",
      summary: "A replica is not receiving watch events for {{ $labels.resource }}, so its cache may be stale.",
    },
  ];
}
