/**
 * What the API server does around a review, for every tool that predicts it.
 *
 * Source: apiserver/pkg/admission/plugin/webhook/{mutating,validating}/dispatcher.go
 */
import type {
  AdmissionObject,
  AdmissionRequest,
  AdmissionStatus,
  Enforcement,
  PatchOperation,
  WebhookEndpoint,
} from "@gatewright/core";
import { applyPatch, isCustomGroup, toApiVersion } from "@gatewright/core/k8s";
import { callMutatingWebhooks, type Reviewer } from "@gatewright/core/review";
import jsonPatch from "fast-json-patch";
import { mountTokenAgain } from "../defaults/admission-plugins.ts";
import { applyFieldDefaults, isSameWhenDecoded } from "../defaults/defaults.ts";
import { getPhase, type Interceptor, parseWebhooks } from "../match/interceptors.ts";
import type { UnknownData } from "../match/match-conditions.ts";
import { type Match, matchRequest } from "../match/match-request.ts";
import { asAdmissionObject } from "../objects/source-object.ts";
import { findDecodingError, findMutationError } from "../validation/find-mutation-error.ts";
import { type Admission, getVerdict, type Skip, type Unchecked, type WebhookCall } from "./admission.ts";
import { type Convert, createConvert, type VersionOptions } from "./convert.ts";
import { prepareRequest } from "./prepare-object.ts";
import { keepSubresourceFields, listDiscarded } from "./subresources.ts";

/** What is known about the cluster that gets a request. @internal */
export interface ChainOptions extends VersionOptions {
  /** The data that can be different in a cluster. @default none */
  readonly unknown?: readonly UnknownData[];
  /** A field whose value in the cluster is unknown. No webhook that selects the object can then be checked. */
  readonly uncertainty?: { readonly field: string; readonly message: string } | undefined;
  /** Whether to reject a mutated object that is invalid. @default false */
  readonly validates?: boolean;
  /** Whether to stop after the mutating webhooks. @default false */
  readonly onlyMutates?: boolean;
}

/** Sends a request that has its default values to the webhooks that match it. @internal */
export type AdmissionChain = (request: AdmissionRequest, options: ChainOptions) => Promise<Admission>;

interface Webhook extends Interceptor {
  readonly reviewer: Reviewer;
}

/** A call that the API server makes, or could make. */
interface Invocation extends Pick<WebhookCall, "request" | "uncertainty"> {
  readonly webhook: Webhook;
}

/**
 * Creates the admission chain for webhook configurations. It calls mutating webhooks in order, until one rejects the
 * request, and then validating webhooks in parallel.
 *
 * @param reviewers - a webhook without a reviewer is left out
 * @internal
 */
export function createAdmissionChain(configurations: readonly object[], reviewers: Iterable<Reviewer>): AdmissionChain {
  const byName = new Map([...reviewers].map((reviewer) => [getKey(reviewer.endpoint), reviewer]));
  const { mutate = [], validate = [] } = Object.groupBy(
    parseWebhooks(configurations).flatMap((interceptor): Webhook[] => {
      const reviewer = byName.get(getKey({ name: interceptor.name, phase: getPhase(interceptor) }));
      return reviewer === undefined ? [] : [{ ...interceptor, reviewer }];
    }),
    getPhase,
  );
  return (request, options) => new Dispatcher(request, options).run(mutate, validate);
}

const getKey = ({ phase, name }: Pick<WebhookEndpoint, "phase" | "name">): string => `${phase} ${name}`;

/** A conversion for a webhook has failed. The API server then rejects the request, with any `failurePolicy`. */
class ConversionError extends Error {}

/** Holds the state of one request on its way through the webhooks. */
class Dispatcher {
  readonly #request: AdmissionRequest;
  readonly #options: ChainOptions;
  readonly #convert: Convert;
  readonly #calls: WebhookCall[] = [];
  readonly #unchecked: Unchecked[] = [];
  readonly #skipped: Skip[] = [];
  readonly #patch: PatchOperation[] = [];
  readonly #visited = new Set<Webhook>();
  #rejection: AdmissionStatus | undefined;
  #rejectedBy: WebhookEndpoint | undefined;

  constructor(request: AdmissionRequest, options: ChainOptions) {
    this.#request = request;
    this.#options = options;
    this.#convert = createConvert(request, options);
  }

  async run(mutating: readonly Webhook[], validating: readonly Webhook[]): Promise<Admission> {
    const { objects, validates, onlyMutates } = this.#options;
    const sent = this.#request;
    let { object } = sent;
    let discarded: string[] = [];
    try {
      const { mutated, isRejected } = await this.#mutate(mutating);
      const kept = keepSubresourceFields(mutated);
      discarded = listDiscarded(sent.object, mutated.object, kept);
      object = discarded.length > 0 ? kept : mutated.object;
      if (!isRejected && validates) this.#rejection = findMutationError(sent, object);
      if (!isRejected && !onlyMutates && this.#rejection === undefined && validating.length > 0) {
        await this.#validate(validating, prepareRequest({ ...mutated, object: kept }, objects));
      }
    } catch (error) {
      if (!(error instanceof ConversionError)) throw error;
    }
    const result = {
      calls: this.#calls,
      unchecked: this.#unchecked,
      rejection: this.#rejection,
      rejectedBy: this.#rejectedBy,
    };
    return { verdict: getVerdict(result), ...result, skipped: this.#skipped, object, patch: this.#patch, discarded };
  }

  #mutate(webhooks: readonly Webhook[]): ReturnType<typeof callMutatingWebhooks> {
    const sent = this.#request;
    return callMutatingWebhooks(webhooks, sent, {
      match: (webhook, request) => this.#match(webhook, request),
      call: async (invocation: Invocation, { object }, isReinvocation) => {
        const call = await this.#call(invocation, isReinvocation);
        this.#calls.push(call);
        if (call.isRejection) return "rejected";
        if (call.uncertainty !== undefined) return "skipped";
        return call.outcome.patch.length === 0 ? object : this.#applyPatch(invocation.webhook, call, object);
      },
      applyDefaults: applyFieldDefaults,
      isChanged: (before, after) =>
        !isSameWhenDecoded(before, after) || (before === sent.object && hasNewTimestamp(sent)),
      rerunAdmissionPlugins: (object) => (sent.operation === "CREATE" ? mountTokenAgain(object) : object),
    });
  }

  /** Returns the patched object in the version of the request. With `copies`, it stays in that of the webhook. */
  #applyPatch(webhook: Webhook, call: WebhookCall, before: AdmissionObject | null): AdmissionObject | null {
    const { request, outcome, patched } = call;
    const apiVersion = this.#request.object?.apiVersion;
    if (request.object?.apiVersion === apiVersion || this.#options.copies !== undefined) {
      this.#patch.push(...outcome.patch);
      return patched;
    }
    const after = this.#toVersion(webhook, request, patched, apiVersion) ?? patched;
    // The webhook's patch has the paths of another version, so compute a new one.
    this.#patch.push(...(jsonPatch.compare(before ?? {}, after ?? {}) as PatchOperation[]));
    return after;
  }

  async #validate(webhooks: readonly Webhook[], request: AdmissionRequest): Promise<void> {
    // Like the API server, match all webhooks before calling any, so that a condition error prevents every call.
    const invocations = webhooks.map((webhook) => this.#match(webhook, request));
    if (invocations.includes("rejected")) return;
    const calls = invocations.filter((result) => typeof result === "object").map((next) => this.#call(next, false));
    this.#calls.push(...(await Promise.all(calls)));
  }

  /** Returns the call for a webhook that matches. Otherwise, records why there is none. */
  #match(webhook: Webhook, current: AdmissionRequest): Invocation | "skipped" | "rejected" {
    const { objects, unknown, uncertainty } = this.#options;
    const isFirstVisit = !this.#visited.has(webhook);
    this.#visited.add(webhook);
    let isConverted = true;
    const match = matchRequest(webhook, current, objects, unknown, (matched) => {
      const converted = this.#convertRequest(webhook, current, matched);
      isConverted = converted !== undefined;
      return converted;
    });
    // A selector can read the unknown field, too.
    const mayBeCalled =
      match.answer !== "no" || (match.field !== "rules" && uncertainty?.field.startsWith("metadata."));
    if (uncertainty !== undefined && mayBeCalled && isFirstVisit) {
      this.#addUnchecked(webhook, "request" in match ? match.request : current, { reason: "input", ...uncertainty });
    }
    if (match.answer === "error" && webhook.failurePolicy === "Fail") {
      this.#rejection ??= toForbidden(current, match.reason);
      this.#rejectedBy ??= webhook.reviewer.endpoint;
      return "rejected";
    }
    if (match.answer === "no" || match.answer === "error") {
      const { field, reason } = match;
      const excludedBy = "excludedBy" in match ? match.excludedBy : undefined;
      if (isFirstVisit)
        this.#skipped.push({ webhook: webhook.name, phase: getPhase(webhook), field, reason, excludedBy });
      return "skipped";
    }
    if (isConverted) return { webhook, request: match.request, uncertainty: describeUncertainty(match) };
    const apiVersion = toApiVersion(match.request.kind.group, match.request.kind.version);
    const message = this.#options.copies
      ? `the cluster has no copy of the object in ${apiVersion} with the mutators' changes: use one served API version in the plugins for this resource`
      : `the API server converts the object to ${apiVersion}: use this version in the file`;
    this.#addUnchecked(webhook, match.request, { reason: "conversion", message });
    return "skipped";
  }

  /** Fills a request that matches a webhook's rules with the objects in that version. Undefined if they're unknown. */
  #convertRequest(
    webhook: Webhook,
    current: AdmissionRequest,
    matched: AdmissionRequest,
  ): AdmissionRequest | undefined {
    if (matched === current && this.#options.copies === undefined) return matched;
    // With copies, a mutated object can still be in the version of its mutator.
    const target = matched === current ? this.#request : matched;
    const object = this.#toVersion(webhook, matched, current.object, target.object?.apiVersion);
    const oldObject = this.#toVersion(webhook, matched, current.oldObject, target.oldObject?.apiVersion);
    if (object === undefined || oldObject === undefined) return undefined;
    return { ...matched, object, oldObject };
  }

  /** @throws ConversionError after it has recorded the failure */
  #toVersion(
    webhook: Webhook,
    request: AdmissionRequest,
    object: AdmissionObject | null,
    apiVersion: string | undefined,
  ): AdmissionObject | null | undefined {
    if (object === null || apiVersion === undefined || object.apiVersion === apiVersion) return object;
    try {
      return this.#convert(object, apiVersion);
    } catch (cause) {
      const message = `cannot convert the object to ${apiVersion}: ${(cause as Error).message}`;
      this.#addUnchecked(webhook, request, { reason: "failed-conversion", message }, "enforce");
      throw new ConversionError();
    }
  }

  async #call({ webhook, request: matched, uncertainty }: Invocation, isReinvocation: boolean): Promise<WebhookCall> {
    // The API server creates a new uid for each call: `uuid.NewUUID()` in apiserver/pkg/admission/plugin/webhook/request.
    const request = { ...matched, uid: crypto.randomUUID() };
    const { endpoint, review } = webhook.reviewer;
    const outcome = await review(request);
    const { kind, patch } = outcome;
    const patched = patch.length === 0 ? request.object : asAdmissionObject(applyPatch(request.object, patch));
    const call = { endpoint, request, outcome, patched, isReinvocation, uncertainty };
    const rejects = kind === "deny" || (kind === "error" && webhook.failurePolicy === "Fail");
    if (uncertainty !== undefined) {
      if (rejects || patch.length > 0)
        this.#addUnchecked(webhook, request, { reason: "match", message: uncertainty }, "enforce");
      return { ...call, isRejection: false };
    }
    // The API server decodes each webhook's result, but validates only the last one.
    if (patch.length > 0 && this.#options.validates) this.#rejection = findDecodingError(request, patched);
    return { ...call, isRejection: rejects || this.#rejection !== undefined };
  }

  /** @param enforcement - for a cause that affects the request whatever the plugins' enforcement is */
  #addUnchecked(
    { reviewer }: Webhook,
    request: AdmissionRequest,
    cause: Pick<Unchecked, "reason" | "message" | "field">,
    enforcement?: Enforcement,
  ): void {
    const { endpoint } = reviewer;
    const groups = Map.groupBy(reviewer.select(request), (plugin) => enforcement ?? plugin.enforcement);
    if (enforcement !== undefined && groups.size === 0) groups.set(enforcement, []);
    for (const [level, plugins] of groups) {
      const names = [...new Set(plugins.map(({ name }) => name))];
      this.#unchecked.push({ ...cause, endpoint, plugins: names, enforcement: level });
    }
  }
}

/** Returns why the API server might not call a webhook. */
function describeUncertainty(match: Match): string | undefined {
  if (match.answer !== "maybe") return undefined;
  if (match.field !== "namespaceSelector") return match.reason;
  return `${match.reason}: ${match.hasVariable ? "substitute their variables first" : "--objects FILE"}`;
}

/** Builds the same status as `apierrors.NewForbidden`. */
function toForbidden({ resource: { group, resource }, name }: AdmissionRequest, reason: string): AdmissionStatus {
  const subject = [group ? `${resource}.${group}` : resource, name && `"${name}"`].filter(Boolean).join(" ");
  return { status: "Failure", reason: "Forbidden", code: 403, message: `${subject} is forbidden: ${reason}` };
}

/**
 * Returns whether the API server has written the current time into the `managedFields` of a built-in object. The first
 * patch truncates that time to whole seconds, so the API server sees a change even if the patch is a no-op.
 */
function hasNewTimestamp({ resource, object, oldObject }: AdmissionRequest): boolean {
  if (isCustomGroup(resource.group) || object === null) return false;
  // The time is only updated if the request adds or changes a field.
  return oldObject === null || jsonPatch.compare(oldObject, object).some(({ op }) => op !== "remove");
}
