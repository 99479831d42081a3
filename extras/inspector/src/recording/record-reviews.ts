import type { Plugin, ServerOptions } from "@gatewright/core";
import type { AroundHandler, AroundReview } from "@gatewright/core/review";
import type { RecordedReview } from "../protocol/recorded-review.ts";
import { CpuBudget } from "./cpu-budget.ts";
import { createRecordingContext } from "./record-call.ts";
import { type PluginCall, type RawReview, toRecordedReview, toReviewId, toShortReview } from "./to-recorded-review.ts";

interface RunningReview extends Pick<PluginCall, "enablesAllLevels"> {
  /** The kind in the original request. A plugin that receives another kind is reviewing a Pod template. */
  readonly kind: string;
  /** The webhook's key in `ServerOptions.webhooks`. */
  readonly webhook: string;
  readonly phase: RecordedReview["phase"];
  readonly plugins: PluginCall[];
}

/** The reviews that are being recorded, by the request's `uid`. */
type RunningReviews = Map<string, RunningReview>;

/** Holds recording to a small share of the CPU, for a server that other users can keep busy. @internal */
export interface RecordingBudget {
  /** Returns whether a review is recorded regardless of the budget, such as a replay that a user waits for. */
  isExempt(id: string): boolean;
  /** Called for each allowed review that isn't recorded. */
  onSkipped(): void;
}

/** The cost of observing one call of a handler, apart from its log lines. It's too small to measure each time. */
const OBSERVATION_MS = 0.02;

/**
 * Returns the options of a server that records its reviews. Secrets are removed before a review is recorded.
 *
 * @param record - called after each recorded review
 * @param budget - if omitted, every review is recorded
 * @example
 * const server = await createServer(recordReviews(options, (review) => console.log(review.result)));
 * @internal
 */
export function recordReviews<Options extends Pick<ServerOptions, "webhooks" | "aroundReview" | "aroundHandler">>(
  options: Options,
  record: (review: RecordedReview) => void,
  budget?: RecordingBudget,
): Options {
  const running: RunningReviews = new Map();
  return {
    ...options,
    aroundReview: createReviewHook(running, record, budget, options.aroundReview),
    aroundHandler: createHandlerHook(running, options.webhooks, options.aroundHandler),
  };
}

/** Creates the hook that records each finished review, as far as the budget allows. */
function createReviewHook(
  running: RunningReviews,
  record: (review: RecordedReview) => void,
  budget: RecordingBudget | undefined,
  inner: AroundReview = (_review, next) => next(),
): AroundReview {
  const cpu = new CpuBudget();
  const recordWithinBudget = (raw: RawReview, isObserved: boolean): void => {
    const isAllowed = raw.outcome.kind === "allow";
    // Check again, because concurrent reviews may have used up the budget in the meantime.
    const verdict = !isAllowed && cpu.hasTimeFor("denied") ? "denied" : "allowed";
    if (isObserved && cpu.hasTimeFor(verdict)) return cpu.spend(verdict, () => record(toRecordedReview(raw)));
    // The handlers were only observed in case of a denial.
    for (const { logCopyMs } of raw.plugins) cpu.deduct("denied", OBSERVATION_MS + logCopyMs);
    // List denials and errors even when over budget, so that a flood of reviews can't hide them.
    if (isAllowed) budget?.onSkipped();
    else record(toShortReview(raw, "load"));
  };

  return async (review, next) => {
    const { endpoint, request } = review;
    cpu.refill();
    const isExempt = budget?.isExempt(toReviewId(endpoint.path, request.uid)) ?? true;
    const enablesAllLevels = isExempt || cpu.hasTimeFor("allowed");
    // The verdict isn't known yet, and a denial's message can only be redacted with what the handlers have read.
    const isObserved = enablesAllLevels || cpu.hasTimeFor("denied");
    const plugins: PluginCall[] = [];
    const epochMs = Date.now();
    const startedAt = performance.now();
    if (isObserved) {
      const webhook = endpoint.configuredName ?? endpoint.name;
      running.set(request.uid, { kind: request.kind.kind, webhook, phase: endpoint.phase, enablesAllLevels, plugins });
    }
    try {
      const outcome = await inner(review, next);
      const raw = { endpoint, request, outcome, plugins, epochMs, milliseconds: performance.now() - startedAt };
      try {
        if (isExempt) record(toRecordedReview(raw));
        else recordWithinBudget(raw, isObserved);
      } catch {
        // A request must not fail because its review cannot be recorded.
      }
      return outcome;
    } finally {
      running.delete(request.uid);
    }
  };
}

/** Creates the hook that captures each plugin's duration, log lines and cluster reads. */
function createHandlerHook(
  running: RunningReviews,
  webhooks: ServerOptions["webhooks"],
  inner: AroundHandler = (call, next) => next(call.context),
): AroundHandler {
  return (call, next) => {
    const { plugin: name, phase, request, context } = call;
    const review = running.get(request.uid);
    if (review === undefined) return inner(call, next);
    const plugin = findPlugin(webhooks, review.webhook, name);
    const isPodTemplate = request.kind.kind !== review.kind;
    const otherPhase = review.phase === "mutate" ? "validate" : "mutate";
    const pluginCall: PluginCall = {
      name,
      phase,
      config: getConfigToRecord(plugin, context),
      isPodTemplate,
      // Don't keep the requests of mutators, each of which has its own copy of the object.
      templateRequest: isPodTemplate && phase === "validate" ? request : undefined,
      otherPath:
        plugin?.definition[otherPhase] &&
        (webhooks[review.webhook]?.paths?.[otherPhase] ?? `/${otherPhase}/${review.webhook}`),
      services: plugin?.definition.services,
      enablesAllLevels: review.enablesAllLevels,
      annotations: new Map(),
      milliseconds: 0,
      logCopyMs: 0,
      log: [],
      reads: [],
    };
    review.plugins.push(pluginCall);
    const startedAt = performance.now();
    const stopTimer = (): void => {
      pluginCall.milliseconds = performance.now() - startedAt;
    };
    // Don't use `await`, so that a synchronous handler stays synchronous.
    let returned: unknown;
    try {
      returned = inner({ ...call, context: createRecordingContext(context, pluginCall) }, next);
    } finally {
      if (!(returned instanceof Promise)) stopTimer();
    }
    return returned instanceof Promise ? returned.finally(stopTimer) : returned;
  };
}

function findPlugin(webhooks: ServerOptions["webhooks"], webhook: string, name: string): Plugin | undefined {
  const plugins = webhooks[webhook]?.plugins.map((entry) => ("plugin" in entry ? entry.plugin : entry));
  return plugins?.find((plugin) => plugin.name === name);
}

/** Returns the configuration that the handler receives or, for a Standard Schema, the input of that schema. */
function getConfigToRecord(plugin: Plugin | undefined, context: { readonly config: unknown }): unknown {
  // A test case needs the input. The schema's output can have other keys, or not be JSON.
  const hasStandardSchema = plugin !== undefined && "~standard" in Object(plugin.definition.config);
  return hasStandardSchema ? plugin.config : context.config;
}
