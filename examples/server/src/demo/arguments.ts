import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { userFolder } from "./shell.ts";

const HELP = `Usage: [PORT=8443] npm start -- [options]

Runs the example server behind a local API server and demonstrates its plugins.

Options:
  --no-cluster       skip the API server: run only run-as-nonroot, and send sample requests to it
  --kubeconfig FILE  use your own test cluster instead; see examples/server/README.md
  --context NAME     kubeconfig context (default: the current context)
  --host NAME        hostname at which your cluster reaches this machine (default: host.docker.internal)
  -h, --help         print this help`;

export interface Arguments {
  readonly port: number;
  /** The user's own cluster, from `--kubeconfig` and `--context`. Undefined without these options. */
  readonly cluster: { readonly kubeconfig?: string; readonly context?: string } | undefined;
  /** The hostname at which the API server of `cluster` reaches this machine. */
  readonly host: string;
  /** Whether to run without any API server, not even a local one. */
  readonly noCluster: boolean;
}

/**
 * Parses the command line and the `PORT` environment variable. For `--help`, prints the help and exits.
 *
 * @throws Error with a message for the user
 */
export function parseArguments(): Arguments {
  const { "no-cluster": noCluster, kubeconfig, context, host, help } = parseOptions();
  if (help) {
    console.log(HELP);
    process.exit();
  }
  const { PORT = "" } = process.env;
  if (!/^\d*$/.test(PORT) || Number(PORT) > 65_535) {
    throw new Error(`PORT must be a number from 0 to 65535, not "${PORT}"`);
  }
  const hasOwnCluster = kubeconfig !== undefined || context !== undefined;
  if (hasOwnCluster && noCluster) {
    throw new Error("--no-cluster cannot be combined with --kubeconfig or --context: remove one of them");
  }
  if (!hasOwnCluster && host !== undefined) throw new Error("--host needs --kubeconfig or --context");
  const cluster = {
    ...(kubeconfig !== undefined && { kubeconfig: resolve(userFolder, kubeconfig) }),
    ...(context !== undefined && { context }),
  };
  return {
    port: PORT === "" ? 8443 : Number(PORT),
    cluster: hasOwnCluster ? cluster : undefined,
    host: host ?? "host.docker.internal",
    noCluster,
  };
}

function parseOptions() {
  try {
    const { values } = parseArgs({
      options: {
        "no-cluster": { type: "boolean", default: false },
        kubeconfig: { type: "string" },
        context: { type: "string" },
        host: { type: "string" },
        help: { type: "boolean", short: "h" },
      },
    });
    return values;
  } catch (cause) {
    throw new Error(`${(cause as Error).message}\n\n${HELP}`, { cause });
  }
}
