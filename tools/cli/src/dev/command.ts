import { Command } from "commander";
import { addClusterOptions } from "../arguments/cluster.ts";
import { configOption, skipOption, wholeNumber } from "../arguments/options.ts";
import { addExamples } from "../arguments/program.ts";
import type { Terminal } from "../terminal/terminal.ts";
import type { DevOptions } from "./open-cluster.ts";

export function devCommand(terminal: Terminal): Command {
  const command = new Command("dev")
    .summary("try plugins on real requests, and see each review")
    .description(
      "Runs the plugins of a configuration file with a real API server, and runs them again when a file is saved. Without --kubeconfig or --context, the API server runs on this machine, and its state survives a restart. With one of them, an existing cluster calls this machine for a single namespace.",
    )
    .addOption(configOption())
    .option("--port <number>", "port of the inspector", wholeNumber(0, 65_535), 8400)
    .option(
      "--inspect [port]",
      "let a debugger connect to the plugins; other users of this machine can connect, too",
      wholeNumber(1, 65_535),
    )
    .option("--sample <file...>", "create the objects of these files at the start")
    .option("--reset", "delete the state of the API server on this machine")
    .addOption(skipOption())
    .option("-n, --namespace <name>", "namespace in an existing cluster; by default the namespace of the context")
    .option("--host <address>", "address at which an existing cluster reaches this machine")
    .option("--yes", "register the webhooks in an existing cluster without asking for confirmation")
    .action(async (options: DevOptions) => {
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
