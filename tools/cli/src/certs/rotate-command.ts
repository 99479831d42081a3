import { Command } from "commander";
import { addClusterOptions, type ClusterOptions, withCluster } from "../arguments/cluster.ts";
import { wholeNumber } from "../arguments/options.ts";
import { addExamples } from "../arguments/program.ts";
import { findServerNames } from "../arguments/server-names.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { addCertificateOptions, type CertificateOptions, selectCertificate } from "./select-certificate.ts";

interface RotateCommandOptions extends CertificateOptions, ClusterOptions {
  /** In seconds. */
  readonly timeout: number;
}

export function rotateCommand(terminal: Terminal): Command {
  const command = addCertificateOptions(
    new Command("rotate")
      .summary("rotate the CA and certificate of a server that uses tls.secret")
      .description(
        "Replaces the CA and the certificate in the server's Secret, for example because a private key was leaked. " +
          "API servers trust both CAs during the rotation, so there is no downtime. The command takes about two " +
          "minutes. If it is interrupted, run it again.",
      )
      .option(
        "--timeout <seconds>",
        "how long to wait for every caBundle to include the new CA",
        wholeNumber(0, 999_999),
        600,
      ),
  ).action((options: RotateCommandOptions) => run(terminal, options));
  addClusterOptions(command);
  addExamples(command, [["gatewright certs rotate -c gatewright.yaml", "rotate the CA and certificate"]]);
  return command;
}

async function run(terminal: Terminal, options: RotateCommandOptions): Promise<void> {
  const { config, service, secret, namespace } = options;
  // These flags can name another server, whose names must not be completed with the project's.
  const ignoresProject = config === undefined && Boolean(service || (secret && namespace));
  const target = selectCertificate(options, ignoresProject ? {} : await findServerNames(terminal, config));
  terminal.stderr.write(`rotating the CA in Secret ${target.secret.namespace}/${target.secret.name}\n`);
  // Import the implementation lazily, so that `--help` and other commands start quickly.
  const { rotateCa } = await import("./rotate.ts");
  await withCluster(terminal, options, async (connection, showProgress) => {
    await rotateCa(connection, target, { showProgress, timeoutSeconds: options.timeout });
  });
  terminal.stderr.write(
    "the CA and the certificate were replaced. The old CA stays trusted until all replicas are updated and " +
      "available, or with manual registration until you run gatewright register again\n",
  );
}
