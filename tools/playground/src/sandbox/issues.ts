import { ConfigurationError } from "@gatewright/core";
import { ManifestError } from "@gatewright/simulator/manifests";
import type { CompileError } from "../compiler/compile-error.ts";
import type { Issue } from "../messages.ts";

/** The name of the user's plugin in stack traces. */
export const PLUGIN_FILE = "playground-plugin.ts";

/** Matches `/webhooks/NAME/PATH` or `/webhooks/NAME/plugins/INDEX/config/PATH`, and captures `INDEX` and `PATH`. */
const WEBHOOK_POINTER = /^\/webhooks\/[^/]+(?:\/plugins\/(\d+)\/config)?\/?(.*)/;

/** The input that an error is traced back to. */
interface Input {
  /** The source of the user's plugin. */
  readonly pluginSource?: string;
  /** The names of the webhook's plugins. */
  readonly pluginNames?: readonly string[];
}

/** Returns the line of the user's plugin that has caused an error. */
export function findCodeLine(error: unknown): number | undefined {
  // The compiler is in another bundle, so `instanceof` can't recognize its errors.
  const { codeLine, stack, cause } = Object(error) as Partial<CompileError>;
  const line = codeLine ?? new RegExp(`${PLUGIN_FILE}:(\\d+)`).exec(String(stack))?.[1];
  if (line !== undefined) return Number(line);
  return cause === undefined ? undefined : findCodeLine(cause);
}

/**
 * Finds the line of an issue in a plugin's definition, by searching the source for the name that the message quotes.
 * Returns undefined unless exactly one line has that name.
 */
function findQuotedLine(message: string, pluginSource: string): number | undefined {
  // Skip the plugin's own name, which core quotes at the start of its messages and which would always match.
  const [, name] = /"([^"]+)"/.exec(message.replace(/^plugin ".*?"/, "")) ?? [];
  if (name === undefined) return undefined;
  const hasName = (line: string) => line.split(/[^\w./*-]+/).includes(name);
  const lines = pluginSource.split("\n").flatMap((line, index) => (hasName(line) ? [index + 1] : []));
  return lines.length === 1 ? lines[0] : undefined;
}

/** Names the plugin or webhook option that a JSON pointer refers to, such as `the webhook: timeoutSeconds`. */
function describePointer(pointer: string, pluginNames: readonly string[]): string {
  const [, pluginIndex, path] = WEBHOOK_POINTER.exec(pointer) ?? [];
  const pluginName = pluginIndex === undefined ? undefined : pluginNames[Number(pluginIndex)];
  return [pluginName ?? "the webhook", path].filter(Boolean).join(": ");
}

export const getMessage = (error: unknown) => (error instanceof Error ? error.message : String(error));

/**
 * Converts an error to the issues that the page shows.
 *
 * @param source - the input to blame, unless the error points to another one. `"code"` is the user's plugin
 */
export function toIssues(
  source: Issue["source"],
  error: unknown,
  { pluginSource = "", pluginNames = [] }: Input = {},
): Issue[] {
  const message = getMessage(error);
  if (error instanceof ManifestError) return [{ source, message, line: error.place.line }];
  if (error instanceof ConfigurationError) {
    return error.issues.map((issue) =>
      issue.code === "GW_PLUGIN_INVALID"
        ? { source: "code", message: issue.message, line: findQuotedLine(issue.message, pluginSource) }
        : { source: "config", message: `${describePointer(issue.pointer, pluginNames)}: ${issue.message}` },
    );
  }
  const line = findCodeLine(error);
  return [line === undefined ? { source, message } : { source: "code", message, line }];
}
