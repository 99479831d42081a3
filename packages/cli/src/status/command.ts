import { Command } from "commander";
import { addServerOptions, selectServer, type ServerSelection, withCluster } from "../cluster.ts";
import { exitCodes, exitWith } from "../terminal/errors.ts";
import { createColors, type OutputFormat, outputOption, writeOutput } from "../terminal/output.ts";
import { addExamples } from "../terminal/program.ts";
import type { Terminal } from "../terminal/terminal.ts";

interface StatusOptions extends ServerSelection {
  readonly output: OutputFormat;
}

const STYLES = { ok: "good", warning: "warning", error: "error", unknown: "warning" } as const;

export function statusCommand(terminal: Terminal): Command {
  const command = new Command("status")
    .summary("show whether the server works, and what is wrong")
    .description(
      "Shows the state of a server in a cluster: replicas, registration, certificates and whether each caBundle verifies them, caches, exceptions that end soon, admission policies, and the denials and errors of the last hour by plugin. It changes nothing, and needs no configuration file.",
    )
    .addOption(outputOption())
    .action((options: StatusOptions) => run(terminal, options));
  addServerOptions(command);
  addExamples(command, [["gatewright status", "the first command in an outage"]]);
  return command;
}

async function run(terminal: Terminal, options: StatusOptions): Promise<void> {
  const { readStatus } = await import("./read-status.ts");
  const { connectToPods } = await import("./pod-client.ts");
  const { readStatusWithPolicies } = await import("../api-server/installed-policies.ts");
  const server = await selectServer(terminal, options);
  const rows = await withCluster(terminal, options, (connection, say) => {
    say(`reading the status of ${server.namespace}/${server.name}`);
    return readStatusWithPolicies(terminal, connection, server, () =>
      readStatus(connection, connectToPods(terminal, options), server),
    );
  });
  const paint = createColors(terminal);
  await writeOutput(terminal, options.output, rows, () => ({
    columns: ["subject", "status", "details"],
    rows: rows.map(({ subject, status, details }) => [
      subject,
      paint(STYLES[status], status),
      details,
    ]),
  }));
  if (rows.some(({ status }) => status === "error")) throw exitWith(exitCodes.refused);
}
