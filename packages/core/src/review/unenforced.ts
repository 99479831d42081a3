import { describePatch } from "../json/json-patch.ts";
import { formatDenial } from "./handler/findings.ts";
import type { PluginError } from "./handler/plugin-error.ts";
import type { PluginResult } from "./handler/plugin-result.ts";

/** A denial, mutation, warning or error from a plugin in `warn` or `audit` mode. It doesn't affect the request. */
export interface UnenforcedResult {
  plugin: string;
  enforcement: "warn" | "audit";
  kind: "denial" | "change" | "warning" | "error";
  /** Text for the server's log and the audit log. */
  message: string;
  /** Path of the denied field, if `kind` is `denial`. */
  field?: string;
  /** HTTP status that the plugin set, if `kind` is `denial`. */
  code?: number;
  /** The plugin's error, if `kind` is `error`. */
  error?: PluginError;
  /** The configured exception that applied to the request. */
  exception?: { readonly until: string; readonly reason: string };
}

/**
 * Converts the result of a plugin that is not enforced to entries for the log and the audit log, and to warnings for
 * the user.
 *
 * @param isSecret - keeps the new values out of the warnings, which end up in the logs of CI jobs and controllers
 */
export function reportUnenforced(
  result: PluginResult,
  isSecret: boolean,
): {
  unenforced: UnenforcedResult[];
  warnings: string[];
} {
  const { plugin, denials, changes, error, isTemplateUnchecked } = result;
  const { name, exception, deniesPods } = plugin;
  const enforcement = plugin.enforcement as "warn" | "audit";
  const unenforced: UnenforcedResult[] = [];
  const warnings: string[] = [];
  const status = exception === undefined ? "(not enforced)" : `(exception ends ${exception.until})`;
  // With `deniesPods`, the plugin is enforced for the workload's Pods, so "(not enforced)" would be wrong.
  // It would also be misleading if all that happened is that another plugin failed.
  const prefix = deniesPods || (isTemplateUnchecked && denials.length === 0) ? name : `${name} ${status}`;
  // `forUser` replaces `message` in the user's warning. It can contain values of the object, so it's never logged.
  const add = (
    kind: UnenforcedResult["kind"],
    message: string,
    { forUser = message, ...details }: Partial<UnenforcedResult> & { forUser?: string } = {},
  ): void => {
    const entry: UnenforcedResult = { plugin: name, enforcement, kind, message, ...details };
    if (exception !== undefined) entry.exception = { until: exception.until, reason: exception.reason };
    unenforced.push(entry);
    if (enforcement === "warn") warnings.push(`${prefix} ${forUser}`);
  };
  if (enforcement === "audit") {
    for (const warning of result.warnings) add("warning", `would warn: ${warning}`);
  } else {
    warnings.push(...result.warnings);
  }
  for (const denial of denials) {
    // Skip temporary denials, which only ask the client to retry.
    if (denial.retryAfterSeconds !== undefined) continue;
    const { field, code } = denial;
    const verb = deniesPods ? "will deny the Pods" : "would deny";
    add("denial", `${verb}: ${formatDenial(denial)}`, {
      ...(field !== undefined && { field }),
      ...(code !== undefined && { code }),
    });
  }
  if (changes.length > 0) {
    const forUser = `would change: ${describePatch(changes, { withValues: !isSecret })}`;
    add("change", `would change: ${describePatch(changes)}`, { forUser });
  }
  if (error !== undefined) {
    const message = isTemplateUnchecked
      ? `did not check the Pod template, because the mutator "${error.plugin}" failed`
      : error.service
        ? `did not check this request: ${error.service.message}`
        : "failed; the plugin is not enforced, so its error is ignored";
    add("error", message, { error });
  }
  return { unenforced, warnings };
}
