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
                    "No replica runs, or the webhooks are not registered as configured. Requests fail or pass without a review.",
                  ),
                  alert(
                    "Unreachable",
                    `${queries.reachable} == 0`,
                    3,
                    "critical",
                    "The API server cannot call the webhooks, although replicas run. Requests fail or pass without a review.",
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
              "Calls of API servers to webhook {{ $labels.name }} fail. failurePolicy decides about these requests.",
            ),
            alert(
              "ReplicasMissing",
              `${queries.replicasAvailable} < ${queries.replicasWanted}`,
              10,
              "warning",
              "Fewer replicas are available than the Deployment asks for.",
            ),
            alert(
              "Errors",
              `${queries.errors} > 0`,
              5,
              "warning",
              "Reviews of webhook {{ $labels.webhook }} end with an error. failurePolicy decides about these requests.",
            ),
            alert(
              "ConversionsFail",
              `${queries.failedConversions} > 0`,
              5,
              "warning",
              "Conversions of {{ $labels.crd }} fail. One such object fails each list that contains it.",
            ),
            alert(
              "Slow",
              `${queries.p99} > 1`,
              10,
              "warning",
              "1 % of the reviews of webhook {{ $labels.webhook }} take longer than 1 s.",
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
              "The exception {{ $labels.exception }} of plugin {{ $labels.plugin }} ends in less than 14 days.",
            ),
            alert(
              "CacheStale",
              `${queries.staleCaches} > 0`,
              5,
              "warning",
              "A replica does not receive changes of {{ $labels.resource }} from the API server.",
            ),
          ],
        },
      ],
    },
  };
}
