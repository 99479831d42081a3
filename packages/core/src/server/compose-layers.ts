/** The layers between a webhook's route and its plugins. `docs/architecture.md` describes the whole request path. */

import type { Logger } from "../diagnostics/logger.ts";
import { recordDenials } from "../features/cluster/denial-events.ts";
import { revertPollutionFirst } from "../features/guards/built-ins.ts";
import { denyReplicaSetLoops } from "../features/guards/replica-set-loops.ts";
import { withWatchdog } from "../features/guards/watch-review.ts";
import { withMetricsAndLog } from "../features/telemetry/metrics-and-log.ts";
import type { Metrics } from "../features/telemetry/server-metrics.ts";
import type { ClusterConnection } from "../plugin/connection.ts";
import type { AroundReview, Reviewer, ReviewHandler } from "../review/reviewer.ts";
import type { WebhookEndpoint } from "../webhook/endpoint.ts";

/** Like a Koa middleware, a layer runs code before and after `next`. */
type Layer = (next: ReviewHandler, endpoint: WebhookEndpoint) => ReviewHandler;

/** What a server adds to its reviews. Offline reviews and the self-test run without these layers. @internal */
export interface ServerLayerOptions {
  readonly metrics: Metrics;
  readonly log: Logger;
  /** Connects to the cluster, if denials are to be recorded as Events. */
  readonly connectForEvents?: (() => Promise<ClusterConnection>) | undefined;
  readonly aroundReview?: AroundReview | undefined;
}

/** Wraps each reviewer in the layers that apply. */
export function composeLayers(
  reviewers: ReadonlyMap<string, Reviewer>,
  { log, isWatched, server }: { log: Logger; isWatched: boolean; server?: ServerLayerOptions },
): Map<string, Reviewer> {
  // A request passes through the layers in this order.
  const layers: Layer[] = [];
  if (server) layers.push((next, endpoint) => withMetricsAndLog(next, endpoint, server.metrics, server.log));
  if (server?.connectForEvents) layers.push(recordDenials(server.connectForEvents, server.log));
  if (server?.aroundReview) layers.push(callAroundReview(server.aroundReview));
  if (server) layers.push(denyReplicaSetLoops);
  layers.push(revertPollutionFirst(log));
  if (isWatched) layers.push(withWatchdog);

  const wrap = (reviewer: Reviewer): Reviewer => ({
    ...reviewer,
    review: layers.reduceRight((next, layer) => layer(next, reviewer.endpoint), reviewer.review),
  });
  return new Map([...reviewers].map(([path, reviewer]) => [path, wrap(reviewer)]));
}

function callAroundReview(aroundReview: AroundReview): Layer {
  return (next, endpoint) => (request, options) => {
    // The user's function can add anything to the request.
    const review = () => next(request, { ...options, isJson: false });
    return aroundReview({ endpoint, request, headers: options?.http?.headers ?? {} }, review);
  };
}
