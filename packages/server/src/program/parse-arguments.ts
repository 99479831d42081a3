import { parseArgs } from "node:util";
import { CommandError, exitCodes } from "./errors.ts";
import { DEFAULT_CONFIG } from "./find-config.ts";
import type { RunServerOptions } from "./run-server.ts";

export const HELP = `Usage: gatewright-server [options]

Runs a server from a configuration file until SIGTERM or Ctrl-C. Plugins are
resolved from the file's directory, this executable and the working directory.

Options:
  -c, --config <file>  configuration file; defaults to
                       ${DEFAULT_CONFIG}
  --kubeconfig <file>  path to a kubeconfig; overrides the file
  --context <name>     kubeconfig context; defaults to the current one
  --port <number>      port to listen on; overrides the file; 0 selects a free port
  -h, --help           show this help
`;

const options = {
  config: { type: "string", short: "c" },
  kubeconfig: { type: "string" },
  context: { type: "string" },
  port: { type: "string" },
  help: { type: "boolean", short: "h" },
} as const;

/** @throws CommandError for an unknown option, a positional argument or an invalid port */
export function parseArguments(args: string[]): RunServerOptions & { help?: boolean } {
  try {
    const { port, ...values } = parseArgs({ args, options }).values;
    return { ...values, port: port === undefined ? undefined : parsePort(port) };
  } catch (error) {
    const message = `${(error as Error).message}\n(for the options, run gatewright-server --help)`;
    throw new CommandError(message, exitCodes.wrongUsage);
  }
}

function parsePort(text: string): number {
  if (/^\d+$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new Error(`Option '--port': '${text}' is invalid. It must be a whole number from 0 to 65535.`);
}
