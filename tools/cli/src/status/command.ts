import { findConfig } from "@gatewright/server/program";
import { Command } from "commander";
import {
  addServerOptions,
  DEFAULT_NAME,
  resolveServer,
  type ServerSelection,
  withCluster,
} from "../arguments/cluster.ts";
import { addExamples } from "../arguments/program.ts";
import { readServerNames, type ServerNames } from "../arguments/server-names.ts";
import { createColors } from "../terminal/colors.ts";
import { exitCodes, exitWith } from "../terminal/errors.ts";
import { type OutputFormat, outputOption, writeOutput } from "../terminal/output.ts";
import type { Terminal } from "../terminal/terminal.ts";

interface StatusOptions extends ServerSelection {
  readonly output: OutputFormat;
}

const STYLES = { ok: "good", warning: "warning", error: "error", unknown: "warning" } as const;

export function statusCommand(terminal: Terminal): Command {
  const command = new Command("status")
    .summary("show the server's health and any problems")
    .description(
      "Shows the state of a server in a cluster: replicas, registration, certificates and whether each caBundle " +
        "verifies them, conversions, caches, exceptions that expire soon, how the " +
        "cluster differs from the configuration file, and the denials and errors of the last hour by plugin. The command is " +
        "read-only and doesn't need a configuration file.",
    )
    .addOption(outputOption())
    .action((options: StatusOptions) => run(terminal, options));
  addServerOptions(command);
  addExamples(command, [["gatewright status", "run this first during an outage"]]);
  return command;
}

async function run(terminal: Terminal, options: StatusOptions): Promise<void> {
  // Import the implementation lazily, so that `--help` and other commands start quickly.
  const { readStatus } = await import("./read-status.ts");
  const { connectToPods } = await import("./pod-client.ts");
  const { compareWithFile } = await import("./compare-with-file.ts");
  const { checkDifferences } = await import("./check-differences.ts");
  const server = await resolveServer(terminal, options);
  const configFile = await readMatchingConfig(terminal, server);
  const rows = await withCluster(terminal, options, async (connection, showProgress) => {
    showProgress(`reading the status of ${server.namespace}/${server.name}`);
    const serverRows = await readStatus(connection, await connectToPods(terminal, options), server);
    if (configFile === undefined) return serverRows;
    const installation = { ...server, config: configFile.path, file: configFile.content };
    const differenceRows = await checkDifferences(terminal, connection, installation);
    return [...serverRows, ...differenceRows, ...(await compareWithFile(connection, installation))];
  });
  const paint = createColors(terminal);
  await writeOutput(terminal, options.output, rows, () => ({
    columns: ["subject", "status", "details"],
    rows: rows.map(({ subject, status, details }) => [subject, paint(STYLES[status], status), details]),
  }));
  if (rows.some(({ status }) => status === "error")) throw exitWith(exitCodes.rejected);
}

/**
 * Reads the installation's configuration file. Returns undefined if it's missing or unreadable, because `status` must
 * work from any directory.
 */
async function readMatchingConfig(
  terminal: Terminal,
  server: ServerSelection,
): Promise<{ path: string; content: ServerNames } | undefined> {
  try {
    const path = server.config ?? findConfig(terminal.cwd);
    const content = await readServerNames(terminal, path);
    // Ignore the file if --name selects a different installation.
    const isMatch = (content.deployment?.name ?? DEFAULT_NAME) === server.name;
    return isMatch ? { path, content } : undefined;
  } catch {
    return undefined;
  }
}
