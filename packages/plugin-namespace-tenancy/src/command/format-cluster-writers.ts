import type { ClusterWriter, ClusterWriters } from "./find-cluster-writers.ts";

const HEAD = `\
# For config of @gatewright/plugin-namespace-tenancy. Check each line: administrators may do everything, and
# controllers may write in all namespaces.
`;

/**
 * Formats the administrators and controllers of a cluster as YAML, for the configuration of the plugin
 * `namespace-tenancy`. Entries with a problem are commented out.
 */
export function formatClusterWriters({ administrators, controllers }: ClusterWriters): string {
  return `${HEAD}${formatList("administrators", administrators)}${formatList("controllers", controllers)}`;
}

function formatList(key: string, writers: readonly ClusterWriter[]): string {
  const isEmpty = writers.every(({ problem }) => problem !== undefined);
  const lines = writers.map(({ name, reason, problem }) => {
    // A JSON string is a YAML string. In a comment, a line break would end the comment.
    const line = `- ${JSON.stringify(name)} # ${reason.replaceAll(/[^ -~]/g, "?")}`;
    return problem === undefined ? `  ${line}\n` : `  # ${line}, but ${problem.replaceAll(/[^ -~]/g, "?")}\n`;
  });
  return `${key}:${isEmpty ? " []" : ""}\n${lines.join("")}`;
}
