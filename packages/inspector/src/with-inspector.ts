import type { ServerOptions } from "@gatewright/core";
import type { RecordedReview } from "./recorded-review.ts";
import { recordReviews } from "./record-reviews.ts";
import { ReviewStore } from "./review-store.ts";
import { type Inspector, startInspector } from "./start-inspector.ts";

/**
 * Returns the options of a server that records its reviews, and serves them on 127.0.0.1. In a Pod, `gatewright inspect`
 * reaches them through the Kubernetes API.
 *
 * @param port - port on 127.0.0.1. If it is in use, the server runs without the inspector.
 * @example
 * const server = await createServer(withInspector(options));
 */
export function withInspector<Options extends ServerOptions>(options: Options, port = 8400): Options {
  const store = new ReviewStore();
  const replays = new Map<string, (review: RecordedReview) => void>();
  const recorded = recordReviews(options, (review) => {
    const end = replays.get(review.id) ?? ((replayed) => store.add(replayed));
    end(review);
  });
  const onStart: ServerOptions["onStart"] = async (started) => {
    const { endpoints, log } = started;
    const stop = await options.onStart?.(started);
    const plugins = [...new Set(endpoints.flatMap((endpoint) => endpoint.plugins))];
    let inspector: Inspector | undefined;
    try {
      inspector = await startInspector({
        store,
        port,
        getState: () => ({ plugins }),
        async replay(path, request) {
          const id = `${path}/${request.uid}`;
          let replayed: RecordedReview | undefined;
          replays.set(id, (review) => (replayed = review));
          await started.review(path, request).finally(() => replays.delete(id));
          if (replayed !== undefined) return replayed;
          throw new Error("the server is too busy to record reviews: try again in some seconds");
        },
      });
      log.info({ port: inspector.port }, "the inspector listens on 127.0.0.1");
    } catch (err) {
      log.error({ err, port }, "cannot start the inspector; the server runs without it");
    }
    return async () => {
      await inspector?.close();
      await stop?.();
    };
  };
  return { ...recorded, onStart };
}
