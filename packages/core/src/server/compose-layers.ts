/** The layers between a webhook's route and its plugins. `docs/architecture.md` describes the whole request path. */

import type { Logger } from "../diagnostics/logger.ts";
import { recordDenials } from "../features/cluster/denial-events.ts";
import { revertPollutionFirst } from "../features/guards/built-ins.ts";
import { guardAroundReview } from "../features/guards/guard-secrets.ts";
import { denyReplicaSetLoops } from "../features/guards/replica-set-loops.ts";
import { withWatchdog } from "../features/guards/watch-review.ts";
import { withMetricsAndLog } from "../features/telemetry/metrics-and-log.ts";
import type { Metrics } from "../features/telemetry/server-metrics.ts";
import type { ClusterConnection } from "../plugin/connection.ts";
import type { AroundReview, Reviewer, ReviewHandler } from "../review/reviewer.ts";
import type { WebhookEndpoint } from "../webhook/endpoint.ts";

/** Like a Koa middleware, a layer runs code before and after `next`. */
type Layer = (next: ReviewHandler, endpoint: WebhookEndpoint) => ReviewHandler;

type Reviewers = ReadonlyMap<string, Reviewer>;

interface ServerLayerOptions {
  readonly metrics: Metrics;
  readonly log: Logger;
  /** Connects to the cluster, if denials are to be recorded as Events. */
  readonly connectForEvents?: (() => Promise<ClusterConnection>) | undefined;
  readonly aroundReview?: AroundReview | undefined;
}

/** Adds the outer layers, which only a server has. Offline reviews and the self-test run without them. */
export function addServerLayers(
  reviewers: Reviewers,
  { metrics, log, connectForEvents, aroundReview }: ServerLayerOptions,
): Reviewers {
  return compose(reviewers, [
    (next, endpoint) => withMetricsAndLog(next, endpoint, metrics, log),
    connectForEvents && recordDenials(connectForEvents, log),
    aroundReview && callAroundReview(guardAroundReview(aroundReview)),
    denyReplicaSetLoops,
  ]);
}

/** Adds the inner layers, which every pipeline has. */
export function addPipelineLayers(reviewers: Reviewers, log: Logger, isWatched: boolean): Reviewers {
  return compose(reviewers, [revertPollutionFirst(log), isWatched ? withWatchdog : undefined]);
}

/** A request passes through the layers in their order. */
function compose(reviewers: Reviewers, layers: readonly (Layer | undefined)[]): Reviewers {
  const wrap = (reviewer: Reviewer): Reviewer => ({
    ...reviewer,
    review: layers.reduceRight<ReviewHandler>(
      (next, layer) => layer?.(next, reviewer.endpoint) ?? next,
      reviewer.review,
    ),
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
