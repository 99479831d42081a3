import { resolve } from "node:path";
import { Command } from "commander";
import { endOnSignals } from "./end-on-signals.ts";
import { type ClusterOptions, openCluster } from "./cluster.ts";
import { exitWith, exitCodes } from "./terminal/errors.ts";
import { configOption, addExamples, wholeNumber } from "./terminal/program.ts";
import { getExitCode } from "./terminal/report-error.ts";
import type { Terminal } from "./terminal/terminal.ts";

interface ServeOptions extends ClusterOptions {
  readonly config: string;
  readonly port?: number;
}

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
    .action((options: ServeOptions) => start(terminal, options));
  addExamples(command, [
    ["gatewright serve -c gatewright.yaml", "run the server"],
    [
      "gatewright serve -c gatewright.yaml --kubeconfig ~/.kube/config --port 9443",
      "run it on your machine, with the cluster of a kubeconfig",
    ],
  ]);
  return command;
}

async function start(terminal: Terminal, given: ServeOptions): Promise<void> {
  const { serve } = await import("@gatewright/core");
  const { createLogger, logUncaughtErrors } = await import("@gatewright/core/diagnostics");
  // Plugins can cause such errors during their import, too.
  logUncaughtErrors(createLogger());
  const { loadConfigFile } = await import("@gatewright/server");
  const options = await loadConfigFile(resolve(terminal.cwd, given.config), {
    importPlugin: (name) => import(name),
  });
  if (given.port !== undefined) options.port = given.port;
  if ((given.kubeconfig ?? given.context) !== undefined) {
    options.cluster = () => openCluster(terminal, given);
  }
  const { cluster } = options;
  let exitCode: ReturnType<typeof getExitCode> = exitCodes.refused;
  if (typeof cluster === "function") {
    options.cluster = async () => {
      try {
        return await cluster();
      } catch (error) {
        exitCode = getExitCode(error);
        throw error;
      }
    };
  }
  // `serve` has already printed why the server could not start.
  if ((await serve(options)) === undefined) throw exitWith(exitCode);
  // From now on, a signal shuts the server down.
  endOnSignals(false);
}
