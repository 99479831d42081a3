import type {
  AdmissionRequest,
  AdmissionResponse,
  AdmissionReview,
  AdmissionReviewVersion,
  AdmissionStatus,
  StatusCause,
} from "../k8s/admission-review.ts";
import { formatWorkload } from "../k8s/workload.ts";
import { formatDenial } from "../admission/handler-context.ts";
import type { Outcome } from "../admission/outcome.ts";

/**
 * Returns the response to an admission request as the JSON text of an AdmissionReview. The HTTP route uses
 * `toAdmissionReview` instead and lets Koa serialize it, so that middleware can still read and change the object.
 *
 * @param apiVersion - the same as in the request
 * @internal
 */
export function encodeReview(apiVersion: AdmissionReviewVersion, response: AdmissionResponse): string {
  return JSON.stringify(toAdmissionReview(apiVersion, response));
}

export function toAdmissionReview(apiVersion: AdmissionReviewVersion, response: AdmissionResponse): AdmissionReview {
  return { apiVersion, kind: "AdmissionReview", response };
}

/**
 * Creates the `response` of an AdmissionReview for a request that is allowed or denied. If a plugin has failed, use
 * `formatPluginErrors` instead.
 * @internal
 */
export function toAdmissionResponse(request: AdmissionRequest, outcome: Outcome): AdmissionResponse {
  const response: AdmissionResponse = { uid: request.uid, allowed: outcome.kind === "allow" };
  if (outcome.kind === "deny") {
    // If a controller creates the object, the message names the object's workload, such as a Deployment. Users find
    // this message in the events of a ReplicaSet or Job.
    const workload = request.operation === "CREATE" ? formatWorkload(request) : undefined;
    response.status = getStatus(request, outcome, workload);
  }
  if (outcome.patch.length > 0) {
    response.patchType = "JSONPatch";
    response.patch = Buffer.from(JSON.stringify(outcome.patch)).toString("base64");
  }
  if (outcome.warnings.length > 0) response.warnings = truncateWarnings(outcome.warnings);
  if (outcome.auditAnnotations.size > 0) {
    response.auditAnnotations = Object.fromEntries(outcome.auditAnnotations);
  }
  return response;
}

/**
 * Returns the text of the HTTP 500 response after an error of a plugin. kube-apiserver shows this text to the user. The
 * cause of the error is only in the server's log.
 * @internal
 */
export function formatPluginErrors(request: AdmissionRequest, { errors: pluginErrors }: Outcome): string {
  const names = pluginErrors.map(({ plugin, code }) => `plugin "${plugin}" failed (${code})`);
  const { resource, subResource, operation, uid } = request;
  const resourceName = subResource ? `${resource.resource}/${subResource}` : resource.resource;
  return `${names.join("; ")}: ${operation} ${resourceName}, review ${uid}`;
}

// Source: the `StatusReason` constants in apimachinery/pkg/apis/meta/v1/types.go
const STATUS_CODES = new Map([
  ["BadRequest", 400],
  ["Unauthorized", 401],
  ["Forbidden", 403],
  ["NotFound", 404],
  ["MethodNotAllowed", 405],
  ["NotAcceptable", 406],
  ["AlreadyExists", 409],
  ["Conflict", 409],
  ["Expired", 410],
  ["Gone", 410],
  ["RequestEntityTooLarge", 413],
  ["UnsupportedMediaType", 415],
  ["Invalid", 422],
  ["TooManyRequests", 429],
  ["InternalError", 500],
  ["ServerTimeout", 500],
  ["ServiceUnavailable", 503],
  ["Timeout", 504],
]);

/**
 * Combines all denials of a request into the `status` of the response. The HTTP code and the reason come from the first
 * denial. `Invalid` counts as `Forbidden` if another denial has another reason.
 */
function getStatus(request: AdmissionRequest, { denials }: Outcome, workload: string | undefined): AdmissionStatus {
  const [first] = denials;
  const causes: StatusCause[] = [];
  let text = "";
  let wait: number | undefined;
  for (const denial of denials) {
    const { message, field, reason = "Forbidden", retryAfterSeconds } = denial;
    causes.push(field === undefined ? { reason, message } : { reason, message, field });
    text = text === "" ? formatDenial(denial) : `${text}; ${formatDenial(denial)}`;
    if (retryAfterSeconds !== undefined) wait = Math.max(wait ?? 0, retryAfterSeconds);
  }
  let reason = first?.reason ?? "Forbidden";
  // For `Invalid`, kubectl omits the name of the webhook, which users need for all other denials.
  if (reason === "Invalid" && causes.some((cause) => cause.reason !== "Invalid")) reason = "Forbidden";
  const subject = reason === "Invalid" ? getSubject(request) : undefined;
  if (subject !== undefined) {
    // kubectl prints each cause as `field: message`, even without a field.
    for (const cause of causes) cause.field ||= "object";
    // Source: `NewInvalid` in apimachinery/pkg/api/errors/errors.go
    const { group, kind, name } = subject;
    text = `${group ? `${kind}.${group}` : kind} ${JSON.stringify(name)} is invalid: ${text}`;
  }
  return {
    status: "Failure",
    message: workload === undefined ? text : `${text} (from ${workload})`,
    reason,
    code: first?.code ?? STATUS_CODES.get(reason) ?? 403,
    details: { ...subject, causes, ...(wait !== undefined && { retryAfterSeconds: wait }) },
  };
}

function getSubject({ kind: { group, kind }, name, object, oldObject }: AdmissionRequest) {
  const metadata = (object ?? oldObject)?.metadata;
  // The API server generates a name only after the mutating webhooks.
  const names = [name, metadata?.name, metadata?.generateName];
  return { ...(group && { group }), kind, name: names.find((text) => typeof text === "string" && text !== "") ?? "" };
}

// Limits of kube-apiserver, in characters: for all warnings together, and for each warning if the total is too long.
// kube-apiserver then drops further warnings (apiserver/pkg/endpoints/filters/warning.go). It also drops a warning with
// a control character (apimachinery/pkg/util/net/http.go, NewWarningHeader).
const TOTAL = 4_096;
const EACH = 256;
const ROOM_FOR_THE_COUNT = 32;

/**
 * Splits the warnings for a user into lines, and shortens them to 4,096 characters in total. kube-apiserver does not
 * accept more.
 */
export function truncateWarnings(warnings: readonly string[]): string[] {
  const lines = warnings.flatMap((warning) => warning.split(/\r\n|[\n\r\u0085\u2028\u2029]/));
  const printable = lines.map((line) => escape(line).trim()).filter((line) => line !== "");
  const unique = [...new Set(printable)];
  if (unique.reduce((sum, line) => sum + length(line), 0) <= TOTAL) return unique;
  return asManyAsFit(unique.map(shorten));
}

function asManyAsFit(lines: string[]): string[] {
  const ends: number[] = [];
  let end = 0;
  for (const line of lines) ends.push((end += length(line)));
  if (end <= TOTAL) return lines;
  const fittingCount = ends.filter((reached) => reached <= TOTAL - ROOM_FOR_THE_COUNT).length;
  return [...lines.slice(0, fittingCount), `and ${lines.length - fittingCount} more warnings`];
}

function escape(text: string): string {
  return text.toWellFormed().replace(/\p{Cc}/gu, (character) => (character === "\t" ? " " : `\\u${hex(character)}`));
}

function hex(character: string): string {
  return character.charCodeAt(0).toString(16).padStart(4, "0");
}

function length(text: string): number {
  // The API server counts Unicode code points, and not UTF-16 units.
  return [...text].length;
}

function shorten(text: string): string {
  const runes = [...text];
  return runes.length <= EACH ? text : `${runes.slice(0, EACH - 1).join("")}…`;
}
