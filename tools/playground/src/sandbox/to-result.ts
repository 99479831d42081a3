/** Converts the review of one document to the texts that the page shows. */
import type { AdmissionRequest, WebhookOptions } from "@gatewright/core";
import { formatPluginErrors, toAdmissionResponse } from "@gatewright/core/review";
import type { Admission, SourceObject, WebhookCall } from "@gatewright/simulator";
import {
  listPodDenials,
  type Subject,
  type SubjectReview,
  toPointer,
  withoutTemplateResults,
} from "@gatewright/simulator/manifests";
import { diffYaml, toYamlLines } from "@gatewright/ui/yaml";
import type { Finding, ObjectResult } from "../messages.ts";
import { findCodeLine, getMessage } from "./issues.ts";

/** The verbs that kubectl prints for each operation. */
const KUBECTL_VERBS: Record<string, { doing: string; done: string }> = {
  CREATE: { doing: "creating", done: "created" },
  UPDATE: { doing: "patching", done: "configured" },
  DELETE: { doing: "deleting", done: "deleted" },
};

const RESULTS = { allowed: "allowed", denied: "denied", failed: "error", unchecked: "unchecked" } as const;

/** Returns the webhook calls that a real cluster would definitely make. */
const listCertainCalls = ({ calls }: Admission) => calls.filter(({ uncertainty }) => uncertainty === undefined);

/** The documents from which a request was made. */
interface Documents {
  readonly manifest: SourceObject;
  /** The object on the Cluster tab that the request updates or deletes. */
  readonly existing: SourceObject | undefined;
}

const getLine = ({ locate }: SourceObject, pointer: string) => locate?.(pointer)?.line ?? 1;

export function toResult(
  documents: Documents,
  subject: Subject,
  review: SubjectReview,
  webhooks: Readonly<Record<string, WebhookOptions>>,
): ObjectResult {
  const { request, validationError } = subject;
  const { verdict, patch } = review;
  const operation = request.operation === "DELETE" ? "DELETE" : "UPDATE";
  const name = request.name ?? request.object?.metadata?.generateName ?? "";
  const response = validationError ? `error: ${validationError.message}` : formatResponse(request, name, review);
  const podDenials = listPodDenials(review, webhooks);
  const ownResult = verdict === "allowed" && patch.length > 0 ? "changed" : RESULTS[verdict];
  const result = podDenials.some(({ kind }) => kind === "denial") ? "denied" : ownResult;
  const findings = [...listFindings(subject, withoutTemplateResults(review, webhooks)), ...podDenials];
  return {
    title: `${request.kind.kind} ${name}`,
    result,
    ...(result === "unchecked" && { uncheckedReason: "The result depends on something that only a cluster knows." }),
    ...(documents.existing && { existing: { operation, line: getLine(documents.existing, "") } }),
    ...locateFindings(findings, documents, subject),
    diffs: verdict === "allowed" ? listDiffs(request, review) : [],
    output: verdict === "unchecked" ? [] : [...formatWarnings(request, listCertainCalls(review)), response],
  };
}

/** Returns the findings for an object, followed by those for its Pods. */
function listFindings({ validationError, invalidField = "kind" }: Subject, review: SubjectReview): Finding[] {
  const objectFindings: Finding[] = validationError
    ? [{ plugin: validationError.plugin, kind: "denial", message: validationError.message, field: invalidField }]
    : listAdmissionFindings(review);
  const findings = [...objectFindings, ...toPodFindings(review, objectFindings)];
  // Deduplicate, because a reinvoked webhook repeats its findings.
  return [...new Map(findings.map((finding) => [JSON.stringify(finding), finding])).values()];
}

/** Adds line numbers to the findings that name a field, and returns the YAML lines that `lineIndex` refers to. */
function locateFindings(
  findings: readonly Finding[],
  { manifest, existing }: Documents,
  { request, locate }: Subject,
): Pick<ObjectResult, "findings" | "lines"> {
  // Plugins get the stored object for a deletion, so its fields are those that they name.
  const deleted = request.operation === "DELETE" ? existing : undefined;
  const yaml = findings.some(({ field }) => field) ? toYamlLines((deleted ?? manifest).object) : undefined;
  const located = findings.map(({ field, ...finding }) => {
    if (!field || yaml === undefined) return finding;
    const pointer = toPointer(field);
    const line = deleted ? { existingLine: getLine(deleted, pointer) } : { manifestLine: locate(pointer).line };
    return { ...finding, field, ...line, lineIndex: yaml.findLineIndex(field) };
  });
  return { findings: located, lines: yaml?.lines ?? [] };
}

function listDiffs(request: AdmissionRequest, review: SubjectReview): ObjectResult["diffs"] {
  const diffs = [];
  if (review.patch.length) {
    diffs.push({ title: "Changes", hunks: diffYaml(request.object, review.object), patch: review.patch });
  }
  const pods = review.pods;
  if (pods?.patch.length) {
    diffs.push({ title: "Changes to its Pods", hunks: diffYaml(pods.request.object, pods.object), patch: pods.patch });
  }
  return diffs;
}

/** Returns the warnings as kubectl prints them, without duplicates. */
function formatWarnings(request: AdmissionRequest, calls: readonly WebhookCall[]): string[] {
  const warnings = calls.flatMap(
    ({ outcome }) => toAdmissionResponse(request, { ...outcome, patch: [] }).warnings ?? [],
  );
  return [...new Set(warnings)].map((warning) => `Warning: ${warning}`);
}

function listAdmissionFindings(admission: Admission): Finding[] {
  const { verdict, rejection, unchecked } = admission;
  const findings = listCertainCalls(admission).flatMap(toFindings);
  if (rejection) findings.push({ plugin: "kube-apiserver", kind: "denial", message: rejection.message });
  for (const { plugins, message, field } of verdict === "denied" ? [] : unchecked) {
    findings.push({
      plugin: plugins.join(", "),
      kind: "warning",
      message: `not checked: ${message}`,
      ...(field && { field }),
    });
  }
  return findings;
}

function toFindings({ outcome }: WebhookCall): Finding[] {
  const { denials, errors, warnedBy = [], unenforced } = outcome;
  const describeCause = (cause: unknown) => ({
    message: getMessage(cause),
    codeLine: findCodeLine(cause),
  });
  return [
    ...denials.map(({ plugin, message, field }): Finding => {
      return { plugin, kind: "denial", message, ...(field && { field }) };
    }),
    ...errors.map(({ plugin, cause }): Finding => ({ plugin, kind: "error", ...describeCause(cause) })),
    ...warnedBy.map((warning): Finding => ({ ...warning, kind: "warning" })),
    ...unenforced.map(({ error, ...finding }): Finding => {
      return { ...finding, ...(error && describeCause(error.cause)) };
    }),
  ];
}

/**
 * Returns warnings for the Pods of a workload, except those of plugins that have a finding for the workload itself, and
 * the enforced denials, which `listPodDenials` has.
 */
function toPodFindings(review: SubjectReview, objectFindings: readonly Finding[]): Finding[] {
  return (review.pods ? listAdmissionFindings(review.pods) : [])
    .filter(({ plugin }) => !objectFindings.some((finding) => finding.plugin === plugin))
    .filter(({ kind, enforcement }) => kind !== "denial" || enforcement !== undefined)
    .map(
      ({ message, field, ...finding }): Finding => ({
        ...finding,
        kind: "warning",
        ...(field && { field: `${review.pods?.path}.${field}` }),
        message: `for the Pods: ${message}`,
      }),
    );
}

/** Returns the last line that kubectl prints for a request. */
function formatResponse(request: AdmissionRequest, name: string, admission: Admission): string {
  const { doing, done } = KUBECTL_VERBS[request.operation] ?? { doing: "sending", done: "allowed" };
  const failure = `error when ${doing} "manifest.yaml"`;
  if (admission.rejection) return `Error from server (Forbidden): ${failure}: ${admission.rejection.message}`;
  const rejection = admission.calls.find(({ isRejection }) => isRejection);
  if (rejection === undefined) {
    const type = [request.kind.kind.toLowerCase(), request.kind.group].filter(Boolean).join(".");
    return request.operation === "DELETE" ? `${type} "${name}" ${done}` : `${type}/${name} ${done}`;
  }
  const { endpoint, outcome } = rejection;
  const { status } = toAdmissionResponse(request, outcome);
  const text = status
    ? `admission webhook "${endpoint.name}" denied the request: ${status.message}`
    : `Internal error occurred: failed calling webhook "${endpoint.name}": ${formatPluginErrors(request, outcome)}`;
  return `Error from server (${status?.reason ?? "InternalError"}): ${failure}: ${text}`;
}
