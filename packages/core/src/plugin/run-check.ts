import { type ConfigurationIssue, createIssue, type LocatedIssue, toJsonPointer } from "../diagnostics/errors.ts";
import { isRecord } from "../json/values.ts";
import type { AnyPluginDefinition } from "./define-plugin.ts";

/**
 * Calls `checkConfig` or `checkConflicts` of a plugin, if the plugin has this method. A thrown error and a result that
 * is not a list of issues are reported, too.
 *
 * @param pointer - the JSON Pointer of the plugin's entry in the server's configuration
 */
export function runCheck<Method extends "checkConfig" | "checkConflicts">(
  definition: AnyPluginDefinition,
  method: Method,
  args: Parameters<NonNullable<AnyPluginDefinition[Method]>>,
  pointer: string,
): LocatedIssue[] {
  const check = definition[method];
  if (check === undefined) return [];
  const subject = `plugin "${definition.name}": ${method}()`;
  let result: unknown;
  try {
    result = Reflect.apply(check, definition, args);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return [createIssue(`${pointer}/config`, `${subject} threw an error: ${reason}`)];
  }
  if (Array.isArray(result) && result.every(isIssue)) {
    return result.map(({ path, message }) => createIssue(`${pointer}/config${toJsonPointer(...path)}`, message));
  }
  // Swallow a rejection, which would otherwise crash the process before it prints the issue.
  if (result instanceof Promise) result.catch(() => {});
  const advice =
    result instanceof Promise
      ? "must not be async"
      : 'must return a list such as [{ path: ["rules", 0], message: "is empty" }], or [] if there are no issues';
  return [{ code: "GW_PLUGIN_INVALID", pointer, message: `${subject} ${advice}` }];
}

function isIssue(value: unknown): value is ConfigurationIssue {
  if (!isRecord(value)) return false;
  const { path, message } = value;
  const isPath = Array.isArray(path) && path.every((key) => typeof key === "string" || typeof key === "number");
  return isPath && typeof message === "string" && message !== "";
}
