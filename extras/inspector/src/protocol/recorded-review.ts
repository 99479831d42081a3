import type { AdmissionRequest } from "@gatewright/core";

/** A review of one request by one webhook, without known kinds of secrets. @internal */
export interface RecordedReview {
  /** Unique in one server: the webhook's path and the request's `uid`. */
  readonly id: string;
  /** Start of the review, such as `2026-12-21T14:03:38.000Z`. */
  readonly time: string;
  /** URL path of the webhook, for replays. Users can choose it, so it says nothing about the phase or the name. */
  readonly path: string;
  readonly phase: "mutate" | "validate";
  /** Name of the webhook in its registration: `pods.example.com`. */
  readonly webhook: string;
  readonly result: "allowed" | "changed" | "denied" | "error";
  readonly milliseconds: number;
  /** Time that the API server waits for the response, in milliseconds. */
  readonly timeoutMs: number;
  /** The request without secrets. Hidden values are `"(removed)"`, or `"(changed)"` if an update changes them. */
  readonly request: AdmissionRequest;
  /** The request for a workload's Pod as the validators received it. Only set if mutators have reviewed that Pod. */
  readonly templateRequest?: AdmissionRequest;
  /** The webhook's setting, which a test case needs. */
  readonly disableDefaultExclusions?: readonly string[];
  /** Denials, warnings and errors of the plugins, and what plugins without enforcement would have done. */
  readonly findings: readonly RecordedFinding[];
  /** JSON Patch of the mutators, without secrets. */
  readonly patch: readonly RecordedChange[];
  readonly plugins: readonly RecordedPlugin[];
  /** Name of the Pod that has recorded the review. Only from `gatewright inspect`. */
  readonly replica?: string;
  /** Set if the objects have only their names. */
  readonly shortenedFor?: ShorteningReason;
}

/** The review was too large, was too complex to redact, or came when the CPU budget was used up. @internal */
export type ShorteningReason = "size" | "complexity" | "load";

/** A denial, warning or error of a plugin, or a change that a plugin without enforcement would have made. @internal */
export interface RecordedFinding {
  readonly plugin: string;
  readonly kind: "denial" | "warning" | "error" | "change";
  readonly message: string;
  /** Path of the denied field: `spec.hostNetwork`. */
  readonly field?: string;
  /** Set if the finding has no effect on the request. */
  readonly enforcement?: "warn" | "audit";
}

/** One operation of a JSON Patch. @internal */
export interface RecordedChange {
  readonly op: "add" | "replace" | "remove";
  /** JSON pointer: `/spec/securityContext`. */
  readonly path: string;
  readonly value?: unknown;
}

/** A plugin that has reviewed the request. @internal */
export interface RecordedPlugin {
  readonly name: string;
  readonly milliseconds: number;
  /** The configuration with default values, without secrets. Not set for plugins without a configuration. */
  readonly config?: unknown;
  /** Set if the plugin reviewed the Pod that the object would create. */
  readonly isPodTemplate?: true;
  /** Set if this call was to the plugin's mutator, which prepares that Pod for the validators. */
  readonly isTemplateMutator?: true;
  /** The plugin's own changes, without secrets. Not set if it changed nothing, and empty in a shortened review. */
  readonly patch?: readonly RecordedChange[];
  /** The plugin's audit annotations, by its own keys. */
  readonly auditAnnotations?: Readonly<Record<string, string>>;
  /** URL path of the webhook for the review's other phase, if the plugin both mutates and validates. */
  readonly otherPath?: string;
  /** The names of the services that the plugin declares. Its calls to them aren't recorded. */
  readonly services?: readonly string[];
  /** What happened in this call that a test case can't repeat. */
  readonly testObstacle?: "temporary denial" | "failed read" | "write" | "failure";
  /** The plugin's log lines in this review. */
  readonly log: readonly RecordedLine[];
  /** What the plugin has read from the cluster. */
  readonly reads: readonly RecordedRead[];
}

/** A line that a plugin has logged. @internal */
export interface RecordedLine {
  readonly level: "debug" | "info" | "warn" | "error";
  readonly message: string;
  readonly fields?: object;
}

/** A call of a plugin that has read from the cluster, with its result. @internal */
export interface RecordedRead {
  readonly method: "get" | "list" | "username" | "can";
  /** The arguments of the call, such as `["v1/namespaces", "team-a"]`. */
  readonly args: readonly unknown[];
  /** For `get` and `list`, this is only the part of each object that the plugin's `reads` keeps. */
  readonly result: unknown;
}
