import type { ServerOptions } from "@gatewright/core";
import type { RecordedReview } from "./protocol/recorded-review.ts";
import { recordReviews } from "./recording/record-reviews.ts";
import { toReviewId } from "./recording/to-recorded-review.ts";
import { ReviewStore } from "./server/review-store.ts";
import { DEFAULT_PORT, type Inspector, startInspector } from "./server/start-inspector.ts";

/**
 * Wraps server options so that the server records its reviews and serves them on 127.0.0.1. When the server runs in a
 * Pod, `gatewright inspect` connects to it by port forwarding.
 *
 * @param port - port to listen on (default: 8400). 0 selects a free port, which is logged as `inspectorPort`. If the
 *   port is in use, the server logs an error and runs without the inspector.
 * @example
 * const server = await createServer(withInspector(options));
 */
export function withInspector<Options extends ServerOptions>(options: Options, port = DEFAULT_PORT): Options {
  const store = new ReviewStore();
  const pendingReplays = new Map<string, (review: RecordedReview) => void>();
  const record = (review: RecordedReview): void => {
    // A replay is returned to its caller instead of being stored.
    const onReplayed = pendingReplays.get(review.id);
    if (onReplayed === undefined) store.add(review);
    else onReplayed(review);
  };
  const recordingOptions = recordReviews(options, record, {
    isExempt: (id) => pendingReplays.has(id),
    onSkipped: () => store.countOmitted({ skipped: 1 }),
  });
  const onStart: ServerOptions["onStart"] = async (started) => {
    const { endpoints, log } = started;
    const stopInner = await options.onStart?.(started);
    const plugins = [...new Set(endpoints.flatMap((endpoint) => endpoint.plugins))];
    let inspector: Inspector | undefined;
    try {
      inspector = await startInspector({
        store,
        port,
        getState: () => ({ plugins }),
        async getRegistration() {
          // Most servers never need the code that registers webhooks.
          const { getLocalRegistration } = await import("./server/local-registration.ts");
          return getLocalRegistration(endpoints, options.cluster);
        },
        async replay(path, request) {
          const id = toReviewId(path, request.uid);
          let replayed: RecordedReview | undefined;
          pendingReplays.set(id, (review) => (replayed = review));
          await started.review(path, request).finally(() => pendingReplays.delete(id));
          if (replayed !== undefined) return replayed;
          throw new Error("the server reviewed the request, but failed to record the result");
        },
      });
      log.info({ inspectorPort: inspector.port }, "the inspector is listening on 127.0.0.1");
    } catch (err) {
      log.error({ err, inspectorPort: port }, "failed to start the inspector; continuing without it");
    }
    return async () => {
      await inspector?.close();
      await stopInner?.();
    };
  };
  return { ...recordingOptions, onStart };
}
