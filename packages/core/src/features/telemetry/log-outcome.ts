import { formatCause } from "../../diagnostics/format-cause.ts";
import type { Logger } from "../../diagnostics/logger.ts";
import { describePatch } from "../../json/json-patch.ts";
import type { AdmissionRequest } from "../../k8s/admission-review.ts";
import type { PluginError } from "../../review/handler/plugin-error.ts";
import { describeRequest, truncate } from "../../review/handler/request-log.ts";
import type { Outcome } from "../../review/outcome.ts";

/** Logs the result of a review in one line. A change is logged with its paths, because its values can be secret. */
export function logOutcome(log: Logger, request: AdmissionRequest, outcome: Outcome, milliseconds: number): void {
  const level = getLevel(request, outcome);
  if (log.isLevelEnabled?.(level) === false) return;
  const fields = describeRequest(request);
  fields["ms"] = Math.round(milliseconds * 100) / 100;
  const { message, details } = describeOutcome(outcome);
  log[level](Object.assign(fields, details), message);
}

/** Changes in dry runs stay at `debug`, because GitOps controllers repeat them for each object every few minutes. */
function getLevel({ dryRun }: AdmissionRequest, { kind, patch, unenforced }: Outcome): "debug" | "info" | "error" {
  if (kind === "error") return "error";
  const isChanged = patch.length > 0 && dryRun !== true;
  return kind === "deny" || isChanged || unenforced.length > 0 ? "info" : "debug";
}

function describeOutcome(outcome: Outcome): { message: string; details?: object } {
  const findings = outcome.unenforced.map(({ error, ...finding }) =>
    error === undefined ? finding : { ...finding, ...describeError(error) },
  );
  const unenforced = findings.length > 0 ? findings : undefined;
  if (outcome.patch.length > 0) {
    const changes = truncate(describePatch(outcome.patch));
    return { message: "changed", details: { plugin: outcome.changedBy?.join(","), changes, unenforced } };
  }
  if (outcome.kind === "allow") {
    if (unenforced === undefined) return { message: "allowed" };
    return { message: "allowed, not enforced", details: { plugin: listPlugins(unenforced), unenforced } };
  }
  const errors = outcome.errors.map(describeError);
  if (outcome.kind === "error")
    return { message: "plugin error", details: { plugin: listPlugins(errors), errors, unenforced } };
  const denials = outcome.denials.map(({ plugin, message, field }) => ({ plugin, message, field }));
  const plugin = listPlugins([...denials, ...errors]);
  return { message: "denied", details: { plugin, denials, ...(errors.length > 0 && { errors }), unenforced } };
}

function listPlugins(findings: readonly { readonly plugin: string }[]): string {
  return [...new Set(findings.map(({ plugin }) => plugin))].join(",");
}

function describeError({ plugin, code, cause }: PluginError): { plugin: string; code: string; cause: string } {
  return { plugin, code, cause: formatCause(cause) };
}
