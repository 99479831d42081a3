import { namespaced } from "./metadata.ts";
import type { Installation } from "../installation.ts";
import { monitoringQueries } from "./monitoring-queries.ts";

/** Returns the server's alerts as a PrometheusRule. docs/operations.md says what to do for each alert. */
export function prometheusRuleObject(
  installation: Installation,
  { labels }: NonNullable<Installation["prometheusRule"]>,
) {
  const metadata = namespaced(installation);
  const queries = monitoringQueries(installation);
  const alert = (name: string, expr: string, minutes: number, severity: "critical" | "warning", summary: string) => ({
    alert: `Gatewright${name}`,
    expr,
    for: `${minutes}m`,
    labels: { severity },
    annotations: { summary },
  });
  return {
    apiVersion: "monitoring.coreos.com/v1",
    kind: "PrometheusRule",
    metadata: { ...metadata, labels: { ...metadata.labels, ...labels } },
    spec: {
      groups: [
        {
          name: `gatewright-${installation.name}`,
          rules: [
            ...(installation.registers
              ? [
                  alert(
                    "NotRegistered",
                    // Without a replica there is no sample.
                    `(${queries.registered} or vector(0)) == 0`,
                    5,
                    "critical",
                    "No replicas are running, or the webhooks are not registered as configured. Requests either fail or are " +
                      "admitted without review.",
                  ),
                  alert(
                    "Unreachable",
                    `${queries.reachable} == 0`,
                    3,
                    "critical",
                    "The API server cannot call the webhooks, although replicas are running. Requests either fail or are " +
                      "admitted without review.",
                  ),
                  alert(
                    "ConversionNotRegistered",
                    `${queries.conversionsRegistered} == 0`,
                    10,
                    "critical",
                    "The conversion of {{ $labels.crd }} is not registered as configured. Requests fail, or objects lose fields.",
                  ),
                ]
              : []),
            alert(
              "CallsFail",
              `${queries.failedCalls} > 0`,
              5,
              "critical",
              "API server calls to webhook {{ $labels.name }} are failing. Its failurePolicy applies to these requests.",
            ),
            alert(
              "ReplicasMissing",
              `${queries.replicasAvailable} < ${queries.replicasWanted}`,
              10,
              "warning",
              "The Deployment has fewer available replicas than desired.",
            ),
            alert(
              "Errors",
              `${queries.errors} > 0`,
              5,
              "warning",
              "Webhook {{ $labels.webhook }} is returning errors. Its failurePolicy applies to these requests.",
            ),
            alert(
              "ConversionsFail",
              `${queries.failedConversions} > 0`,
              5,
              "warning",
              "Conversions of {{ $labels.crd }} are failing. List requests that include an affected object also fail.",
            ),
            alert(
              "Slow",
              `${queries.p99} > 1`,
              10,
              "warning",
              "The p99 latency of webhook {{ $labels.webhook }} is above 1 second.",
            ),
            alert(
              "CertificateExpires",
              `${queries.certificateDays} < 7`,
              60,
              "critical",
              "A certificate ({{ $labels.certificate }}) expires in less than 7 days and was not renewed.",
            ),
            alert(
              "ExceptionEnds",
              `${queries.exceptionDays} < 14`,
              60,
              "warning",
              "The exception {{ $labels.exception }} of plugin {{ $labels.plugin }} expires in less than 14 days.",
            ),
            alert(
              "CacheStale",
              `${queries.staleCaches} > 0`,
              5,
              "warning",
              "A replica is not receiving watch events for {{ $labels.resource }}, so its cache may be stale.",
            ),
          ],
        },
      ],
    },
  };
}
