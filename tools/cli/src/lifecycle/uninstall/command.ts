import { Command } from "commander";
import { addClusterOptions, type ClusterOptions, getServerIdentity } from "../../arguments/cluster.ts";
import { configOption } from "../../arguments/options.ts";
import { addExamples } from "../../arguments/program.ts";
import { readServerNames, type ServerNames } from "../../arguments/server-names.ts";
import { CommandError, exitCodes } from "../../terminal/errors.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import { withNamedCluster } from "../named-cluster.ts";
import type { NamedServer } from "./state.ts";

interface Options extends ClusterOptions {
  readonly config: string;
  readonly name?: string;
  readonly namespace?: string;
  readonly yes?: boolean;
  readonly force?: boolean;
}

const SELECT_SERVER = "to select the server, use -c FILE, or --name NAME and --namespace NAMESPACE";

export function uninstallCommand(terminal: Terminal): Command {
  const command = new Command("uninstall")
    .summary("delete the server with its webhooks and keys")
    .description(
      "Lists the server's objects, asks for confirmation, and deletes them, starting with the webhooks. It keeps the namespace, and what plugins have created elsewhere. After an uninstall with Helm, Argo CD or Flux, it deletes what they leave. After an interruption, run it again.",
    )
    .addOption(configOption())
    .option("--name <name>", "name of the server's Deployment, instead of a configuration file")
    .option("-n, --namespace <namespace>", "namespace of the server (default: from the file, or NAME-system)")
    .option("-y, --yes", "don't ask for confirmation")
    .option("--force", "uninstall even if conversions or users' permissions depend on the server")
    .action(async (options: Options) => {
      const usesFile = options.name === undefined || command.getOptionValueSource("config") !== "default";
      const server = selectServer(usesFile ? await readNames(terminal, options.config) : {}, options);
      // Import the implementation lazily, so that `--help` and other commands start quickly.
      const { uninstall } = await import("./uninstall.ts");
      const { yes, force } = options;
      await withNamedCluster(terminal, options, (connection) =>
        uninstall(terminal, connection, { ...server, yes, force }),
      );
    });
  addClusterOptions(command);
  return addExamples(command, [
    ["gatewright uninstall", "the server of this project"],
    ["gatewright uninstall --name other -n platform", "another server, without its file"],
  ]);
}

/** Never falls back to the default name, or a run in the wrong directory would uninstall another server. */
async function readNames(terminal: Terminal, config: string): Promise<ServerNames> {
  const file = await readServerNames(terminal, config).catch((error: CommandError) => {
    throw new CommandError(`${error.message}\n${SELECT_SERVER}`, error.exitCode);
  });
  if (["webhooks", "conversions", "deployment"].some((key) => Object.hasOwn(file, key))) return file;
  throw new CommandError(`${config} doesn't describe a server\n${SELECT_SERVER}`, exitCodes.wrongUsage);
}

function selectServer(file: ServerNames, flags: Options): NamedServer {
  // An unset shell variable must not select all namespaces.
  if (flags.name === "" || flags.namespace === "") {
    throw new CommandError("--name and --namespace must not be empty", exitCodes.wrongUsage);
  }
  const { name, namespace } = getServerIdentity({
    deployment: { ...file.deployment, ...(flags.name !== undefined && { name: flags.name }) },
  });
  return {
    name,
    namespace: flags.namespace ?? namespace,
    secretName: file.tls?.secret?.name,
    registrationName: (file.registration || {}).name,
  };
}
