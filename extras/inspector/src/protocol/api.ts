import type { AdmissionRequest } from "@gatewright/core";
import type { WebhookMatch } from "@gatewright/simulator";
import type { RecordedReview } from "./recorded-review.ts";

/**
 * Messages between the page and the server. Each request has the header `Authorization: Bearer <token>`. The token is
 * in the fragment of the page's URL: `#token=…`.
 *
 * - `GET /api/events`: one `InspectorEvent` per line, as JSON. The response never ends. It begins with the
 *   state and all recorded reviews.
 * - `POST /api/edit` with an `EditRequest`: returns the edited `AdmissionRequest`, as a `Checked`.
 * - `POST /api/review` with a `ReviewRequest`: reviews any request as a dry run, and returns its `RecordedReview`.
 * - `POST /api/explain` with an `AdmissionRequest`: returns a list of `WebhookMatch`.
 * - `POST /api/explain-manifest` with a `ManifestRequest`: returns an `Explanation`, as a `Checked`.
 * @internal
 */
export type InspectorEvent =
  | { readonly type: "state"; readonly state: InspectorState }
  | { readonly type: "review"; readonly review: RecordedReview }
  /** The review is no longer recorded. */
  | { readonly type: "removed"; readonly id: string }
  /** A heartbeat, which lets the page detect a connection that hangs. */
  | { readonly type: "alive" };

/** The state of the server that the page shows. @internal */
export interface InspectorState {
  /** Changes when the server restarts, which tells the page to discard its reviews. */
  readonly startedAt: string;
  readonly plugins: readonly string[];
  /** Why the last hot reload failed, with the file and line. Only set by `gatewright dev`. */
  readonly loadError?: string;
  /** The plugin that is taking a long time to load. Only set by `gatewright dev`. */
  readonly loading?: string;
  readonly omitted: OmittedReviews;
}

/** How many reviews since startup are missing from the list, by reason. @internal */
export interface OmittedReviews {
  /** Allowed reviews that weren't recorded, because recording had used up its share of the CPU. */
  readonly skipped: number;
  /** Reviews that were recorded, and then had to make room for newer ones. */
  readonly evicted: number;
}

/** A request for the webhook at a URL path. @internal */
export interface ReviewRequest {
  readonly path: string;
  readonly request: AdmissionRequest;
  /** The Pod that `gatewright inspect` sends the request to, if it's still running. */
  readonly replica?: string | undefined;
}

/** The result for a text that the user has entered, or the reason why the text is invalid. */
export type Checked<Result> = { readonly result: Result } | { readonly issue: InputIssue };

export interface InputIssue {
  readonly message: string;
  /** The line in the YAML, starting at 1. Not set for an error in another input. */
  readonly line?: number | undefined;
}

/** A recorded request, and the YAML that replaces its object. For a DELETE, that's the old object. */
export interface EditRequest {
  readonly request: AdmissionRequest;
  readonly text: string;
}

/** A manifest as YAML, and how a user sends it to the API server. */
export interface ManifestRequest {
  readonly text: string;
  readonly operation: AdmissionRequest["operation"];
  /** Such as `pods/status` or `apps/v1/deployments/scale`. If it's empty, the kind decides. */
  readonly resource: string;
  readonly userInfo: AdmissionRequest["userInfo"];
}

/** Which webhooks the API server calls for a manifest. */
export interface Explanation {
  /** The request that the manifest results in, such as `CREATE v1/pods/eviction in the namespace shop`. */
  readonly summary: string;
  /** What the matches assume, as sentences. */
  readonly assumptions: readonly string[];
  /** Set if the request's namespace doesn't exist. The matches then only apply once it does. */
  readonly missingNamespace: string | undefined;
  readonly matches: readonly WebhookMatch[];
}
