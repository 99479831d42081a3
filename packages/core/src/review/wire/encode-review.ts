import type {
  AdmissionRequest,
  AdmissionResponse,
  AdmissionReview,
  AdmissionReviewVersion,
  AdmissionStatus,
  StatusCause,
} from "../../k8s/admission-review.ts";
import { formatWorkload } from "../../k8s/workload.ts";
import { formatDenial } from "../handler/findings.ts";
import type { Outcome, PluginDenial } from "../outcome.ts";
import { truncateWarnings } from "./warnings.ts";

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
    response.status = toStatus(request, outcome, workload);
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
  const failures = pluginErrors.map(
    ({ plugin, code, service }) => `plugin "${plugin}" failed (${code}${service ? `: ${service.message}` : ""})`,
  );
  const { resource, subResource, operation, uid } = request;
  const resourceName = subResource ? `${resource.resource}/${subResource}` : resource.resource;
  return `${failures.join("; ")}: ${operation} ${resourceName}, review ${uid}`;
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
function toStatus(request: AdmissionRequest, { denials }: Outcome, workload: string | undefined): AdmissionStatus {
  const [first] = denials;
  const causes = denials.map(toStatusCause);
  const retryDelays = denials.flatMap(({ retryAfterSeconds }) => retryAfterSeconds ?? []);
  let text = denials.map(formatDenial).join("; ");
  let reason = first?.reason ?? "Forbidden";
  // Avoid `Invalid` for mixed denials, because kubectl would omit the webhook's name, which the others need.
  if (reason === "Invalid" && causes.some((cause) => cause.reason !== "Invalid")) reason = "Forbidden";
  const subject = reason === "Invalid" ? getSubject(request) : undefined;
  if (subject !== undefined) {
    // Give every cause a field, because kubectl prints `field: message` even if it's empty.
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
    details: {
      ...subject,
      causes,
      ...(retryDelays.length > 0 && { retryAfterSeconds: Math.max(...retryDelays) }),
    },
  };
}

function toStatusCause({ message, field, reason = "Forbidden" }: PluginDenial): StatusCause {
  return field === undefined ? { reason, message } : { reason, message, field };
}

/** Identifies the denied object in the `details` of an `Invalid` status. */
function getSubject(request: AdmissionRequest): { group?: string; kind: string; name: string } {
  const { name, object, oldObject } = request;
  const { group, kind } = request.kind;
  const metadata = (object ?? oldObject)?.metadata;
  // Fall back to `generateName`, because the API server generates the name only after the mutating webhooks.
  const names = [name, metadata?.name, metadata?.generateName];
  return { ...(group && { group }), kind, name: names.find((text) => typeof text === "string" && text !== "") ?? "" };
}
