import type { Logger } from "../../diagnostics/logger.ts";
import { ALLOWED } from "../../review/outcome.ts";
import type { ReviewHandler } from "../../review/reviewer.ts";
import type { Metrics } from "../telemetry/server-metrics.ts";

/**
 * Returns handlers for webhooks that are still registered in the cluster, but no longer in the server's configuration.
 * The handlers allow all requests, because no plugin reviews them.
 */
export function createRemovedWebhookHandlers(metrics: Metrics, log: Logger): (path: string) => ReviewHandler {
  const loggedPaths = new Set<string>();
  return (path) => async () => {
    metrics.removedWebhookReviews.inc({ path });
    if (!loggedPaths.has(path)) {
      loggedPaths.add(path);
      log.warn(
        { path },
        "the API server called a webhook that this server no longer has, so the request was allowed without a review",
      );
    }
    return ALLOWED;
  };
}
