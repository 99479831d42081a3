import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { Command } from "commander";
import { exitWith, exitCodes } from "../terminal/errors.ts";
import { configOption } from "../arguments/options.ts";
import { addExamples } from "../arguments/program.ts";
import { type OutputFormat, outputOption, writeOutput } from "../terminal/output.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { addClusterOptions, type ClusterOptions, withCluster } from "../arguments/cluster.ts";

interface Options extends ClusterOptions {
  readonly config: string;
  readonly name?: string;
  readonly dryRun?: boolean;
  readonly output: OutputFormat;
}

export function unregisterCommand(terminal: Terminal): Command {
  const command = new Command("unregister")
    .summary("remove the webhooks in an emergency, so requests skip review; undo with register")
    .description(
      "Deletes the webhook configurations of a Gatewright server, and lists them. The server does not register them again until you run `gatewright register`. The command also works while all servers are down.",
    )
    .addOption(configOption())
    .option("--name <name>", "name of the webhook configurations; without a configuration file: gatewright")
    .option("--dry-run", "only show the webhook configurations")
    .addOption(outputOption())
    .action((options: Options) => {
      // In an outage, the user can be in any folder. So a missing gatewright.yaml is no error.
      const isMissing =
        command.getOptionValueSource("config") === "default" && !existsSync(resolve(terminal.cwd, options.config));
      return run(terminal, options, isMissing);
    });
  addClusterOptions(command);
  addExamples(command, [
    ["gatewright unregister -c gatewright.yaml", "before uninstalling, or during an outage"],
    ["gatewright unregister --name other", "a server with another name, without its file"],
  ]);
  return command;
}

async function run(terminal: Terminal, options: Options, isMissing: boolean): Promise<void> {
  const { config, dryRun = false } = options;
  const { name = isMissing ? "gatewright" : undefined } = options;
  const { checkOnlyServer, describeConversions, namedInstallation, unregister } = await import("./unregister.ts");
  const named = name === undefined ? await namedInstallation(terminal, config) : { name, installation: undefined };
  const result = await withCluster(terminal, options, async (connection) => {
    if (isMissing && options.name === undefined) await checkOnlyServer(connection);
    const unregistered = await unregister(connection, named, dryRun);
    return {
      ...unregistered,
      notes: [...unregistered.notes, ...(await describeConversions(connection, named))],
    };
  });
  for (const note of result.notes) terminal.stderr.write(`${note}\n`);
  await writeOutput(terminal, options.output, { ...named, ...result }, () => {
    const lines = result.deleted.map(({ kind, name }) => `${kind} ${name} ${dryRun ? "would be deleted" : "deleted"}`);
    if (lines.length === 0) {
      lines.push(
        `no webhook configuration has the name ${named.name}`,
        "to list all, run kubectl get mutatingwebhookconfigurations,validatingwebhookconfigurations -l app.kubernetes.io/managed-by=gatewright",
      );
    }
    if (result.isMarked) {
      lines.push("the server does not register its webhooks again until you run gatewright register");
    }
    return lines.join("\n");
  });
  // With a configuration file this is no error, because its webhooks can already be unregistered.
  if (name !== undefined && result.deleted.length === 0) throw exitWith(exitCodes.rejected);
}
