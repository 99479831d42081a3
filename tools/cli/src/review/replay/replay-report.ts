import type { Difference, Effect } from "./compare-policies.ts";
import type { RecordedRequest } from "./group-reviews.ts";

const MAX_EXAMPLES = 3;

/** Requests on which a policy change has the same effect, by the same plugin and in the same namespace. */
export interface ReplayGroup {
  readonly effect: Effect;
  readonly plugin: string;
  /** Empty for objects without a namespace. */
  readonly namespace: string;
  readonly requests: number;
  /** At most three, with different objects or messages. */
  readonly examples: readonly ReplayExample[];
}

export interface ReplayExample {
  /** `reviews.jsonl:17` */
  readonly place: string;
  readonly operation: string;
  /** `pods/exec` */
  readonly resource: string;
  readonly name: string;
  readonly user: string;
  readonly message: string;
}

/** The effects of a policy change on recorded requests. */
export interface ReplayReport extends Readonly<Record<Effect, number>> {
  readonly requests: number;
  /** Requests with several effects are in several groups. */
  readonly groups: readonly ReplayGroup[];
  readonly notes: readonly string[];
}

/** Counts the differences of a replay, and groups them by effect, plugin and namespace. */
export class ReplayReportBuilder {
  readonly #counts: Record<Effect, number> = { newlyDenied: 0, newlyAllowed: 0, changed: 0, unknown: 0 };
  readonly #groups = new Map<string, ReplayGroup>();

  add(recorded: RecordedRequest, { effect, messages }: Difference): void {
    this.#counts[effect]++;
    const { namespace = "" } = recorded.reviews[0].request;
    for (const [plugin, pluginMessages] of Map.groupBy(messages, (message) => message.plugin)) {
      const key = JSON.stringify([effect, plugin, namespace]);
      const { requests = 0, examples = [] } = this.#groups.get(key) ?? {};
      const example = toExample(recorded, pluginMessages.map(({ message }) => message).join("; "));
      this.#groups.set(key, {
        effect,
        plugin,
        namespace,
        requests: requests + 1,
        examples: withExample(examples, example),
      });
    }
  }

  build(requests: number, notes: readonly string[]): ReplayReport {
    const groups = [...this.#groups.values()].toSorted((a, b) => b.requests - a.requests);
    return { requests, ...this.#counts, groups, notes };
  }
}

function withExample(examples: readonly ReplayExample[], example: ReplayExample): readonly ReplayExample[] {
  // Skip duplicates, so that a client that keeps retrying doesn't use up all examples.
  const isDuplicate = examples.some(({ name, message }) => name === example.name && message === example.message);
  return isDuplicate || examples.length === MAX_EXAMPLES ? examples : [...examples, example];
}

function toExample({ place, reviews }: RecordedRequest, message: string): ReplayExample {
  const { operation, resource, subResource, userInfo, object, oldObject } = reviews[0].request;
  const metadata = (object ?? oldObject)?.metadata ?? {};
  // Search all reviews, because only validating webhooks get a generated name.
  const name = reviews.map(({ request }) => request.name).find(Boolean);
  return {
    place,
    operation,
    resource: [resource.resource, subResource].filter(Boolean).join("/"),
    name: name ?? metadata.name ?? `${metadata.generateName ?? ""}*`,
    user: userInfo.username ?? "",
    message,
  };
}
