import { runServer, type RunServerOptions } from "@gatewright/server/program";
import { Command } from "commander";
import { configOption, wholeNumber } from "./arguments/options.ts";
import { addExamples } from "./arguments/program.ts";
import type { Terminal } from "./terminal/terminal.ts";

export function serveCommand(terminal: Terminal): Command {
  const command = new Command("serve")
    .summary("run the server")
    .description(
      "Runs the server of a configuration file until SIGTERM or Ctrl-C. Plugins are searched in the file's folder, beside this command, and in the working directory.",
    )
    .addOption(configOption())
    .option("--kubeconfig <file>", "kubeconfig of the cluster, for plugins that need one; overrides the file")
    .option("--context <name>", "context of the kubeconfig; by default the current one")
    .option("--port <number>", "port to listen on; overrides the file; 0 selects a free port", wholeNumber(0, 65_535))
    .action((options: RunServerOptions) =>
      runServer({ ...options, cwd: terminal.cwd, importPlugin: (name) => import(name) }),
    );
  addExamples(command, [
    ["gatewright serve -c gatewright.yaml", "run the server"],
    [
      "gatewright serve -c gatewright.yaml --kubeconfig ~/.kube/config --port 9443",
      "run it on your machine, with the cluster of a kubeconfig",
    ],
  ]);
  return command;
}
