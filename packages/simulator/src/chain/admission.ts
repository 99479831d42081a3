/** The result of the admission chain, from which every tool derives its output. */
import type {
  AdmissionObject,
  AdmissionRequest,
  AdmissionStatus,
  Enforcement,
  Outcome,
  PatchOperation,
  WebhookEndpoint,
} from "@gatewright/core";
import type { Match } from "../match/match-request.ts";

/** What a cluster would do with a request. @internal */
export interface Admission {
  /**
   * - `failed`: a plugin failed, and its webhook fails closed
   * - `unchecked`: the verdict depends on an entry of `unchecked`
   */
  readonly verdict: "allowed" | "denied" | "failed" | "unchecked";
  /** The calls of mutating webhooks in their order, and then those of validating webhooks. */
  readonly calls: readonly WebhookCall[];
  readonly unchecked: readonly Unchecked[];
  /** The webhooks that don't receive the request. Omits those that it never reached because it was rejected. */
  readonly skipped: readonly Skip[];
  /** Set if the API server itself rejects the request, because a match condition fails or a mutation is invalid. */
  readonly rejection: AdmissionStatus | undefined;
  /** The webhook whose match condition has failed. */
  readonly rejectedBy?: WebhookEndpoint | undefined;
  /** The object after the mutating webhooks. */
  readonly object: AdmissionObject | null;
  /** All applied patches, in the version of the request. With `copies`, each is in that of its webhook. */
  readonly patch: readonly PatchOperation[];
  /** The JSON pointers of the mutations that the request's subresource doesn't keep. `object` lacks them. */
  readonly discarded: readonly string[];
}

/** A call that the admission chain made to a webhook, with its outcome. @internal */
export interface WebhookCall {
  readonly endpoint: WebhookEndpoint;
  /** The request in the version that the webhook selects, with the changes of earlier webhooks. */
  readonly request: AdmissionRequest;
  readonly outcome: Outcome;
  /** The object of `request` after the patch. */
  readonly patched: AdmissionObject | null;
  /** Whether the webhook is called again, because a later webhook changed the object. */
  readonly isReinvocation: boolean;
  /** Whether the call ends the request. */
  readonly isRejection: boolean;
  /** Why the API server might not make this call, which then has no effect. Undefined if it certainly does. */
  readonly uncertainty: string | undefined;
}

/** A webhook whose result in a cluster isn't known. @internal */
export interface Unchecked {
  /**
   * - `match`: the webhook would reject or change the object, but only a cluster knows whether it gets the request
   * - `conversion`: the object's fields in the webhook's version are unknown
   * - `failed-conversion`: a conversion has thrown, for which a cluster rejects the request
   * - `input`: the request itself can be different, as `ChainOptions.uncertainty` says
   */
  readonly reason: "match" | "conversion" | "failed-conversion" | "input";
  /** The cause and the remedy. */
  readonly message: string;
  readonly field?: string | undefined;
  readonly endpoint: WebhookEndpoint;
  /** The plugins that select the request, and have `enforcement`. */
  readonly plugins: readonly string[];
  /** Only `enforce` affects the verdict. */
  readonly enforcement: Enforcement;
}

/** A webhook that does not get a request. @internal */
export interface Skip {
  readonly webhook: string;
  readonly phase: WebhookEndpoint["phase"];
  readonly field: Exclude<Match, { answer: "yes" }>["field"];
  readonly reason: string;
  /** The name of the match condition, or the label's key in the namespaceSelector. */
  readonly excludedBy: string | undefined;
}

export function getVerdict({
  calls,
  unchecked,
  rejection,
}: Pick<Admission, "calls" | "unchecked" | "rejection">): Admission["verdict"] {
  const decisive = unchecked.filter(({ enforcement }) => enforcement === "enforce");
  // An unknown mutation could have prevented any later rejection. An unknown validator can only add one.
  if (decisive.some(({ endpoint, reason }) => endpoint.phase === "mutate" && reason !== "input")) return "unchecked";
  const rejections = calls.filter(({ isRejection }) => isRejection);
  if (rejection !== undefined || rejections.some(({ outcome }) => outcome.kind === "deny")) return "denied";
  if (decisive.length > 0) return "unchecked";
  return rejections.length > 0 ? "failed" : "allowed";
}
