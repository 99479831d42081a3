import type { InspectorEvent, InspectorState } from "../../src/protocol/api.ts";
import { listChangingPlugins } from "../../src/protocol/changing-plugins.ts";
import type { RecordedReview } from "../../src/protocol/recorded-review.ts";

/** An event of the server, or `connected`, which comes before the events of each new connection. */
export type ConnectionEvent = InspectorEvent | { readonly type: "connected" };

export interface Count {
  readonly reviews: number;
  readonly denials: number;
}

/** The reviews that the page shows. */
export interface Model {
  readonly server?: InspectorState;
  /** Whether the server has restarted since the page was opened. */
  readonly hasRestarted: boolean;
  /** The recorded reviews by id, oldest first. */
  readonly reviews: ReadonlyMap<string, RecordedReview>;
  /** The number of reviews in each minute since 1970. Also counts reviews that are no longer recorded. */
  readonly minutes: ReadonlyMap<number, Count>;
  /** IDs from the previous connection. The server resends these reviews, and they must not be counted twice. */
  readonly countedIds: ReadonlySet<string>;
}

/** Returns the key in `Model.minutes` for a time. */
export const toEpochMinute = (epochMs: number) => Math.floor(epochMs / 60_000);

export const emptyModel: Model = { hasRestarted: false, reviews: new Map(), minutes: new Map(), countedIds: new Set() };

/** Returns the model after a batch of events. Doesn't change `model`. */
export function applyEvents(model: Model, events: readonly ConnectionEvent[]): Model {
  let { server, hasRestarted, countedIds } = model;
  let reviews = new Map(model.reviews);
  let minutes = new Map(model.minutes);
  for (const event of events) {
    if (event.type === "connected") {
      // Start over, because the server resends all the reviews that it still has.
      countedIds = new Set(reviews.keys());
      reviews = new Map();
    } else if (event.type === "state") {
      if (server !== undefined && server.startedAt !== event.state.startedAt) {
        hasRestarted = true;
        countedIds = new Set();
        reviews = new Map();
        minutes = new Map();
      }
      server = event.state;
    } else if (event.type === "removed") {
      reviews.delete(event.id);
    } else if (event.type === "review") {
      const { review } = event;
      if (!reviews.has(review.id) && !countedIds.has(review.id)) countReview(minutes, review);
      reviews.set(review.id, review);
    }
  }
  return { ...(server && { server }), hasRestarted, reviews, minutes, countedIds };
}

function countReview(minutes: Map<number, Count>, { time, result }: RecordedReview): void {
  const minute = toEpochMinute(Date.parse(time));
  const { reviews, denials } = minutes.get(minute) ?? { reviews: 0, denials: 0 };
  minutes.set(minute, { reviews: reviews + 1, denials: denials + (result === "denied" ? 1 : 0) });
}

/** The criteria for the list of reviews. An empty string matches everything. */
export interface Filter {
  readonly result: RecordedReview["result"] | "";
  readonly plugin: string;
  readonly namespace: string;
  readonly text: string;
}

export const noFilter: Filter = { result: "", plugin: "", namespace: "", text: "" };

function matchesIgnoringResult(review: RecordedReview, filter: Filter): boolean {
  const { path, phase, webhook, request, plugins, findings } = review;
  if (filter.plugin !== "" && !plugins.some(({ name }) => name === filter.plugin)) return false;
  if (filter.namespace !== "" && request.namespace !== filter.namespace) return false;
  const words = filter.text.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0) return true;
  const text = [
    path,
    phase,
    webhook,
    request.operation,
    describeObject(request),
    request.userInfo.username,
    ...findings.flatMap(({ plugin, message, field }) => [plugin, message, field]),
    ...listChangingPlugins(review),
    ...review.patch.map((change) => change.path),
  ]
    .join(" ")
    .toLowerCase();
  return words.every((word) => text.includes(word));
}

export interface FilteredReviews {
  /** The reviews that match the filter, newest first. */
  readonly shown: RecordedReview[];
  /** How many reviews would match if the filter selected each result. */
  readonly counts: Record<RecordedReview["result"], number>;
  /** How many reviews would match if the filter selected all results. */
  readonly total: number;
}

export function filterReviews(reviews: Iterable<RecordedReview>, filter: Filter): FilteredReviews {
  const matching = [...reviews].filter((review) => matchesIgnoringResult(review, filter)).reverse();
  const counts = { allowed: 0, changed: 0, denied: 0, error: 0 };
  for (const { result } of matching) counts[result] += 1;
  const { result } = filter;
  const shown = result === "" ? matching : matching.filter((review) => review.result === result);
  return { shown, counts, total: matching.length };
}

/** Returns the resource and the name of a request's object, such as `pods/eviction team-a/web`. */
export function describeObject(request: RecordedReview["request"]): string {
  const { resource, subResource, namespace, object, oldObject } = request;
  const { name, generateName } = (object ?? oldObject)?.metadata ?? {};
  const objectName = request.name || name || (generateName && `${generateName}…`);
  // A request for a Namespace repeats its name as the namespace, so drop the duplicate.
  const qualifiedName = [...new Set([namespace, objectName])].filter(Boolean).join("/");
  return `${[resource.resource, subResource].filter(Boolean).join("/")} ${qualifiedName}`;
}
