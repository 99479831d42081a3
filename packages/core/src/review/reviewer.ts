import { clone } from "../json/clone.ts";
import type { IntegerDigits } from "../json/exact-integers.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import { workloadRules } from "../k8s/pod-template.ts";
import { DEFAULT_TIMEOUT_SECONDS, getAttributes, matchesAnyRule, matchesRule } from "../k8s/rule.ts";
import { isMirrorPod } from "../k8s/workload.ts";
import { type Phase, toEndpoint, type WebhookEndpoint } from "../webhook/endpoint.ts";
import { applyExceptions, findCronJob } from "../webhook/exceptions.ts";
import type { MatchedPlugin, RunningWebhook } from "../webhook/running-plugin.ts";
import { splitPhaseByHooks } from "../webhook/separate-versions.ts";
import type { HandlerObserver, HandlerScheduler, ReviewScope } from "./handler/review-scope.ts";
import { mutate } from "./mutate.ts";
import { ALLOWED, combineResults, type Outcome } from "./outcome.ts";
import { createPodTemplateReviewer, type PodTemplateReviewer, toTemplatePlugin } from "./review-pod-template.ts";
import { validate } from "./validate.ts";
import { findVersionMismatches } from "./version-mismatch.ts";

/** The time limit of one review, and what `decodeReview` has found out about its request. @internal */
export interface ReviewOptions {
  /**
   * Time for the review, in milliseconds.
   * @default 10000
   */
  timeoutMs?: number;
  /**
   * Exact digits of the large integers in the request, as `decodeReview` returns them.
   * @default none: JavaScript rounds large integers
   */
  digits?: IntegerDigits;
  /**
   * The reason why the request has no objects, as `decodeReview` returns it. The request is denied if an enforced
   * plugin would review it.
   */
  tooComplex?: string | undefined;
  /**
   * Set if the request was just decoded from HTTP, so that the caller has no other use for it. Such a request is frozen
   * in place, and starts in the current turn of the event loop. Any other is copied first, and may wait for a new turn.
   */
  http?: {
    readonly headers: Readonly<Record<string, string | string[] | undefined>>;
    /** Reserves memory for one more copy of the object, or returns false. */
    reserveCopy(): boolean;
  };
  /** Whether the request is as `JSON.parse` has left it, without cycles or class instances. @default true with `http` */
  isJson?: boolean;
  /** Set by the watchdog's layer. @default every handler starts right away */
  scheduler?: HandlerScheduler;
  /** Set for a call that another version has registered. @default the webhook's own plugins */
  selection?: PluginSelection;
}

/** The plugins that a review can run. @internal */
export interface PluginSelection {
  readonly plugins: readonly MatchedPlugin[];
  /** Returns the plugins for a request, in their configured order. */
  match(request: AdmissionRequest): readonly MatchedPlugin[];
  readonly reviewTemplate: PodTemplateReviewer | undefined;
}

/** Reviews a decoded request. @internal */
export type ReviewHandler = (request: AdmissionRequest, options?: ReviewOptions) => Promise<Outcome>;

/**
 * Wraps the review of every admission request, for example to trace it. It must call `next` exactly once and return the
 * result.
 */
export type AroundReview = (
  review: {
    readonly endpoint: WebhookEndpoint;
    readonly request: AdmissionRequest;
    /** The HTTP headers, such as `traceparent`, with lowercase names. Empty if the review didn't arrive over HTTP. */
    readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  },
  next: () => Promise<Outcome>,
) => Promise<Outcome>;

/**
 * Reviews the requests for one webhook in one phase, `mutate` or `validate`, with the plugins of the webhook.
 * @internal
 */
export interface Reviewer {
  readonly endpoint: WebhookEndpoint;
  /** Reviews one request. Never rejects: the outcome has the errors of plugins. */
  readonly review: ReviewHandler;
  /** Returns the plugins that would review a request or its Pod template, with the enforcement that they have for it. */
  select(request: AdmissionRequest): readonly Pick<MatchedPlugin, "name" | "enforcement">[];
}

/**
 * Creates the reviewer for each phase of each webhook. The key is the `path` of the phase's endpoint.
 *
 * @param failOnVersionMismatch - whether a plugin fails for a request that it selects only in another API version, so
 *   that `failurePolicy` applies. Otherwise, such a request is allowed like any other that no plugin selects.
 * @internal
 */
export function createReviewers(
  webhooks: readonly RunningWebhook[],
  observer: HandlerObserver = {},
  failOnVersionMismatch = false,
): ReadonlyMap<string, Reviewer> {
  const reviewers = webhooks.flatMap((webhook) =>
    (["mutate", "validate"] as const).flatMap((phase) =>
      // A webhook usually has one endpoint for a phase, but hooks for different versions of a resource need their own.
      splitPhaseByHooks(webhook, phase).map((endpointWebhook) => {
        const reviewTemplate = phase === "validate" ? createPodTemplateReviewer(endpointWebhook, webhooks) : undefined;
        const endpoint = toEndpoint(endpointWebhook, phase);
        return createReviewer(endpoint, endpointWebhook.plugins, {
          observer,
          reviewTemplate,
          failOnVersionMismatch,
        });
      }),
    ),
  );
  return new Map(reviewers.map((reviewer) => [reviewer.endpoint.path, reviewer]));
}

interface ReviewerOptions {
  readonly observer: HandlerObserver;
  readonly reviewTemplate: PodTemplateReviewer | undefined;
  readonly failOnVersionMismatch: boolean;
}

function createReviewer(
  endpoint: WebhookEndpoint,
  plugins: readonly MatchedPlugin[],
  { observer, failOnVersionMismatch, ...own }: ReviewerOptions,
): Reviewer {
  const { phase } = endpoint;
  // Copy the rules, because they are frozen, and V8 reads frozen arrays several times slower.
  const candidates = plugins.map((plugin) => ({ plugin, rules: structuredClone(plugin[phase]?.rules ?? []) }));
  const hasExceptions = plugins.some(({ exceptions }) => exceptions.length > 0);
  const ownSelection: PluginSelection = { plugins, match: matchPlugins, reviewTemplate: own.reviewTemplate };

  /** Returns the plugins whose rules match a request, in their configured order, or else any version mismatches. */
  function matchPlugins(request: AdmissionRequest): MatchedPlugin[] {
    const attributes = getAttributes(request);
    const matched: MatchedPlugin[] = [];
    for (const { plugin, rules } of candidates) {
      if (rules.some((rule) => matchesRule(rule, attributes))) matched.push(plugin);
    }
    return matched.length > 0 ? matched : listMismatches(request);
  }

  function listMismatches(request: AdmissionRequest): MatchedPlugin[] {
    // With `Exact`, the administrator has chosen to let other versions pass.
    if (!failOnVersionMismatch || endpoint.matchPolicy === "Exact") return [];
    // A correct registration sends such a request too, such as an apps/v1 workload beside a rule for `*/v1alpha1/*`.
    if (matchesAnyRule(endpoint.rules, request)) return [];
    return findVersionMismatches(plugins, phase, request);
  }

  async function review(received: AdmissionRequest, options: ReviewOptions = {}): Promise<Outcome> {
    const {
      timeoutMs = DEFAULT_TIMEOUT_SECONDS * 1_000,
      digits,
      tooComplex,
      scheduler,
      http,
      isJson = http !== undefined,
      selection = ownSelection,
    } = options;
    const { reviewTemplate } = selection;
    const deadline = performance.now() + timeoutMs;
    const scope: ReviewScope = { deadline, observer, scheduler, digits, reserveCopy: http?.reserveCopy, isJson };
    const request = http ? received : copyRequest(received);

    let matched = selection.match(request);
    // A mirror Pod is already running. Only audit it, because a patch or a denial would just hide it from the API.
    if (isMirrorPod(request)) matched = phase === "mutate" ? [] : matched.map(toAuditingPlugin);
    if (matched.length === 0 && reviewTemplate === undefined) return ALLOWED;
    // Include the plugins for Pod templates, or an oversized workload would bypass them.
    if (tooComplex !== undefined) matched = [...matched, ...findSkippedTemplatePlugins(selection, request)];
    if (hasExceptions || selection !== ownSelection) {
      const cronJob = await findCronJob(matched, request);
      matched = applyExceptions(matched, request, Date.now(), cronJob);
    }

    if (tooComplex !== undefined) return handleTooComplex(matched, phase, tooComplex);
    if (phase === "mutate") {
      const isSecret = request.resource.resource === "secrets";
      return combineResults(await mutate(matched, request, scope), phase, isSecret);
    }
    if (reviewTemplate === undefined) return combineResults(await validate(matched, request, scope), phase);
    // Run both in parallel, so that a hanging plugin for the workload doesn't use up the time of those for its Pods.
    const results = await Promise.all([validate(matched, request, scope), reviewTemplate(request, scope)]);
    return combineResults(results.flat(), phase);
  }

  function select(request: AdmissionRequest): readonly MatchedPlugin[] {
    const selected = [...matchPlugins(request), ...findSkippedTemplatePlugins(ownSelection, request)];
    return applyExceptions(selected, request, Date.now());
  }

  return { endpoint, review, select };
}

/** Drops the mutators too, which would otherwise run before an unenforced validator. */
function toAuditingPlugin(plugin: MatchedPlugin): MatchedPlugin {
  return { ...plugin, mutate: undefined, enforcement: plugin.enforcement === "enforce" ? "audit" : plugin.enforcement };
}

/** Returns the plugins that would have reviewed a workload's Pod template, if the workload weren't too complex. */
function findSkippedTemplatePlugins(
  { plugins, reviewTemplate }: PluginSelection,
  request: AdmissionRequest,
): MatchedPlugin[] {
  if (reviewTemplate === undefined || !matchesAnyRule(workloadRules, request)) return [];
  return plugins.filter(({ podTemplates }) => podTemplates !== "off").map(toTemplatePlugin);
}

/** Copies a request so that the review doesn't freeze the caller's objects. Frozen fields are shared. */
function copyRequest(request: AdmissionRequest): AdmissionRequest {
  const fields = Object.entries(request).map(([key, value]) => [key, Object.isFrozen(value) ? value : clone(value)]);
  return Object.fromEntries(fields) as AdmissionRequest;
}

/**
 * Denies a request whose objects are too complex to review. The denial is attributed to the first enforced plugin, if
 * there is one. An error would fail open with `failurePolicy: Ignore`.
 */
function handleTooComplex(plugins: readonly MatchedPlugin[], phase: Phase, reason: string): Outcome {
  const plugin = plugins.find(({ enforcement }) => enforcement === "enforce") ?? plugins[0];
  if (plugin === undefined) return ALLOWED;
  const message = `the object is too complex to review: ${reason}`;
  return combineResults([{ plugin, denials: [{ message }], changes: [], warnings: [], annotations: new Map() }], phase);
}
