import { toUnicodeEscape } from "../users.ts";
import type { ClusterWriter, ClusterWriters } from "./find-cluster-writers.ts";

const HEADER = `\
# For config of @gatewright/plugin-namespace-tenancy. Check each line: administrators may do everything, and
# controllers may write in all namespaces.
`;

/**
 * Formats the administrators and controllers of a cluster as YAML, for the configuration of the plugin
 * `namespace-tenancy`. Entries with a problem are commented out.
 */
export function formatClusterWriters({ administrators, controllers }: ClusterWriters): string {
  return `${HEADER}${formatOption("administrators", administrators)}${formatOption("controllers", controllers)}`;
}

function formatOption(key: string, writers: readonly ClusterWriter[]): string {
  const hasNoActiveEntry = writers.every(({ problem }) => problem !== undefined);
  const lines = writers.map(({ name, reason, problem }) => {
    // JSON strings are valid YAML. Also escape the other characters that end a line in YAML 1.1, or control a terminal.
    const quoted = JSON.stringify(name).replaceAll(
      /[\u007f-\u009f\u200b-\u200f\u2028-\u202e\u2060-\u2069]/g,
      toUnicodeEscape,
    );
    const line = `- ${quoted} # ${sanitizeComment(reason)}`;
    return problem === undefined ? `  ${line}\n` : `  # ${line}, but ${sanitizeComment(problem)}\n`;
  });
  return `${key}:${hasNoActiveEntry ? " []" : ""}\n${lines.join("")}`;
}

/** Replaces everything but printable ASCII, so that a line break can't end the comment. */
function sanitizeComment(text: string): string {
  return text.replaceAll(/[^ -~]/g, "?");
}
