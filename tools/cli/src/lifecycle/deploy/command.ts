import { Command } from "commander";
import { addClusterOptions } from "../../arguments/cluster.ts";
import { configOption, wholeNumber } from "../../arguments/options.ts";
import { addExamples } from "../../arguments/program.ts";
import { assertImageReference } from "../../manifests/command.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import { withNamedCluster } from "../named-cluster.ts";
import type { DeployOptions } from "./run.ts";

export function deployCommand(terminal: Terminal): Command {
  const command = new Command("deploy")
    .summary("install or upgrade the server, and wait until its webhooks respond")
    .description(
      "Has the API server check the manifests and the webhooks, applies the manifests, waits until the old replicas have exited and the webhooks respond, and deletes the server's obsolete objects. It doesn't take over objects of other owners, or an installation by Helm, Argo CD or Flux, and it doesn't undo `gatewright unregister`. After an interruption, run it again.",
    )
    .addOption(configOption())
    .option("--image <image>", "the server's image; overrides deployment.image in the configuration file")
    .option("--ca-file <file>", "for manual registration, the CA of the server's certificate; overrides tls.files.ca")
    .option("--timeout <seconds>", "maximum time to wait for each step", wholeNumber(0, 999_999), 300)
    .option(
      "--take-over",
      "change an installation that was applied with kubectl, even if that drops an overlay's patches",
    )
    .option(
      "--force",
      "accept a file that has none of the server's webhooks or drops what the cluster depends on, and an image that is older than the files",
    )
    .option("--dry-run", "only check, and list what would change")
    .action(async (options: DeployOptions) => {
      await assertImageReference(options.image);
      // Import the implementation lazily, so that `--help` and other commands start quickly.
      const { planRelease } = await import("./release.ts");
      const release = await planRelease(terminal, options);
      const { deploy } = await import("./deploy.ts");
      await withNamedCluster(terminal, options, (connection, pinned) =>
        deploy({ terminal, connection, options: pinned, release }),
      );
    });
  addClusterOptions(command);
  return addExamples(command, [["gatewright deploy --image registry.example.com/policies:v2", "install or upgrade"]]);
}
