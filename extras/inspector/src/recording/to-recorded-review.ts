import type { AdmissionRequest, KubernetesObject, Outcome, WebhookEndpoint } from "@gatewright/core";
import { describeError } from "@gatewright/core/diagnostics";
import { REMOVED } from "../protocol/placeholders.ts";
import type {
  RecordedChange,
  RecordedFinding,
  RecordedLine,
  RecordedPlugin,
  RecordedRead,
  RecordedReview,
  ShorteningReason,
} from "../protocol/recorded-review.ts";
import { markChanges } from "../redaction/mark-changes.ts";
import { createRedactor, type Redactor } from "../redaction/redact.ts";
import { getKeys, redactPatch } from "../redaction/redact-patch.ts";

/** Maximum size of a recorded review as JSON, in characters. Larger ones are recorded without their objects. */
const MAX_REVIEW_LENGTH = 1_000_000;

// Limits for a review that is recorded without its objects.
const MAX_SHORT_FINDINGS = 20;
const MAX_SHORT_TEXT_LENGTH = 1_000;

/** What the recorder captures while a plugin's handler runs. */
export interface PluginCall {
  readonly name: string;
  readonly phase: RecordedReview["phase"];
  readonly config: unknown;
  readonly isPodTemplate: boolean;
  readonly templateRequest: AdmissionRequest | undefined;
  readonly otherPath: string | undefined;
  readonly services: readonly string[] | undefined;
  /** False while allowed reviews are skipped, so that a plugin doesn't compute debug lines that nobody sees. */
  readonly enablesAllLevels: boolean;
  readonly annotations: Map<string, string>;
  testObstacle?: RecordedPlugin["testObstacle"];
  milliseconds: number;
  /** The time that it took to copy the fields of `log`. */
  logCopyMs: number;
  readonly log: RecordedLine[];
  readonly reads: RecordedRead[];
}

/** A finished review that may still contain secrets. */
export interface RawReview {
  readonly endpoint: Pick<WebhookEndpoint, "path" | "phase" | "name" | "timeoutSeconds" | "disableDefaultExclusions">;
  readonly request: AdmissionRequest;
  readonly outcome: Outcome;
  readonly plugins: readonly PluginCall[];
  /** The start of the review. */
  readonly epochMs: number;
  readonly milliseconds: number;
}

/** Returns the `id` of a `RecordedReview`. */
export function toReviewId(path: string, uid: string): string {
  return `${path}/${uid}`;
}

/** Redacts a review. Falls back to the short form if the review is too large, or too complex to redact. */
export function toRecordedReview(raw: RawReview): RecordedReview {
  try {
    const review = redactReview(raw);
    return JSON.stringify(review).length <= MAX_REVIEW_LENGTH ? review : toShortReview(raw, "size", review.findings);
  } catch {
    return toShortReview(raw, "complexity");
  }
}

function redactReview(raw: RawReview): RecordedReview {
  const { endpoint, request, outcome, plugins } = raw;
  const isSecret = request.kind.kind === "Secret";
  const { collect, collectChange, redact, redactOutput, redactField } = createRedactor();
  const patchesByPlugin = new Map(outcome.changes?.map(({ plugin, patch }) => [plugin, patch]));

  const { object, oldObject, ...attributes } = request;
  collect(attributes);
  for (const candidate of [object, oldObject]) collect(candidate, isSecret);
  for (const patch of patchesByPlugin.values()) {
    for (const change of patch as readonly RecordedChange[]) collectChange(change.value, isSecret, getKeys(change));
  }
  const hasMutatedTemplate = plugins.some(({ isPodTemplate, phase }) => isPodTemplate && phase === "mutate");
  const templateRequest = hasMutatedTemplate
    ? plugins.find((call) => call.templateRequest)?.templateRequest
    : undefined;
  collectChange(templateRequest);
  for (const { config } of plugins) collect(config);
  for (const read of plugins.flatMap(({ reads }) => reads)) {
    // A plugin can keep any part of a Secret under any name, so wrap the result in `data`, where all values are secret.
    const readsSecrets = isSecretRead(read);
    collect({ data: readsSecrets ? withoutPublicFields(read.result) : read.result }, readsSecrets);
  }

  return {
    id: toReviewId(endpoint.path, request.uid),
    path: endpoint.path,
    phase: endpoint.phase,
    webhook: endpoint.name,
    result: getResult(outcome),
    ...getTimes(raw),
    request: redactRequest(request, redact),
    ...(templateRequest && { templateRequest: redactRequest(templateRequest, redact) }),
    ...(endpoint.disableDefaultExclusions && { disableDefaultExclusions: endpoint.disableDefaultExclusions }),
    findings: listFindings(outcome).map((finding) => ({
      ...finding,
      message: redactOutput(finding.message),
      ...(finding.field !== undefined && { field: redactField(finding.field) }),
    })),
    patch: redactPatch(outcome.patch, isSecret, redact),
    plugins: plugins.map((call): RecordedPlugin => {
      const { name, phase, config, isPodTemplate, otherPath, annotations, milliseconds, log, reads } = call;
      const patch = patchesByPlugin.get(name);
      const testObstacle = call.testObstacle ?? (hasOutsideError(outcome, name) ? "failure" : undefined);
      // The response lacks the annotations of mutators that run in the validating phase.
      const hasAnnotations = annotations.size > 0 && phase === endpoint.phase;
      return {
        name,
        milliseconds,
        log: log.map((line) => ({ ...redactOutput(line), level: line.level })),
        reads: reads.map((read) => ({ ...read, result: redactReadResult(read, redact) })),
        ...(config !== undefined && { config: redact(config) }),
        ...(isPodTemplate && { isPodTemplate }),
        ...(isPodTemplate && phase === "mutate" && { isTemplateMutator: true }),
        ...(otherPath !== undefined && { otherPath }),
        ...(call.services?.length && { services: call.services }),
        ...(testObstacle && { testObstacle }),
        ...(hasAnnotations && { auditAnnotations: redactOutput(Object.fromEntries(annotations)) }),
        ...(patch && { patch: redactPatch(patch, isSecret, redact) }),
      };
    }),
  };
}

/** Redacts the parts of a request that users write. The others, such as the resource `services`, stay intact. */
function redactRequest(request: AdmissionRequest, redact: Redactor["redact"]): AdmissionRequest {
  const { object, oldObject, userInfo, options } = request;
  const isSecret = request.kind.kind === "Secret";
  const before = { raw: oldObject, redacted: redact(oldObject, isSecret) };
  return {
    ...request,
    object: markChanges(before, { raw: object, redacted: redact(object, isSecret) }),
    oldObject: before.redacted,
    userInfo: redact(userInfo),
    ...(options !== undefined && { options: redact(options) }),
  };
}

/** Returns whether a plugin has failed with anything but an error that its own code has created. */
function hasOutsideError({ errors, unenforced }: Outcome, name: string): boolean {
  return [...errors, ...unenforced.flatMap(({ error }) => error ?? [])].some(
    ({ plugin, code, cause }) =>
      plugin === name &&
      (code !== "GW_PLUGIN_ERROR" || !(cause instanceof Error) || "cause" in cause || "syscall" in cause),
  );
}

function isSecretRead({ args }: RecordedRead): boolean {
  return args[0] === "v1/secrets";
}

function redactReadResult(read: RecordedRead, redact: Redactor["redact"]): unknown {
  const { method, result } = read;
  if (!isSecretRead(read)) return redact(result);
  return method === "list" ? (result as unknown[]).map(redactCachedSecret) : redactCachedSecret(result);
}

function getTimes(raw: RawReview): Pick<RecordedReview, "time" | "milliseconds" | "timeoutMs"> {
  const { endpoint, epochMs, milliseconds } = raw;
  return { time: new Date(epochMs).toISOString(), milliseconds, timeoutMs: endpoint.timeoutSeconds * 1_000 };
}

/** Replaces all that a plugin keeps of a Secret, since even keys can be sensitive. Booleans and `undefined` stay. */
function redactCachedSecret(cached: unknown): unknown {
  return cached === undefined || typeof cached === "boolean" ? cached : REMOVED;
}

/** Drops a whole Secret's kind, type and names, so that they aren't collected as secrets. Keeps other values. */
function withoutPublicFields(cached: unknown): unknown {
  const secret = Object(cached) as Partial<KubernetesObject>;
  if (secret.apiVersion !== "v1" || secret.kind !== "Secret") return cached;
  return { ...secret, apiVersion: undefined, kind: undefined, type: undefined, metadata: secret.metadata?.annotations };
}

function getResult({ kind, patch }: Outcome): RecordedReview["result"] {
  if (kind === "allow") return patch.length > 0 ? "changed" : "allowed";
  return kind === "deny" ? "denied" : "error";
}

/**
 * Returns a review without its objects.
 *
 * @param redactedFindings - if omitted, findings are recorded without their messages, which could contain secrets
 */
export function toShortReview(
  raw: RawReview,
  reason: ShorteningReason,
  redactedFindings?: readonly RecordedFinding[],
): RecordedReview {
  const { endpoint, request, outcome, plugins } = raw;
  const findings =
    redactedFindings ??
    listFindings(outcome).map(({ plugin, kind, enforcement }) => ({
      plugin,
      kind,
      message: "(not recorded)",
      ...(enforcement && { enforcement }),
    }));
  const toStub = (object: AdmissionRequest["object"]) =>
    object && {
      apiVersion: shorten(object.apiVersion),
      kind: shorten(object.kind),
      metadata: { name: shorten(object.metadata?.name) },
    };
  const { uid, kind, resource, subResource, name, namespace, operation, userInfo } = request;
  return {
    id: toReviewId(endpoint.path, uid),
    path: endpoint.path,
    phase: endpoint.phase,
    webhook: endpoint.name,
    result: getResult(outcome),
    ...getTimes(raw),
    shortenedFor: reason,
    request: {
      uid,
      kind: { group: shorten(kind.group), version: shorten(kind.version), kind: shorten(kind.kind) },
      resource: {
        group: shorten(resource.group),
        version: shorten(resource.version),
        resource: shorten(resource.resource),
      },
      operation,
      userInfo: { username: userInfo.username ?? "" },
      object: toStub(request.object),
      oldObject: toStub(request.oldObject),
      ...(subResource !== undefined && { subResource: shorten(subResource) }),
      ...(name !== undefined && { name: shorten(name) }),
      ...(namespace !== undefined && { namespace }),
    },
    findings: findings
      .slice(0, MAX_SHORT_FINDINGS)
      .map((finding) => ({ ...finding, message: shorten(finding.message) })),
    patch: [],
    plugins: plugins.map((plugin) => ({
      name: plugin.name,
      milliseconds: plugin.milliseconds,
      log: [],
      reads: [],
      ...(outcome.changes?.some((change) => change.plugin === plugin.name) && { patch: [] }),
    })),
  };
}

/** Keeps a short review small, whichever size or type a field has in the request. */
function shorten(text: unknown): string {
  return typeof text === "string" ? text.slice(0, MAX_SHORT_TEXT_LENGTH) : "";
}

function listFindings({ denials, errors, warnedBy = [], unenforced }: Outcome): RecordedFinding[] {
  return [
    ...denials.map(
      ({ plugin, message, field }): RecordedFinding => ({
        plugin,
        kind: "denial",
        message,
        ...(field !== undefined && { field }),
      }),
    ),
    ...errors.map((error): RecordedFinding => {
      return { plugin: error.plugin, kind: "error", message: formatPluginError(error) };
    }),
    ...warnedBy.map((warning): RecordedFinding => ({ kind: "warning", ...warning })),
    ...unenforced.map(
      ({ plugin, kind, message, field, enforcement, error }): RecordedFinding => ({
        plugin,
        kind,
        enforcement,
        message: error ? formatPluginError(error) : message,
        ...(field !== undefined && { field }),
      }),
    ),
  ];
}

function formatPluginError({ code, cause, service }: Outcome["errors"][number]): string {
  const text = describeError(cause);
  // An SDK can wrap a service's failure in its own errors, and the error for a Secret has no message.
  return service === undefined || text.includes(service.message)
    ? `${code}: ${text}`
    : `${code}: ${service.message}: ${text}`;
}
