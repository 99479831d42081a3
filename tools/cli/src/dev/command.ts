import { Command } from "commander";
import { addClusterOptions, DEFAULT_INSPECTOR_PORT } from "../arguments/cluster.ts";
import { configOption, serviceOption, skipOption, wholeNumber } from "../arguments/options.ts";
import { addExamples } from "../arguments/program.ts";
import type { Terminal } from "../terminal/terminal.ts";
import type { DevOptions } from "./open-cluster.ts";

export function devCommand(terminal: Terminal): Command {
  const command = new Command("dev")
    .summary("run plugins against real requests, with hot reload and an inspector")
    .description(
      "Runs the plugins in a configuration file against a real API server and reloads them when you save a file. By default, the API server runs locally and keeps its state across restarts. With --kubeconfig or --context, an existing cluster sends the requests for a single namespace to this machine.",
    )
    .addOption(configOption())
    .option("--port <number>", "inspector port", wholeNumber(0, 65_535), DEFAULT_INSPECTOR_PORT)
    .option(
      "--inspect [port]",
      "allow a debugger to attach to the plugins; other users of this machine can attach too",
      wholeNumber(0, 65_535),
    )
    .option("--sample <file...>", "apply these files at startup, and whenever you save one")
    .option("--reset", "delete the local API server's state")
    .addOption(skipOption())
    .addOption(serviceOption())
    .option("-n, --namespace <name>", "namespace in an existing cluster (default: the namespace of the context)")
    .option("--host <address>", "address at which an existing cluster reaches this machine")
    .option("--yes", "register the webhooks in an existing cluster without asking for confirmation")
    .action(async (options: DevOptions) => {
      // Import the implementation lazily, so that `--help` and other commands start quickly.
      const { runDev } = await import("./run-dev.ts");
      await runDev(terminal, options);
    });
  addClusterOptions(command);
  addExamples(command, [
    ["gatewright dev", "start an API server, and open the inspector"],
    ["gatewright dev --sample pods.yaml --inspect", "with objects and a debugger"],
    ["gatewright dev --context kind-kind -n team-a", "with an existing cluster"],
  ]);
  return command;
}
