import type { ReviewReport } from "@gatewright/simulator/manifests";
import { readVersion } from "../../arguments/version.ts";
import { formatJson } from "../../terminal/escape.ts";
import { listProblems } from "./list-problems.ts";

/** Formats a review report as a SARIF 2.1.0 log, with a SARIF rule for each plugin. */
export function formatSarif(report: Omit<ReviewReport, "notes">): string {
  const problems = listProblems(report);
  const log = {
    $schema: "https://json.schemastore.org/sarif-2.1.0.json",
    version: "2.1.0",
    runs: [
      {
        tool: {
          driver: {
            name: "Gatewright",
            version: readVersion(),
            rules: [...new Set(problems.map(({ plugin }) => plugin))].map(createRule),
          },
        },
        ...(report.skippedPlugins && {
          invocations: [createInvocation(report.skippedPlugins)],
        }),
        columnKind: "utf16CodeUnits",
        results: problems.map(({ level, plugin, object, text, place }) => ({
          ruleId: plugin,
          level,
          // Viewers show `[text](url)` as a link.
          message: { text: `${object}: ${text}`.replaceAll("](", "] (") },
          locations: [
            {
              physicalLocation: {
                artifactLocation: { uri: toUri(place.file) },
                region: { startLine: place.line, startColumn: place.column },
              },
            },
          ],
        })),
      },
    ],
  };
  return formatJson(log);
}

function createInvocation(skippedPlugins: readonly string[]) {
  const toolExecutionNotifications = skippedPlugins.map((plugin) => ({
    level: "note",
    message: { text: `${plugin} was skipped (--skip)` },
  }));
  return { executionSuccessful: true, toolExecutionNotifications };
}

function createRule(plugin: string) {
  const description = { text: `Gatewright plugin ${plugin}` };
  return {
    id: plugin,
    // GitHub code scanning needs all three descriptions.
    shortDescription: description,
    fullDescription: description,
    help: description,
  };
}

function toUri(file: string): string {
  return file.split("/").map(encodeURIComponent).join("/");
}
