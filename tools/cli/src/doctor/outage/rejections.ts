import { indexInterceptors } from "../candidates.ts";
import type { Inventory } from "../inventory.ts";
import { createRequestMatcher, type Request } from "../request.ts";
import type { Webhook } from "../webhooks.ts";

/** A webhook, and the requests that the API server rejects while the server of this webhook is down. */
export interface Rejection {
  readonly webhook: Webhook;
  readonly rejected: readonly Request[];
  /** `yes` if at least one request is certainly rejected. */
  readonly certainty: "yes" | "maybe";
}

/** Finds the webhooks that block some of these requests while no webhook server responds, in their original order. */
export type FindRejections = (requests: readonly Request[]) => Rejection[];

/** Webhooks with failurePolicy Ignore block no requests. */
export function indexRejections(webhooks: readonly Webhook[], objects: Inventory): FindRejections {
  const failing = webhooks.filter(({ failurePolicy }) => failurePolicy !== "Ignore");
  const positions = new Map(failing.map((webhook, position) => [webhook, position]));
  const candidates = indexInterceptors(failing, objects);
  return (requests) => {
    const matches = requests.flatMap((request) => {
      const possible = candidates.byRulesAndSelectors(request);
      if (possible.length === 0) return [];
      const match = createRequestMatcher(request, objects);
      return possible
        .filter((webhook) => match(webhook) !== "no")
        .map((webhook) => ({ webhook, request, isCertain: match(webhook) === "yes" }));
    });
    return [...Map.groupBy(matches, ({ webhook }) => webhook)]
      .sort(([a], [b]) => (positions.get(a) ?? 0) - (positions.get(b) ?? 0))
      .map(([webhook, own]) => ({
        webhook,
        rejected: own.map(({ request }) => request),
        certainty: own.some(({ isCertain }) => isCertain) ? "yes" : "maybe",
      }));
  };
}
