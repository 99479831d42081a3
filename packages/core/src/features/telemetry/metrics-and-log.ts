import type { Logger } from "../../diagnostics/logger.ts";
import type { AdmissionRequest } from "../../k8s/admission-review.ts";
import type { Outcome } from "../../review/outcome.ts";
import type { ReviewHandler } from "../../review/reviewer.ts";
import type { WebhookEndpoint } from "../../webhook/endpoint.ts";
import { logOutcome } from "./log-outcome.ts";
import type { Metrics } from "./server-metrics.ts";

/** Wraps a review, to record its duration and result in the metrics and the log. */
export function withMetricsAndLog(
  next: ReviewHandler,
  endpoint: WebhookEndpoint,
  metrics: Metrics,
  log: Logger,
): ReviewHandler {
  const { name: webhook, phase } = endpoint;
  const observeDuration = (result: Outcome["kind"] | "change", milliseconds: number): void => {
    metrics.reviewDuration.observe({ webhook, phase, result }, milliseconds / 1_000);
  };
  // Start at 0, so that Prometheus sees each series before the first review.
  for (const result of ["allow", "change", "deny", "error"]) {
    metrics.reviewDuration.zero({ webhook, phase, result });
  }
  for (const plugin of endpoint.plugins) {
    metrics.handlerDuration.zero({ webhook, plugin });
    metrics.enforced.inc({ webhook, plugin, kind: "denial" }, 0);
    if (phase === "mutate") metrics.enforced.inc({ webhook, plugin, kind: "change" }, 0);
  }
  const reviewLog = log.child({ webhook, phase });
  return async (request, options) => {
    const startedAt = performance.now();
    let outcome: Outcome;
    try {
      outcome = await next(request, options);
    } catch (error) {
      // The error comes from `aroundReview`, because a reviewer never rejects.
      observeDuration("error", performance.now() - startedAt);
      throw error;
    }
    const milliseconds = performance.now() - startedAt;
    observeDuration(outcome.patch.length > 0 ? "change" : outcome.kind, milliseconds);
    countEnforced(metrics, webhook, request, outcome);
    countUnenforcedAndErrors(metrics, webhook, outcome);
    logOutcome(reviewLog, request, outcome, milliseconds);
    return outcome;
  };
}

/** Counts each plugin once for a review. A denied dry run counts, because Flux then never sends the real request. */
function countEnforced(metrics: Metrics, webhook: string, { dryRun }: AdmissionRequest, outcome: Outcome): void {
  if (outcome.kind === "deny") {
    for (const plugin of new Set(outcome.denials.map((denial) => denial.plugin))) {
      metrics.enforced.inc({ webhook, plugin, kind: "denial" });
    }
  } else if (outcome.patch.length > 0 && dryRun !== true) {
    for (const plugin of new Set(outcome.changedBy)) metrics.enforced.inc({ webhook, plugin, kind: "change" });
  }
}

function countUnenforcedAndErrors(metrics: Metrics, webhook: string, outcome: Outcome): void {
  const errors = [...outcome.errors];
  for (const { plugin, kind, enforcement, error, exception } of outcome.unenforced) {
    metrics.unenforced.inc({ webhook, plugin, kind, enforcement: exception === undefined ? enforcement : "exception" });
    if (error !== undefined) errors.push(error);
  }
  for (const { plugin, code } of errors) metrics.handlerErrors.inc({ webhook, plugin, code });
}
