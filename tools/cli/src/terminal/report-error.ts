import { CommanderError } from "commander";
import { CommandError, type ExitCode, exitCodes } from "./errors.ts";
import { oneLine } from "./output.ts";
import type { Terminal } from "./terminal.ts";

/** Error codes for which the `gatewright` command ends with exit code 2 (wrong usage). */
const OF_CONFIGURATION = new Set([
  "GW_NODE_TOO_OLD",
  "GW_CONFIG_INVALID",
  "GW_CONFIG_UNREADABLE",
  "GW_PLUGIN_INVALID",
  "GW_PLUGIN_NOT_FOUND",
  "GW_CLUSTER_CONFIG",
]);

export function reportError(error: unknown, { stderr }: Terminal): ExitCode {
  // A message can quote a file of a pull request.
  const print = (text: string) => stderr.write(`${text.split("\n").map(oneLine).join("\n")}\n`);
  // Commander has already printed its message. Its help also ends with an error, which has exit code 0.
  if (error instanceof CommanderError) {
    return error.exitCode === 0 ? exitCodes.done : exitCodes.wrongUsage;
  }
  if (error instanceof CommandError) {
    if (error.message !== "") print(error.message);
    return error.exitCode;
  }
  // The code is checked instead of the class, because plugins and the command can load different copies of the core.
  const code = gatewrightCode(error);
  if (code === undefined) {
    const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
    print(text);
    return exitCodes.internal;
  }
  const { message } = error as Error;
  // Each line of a ConfigurationError already contains its code.
  print(message.endsWith(`[${code}]`) ? message : `${message} [${code}]`);
  if (code === "GW_CONFIG_UNREADABLE") print("to use another configuration file, use -c FILE");
  return getExitCode(error);
}

export function getExitCode(error: unknown): Exclude<ExitCode, typeof exitCodes.done> {
  const code = gatewrightCode(error);
  if (code === undefined) return exitCodes.internal;
  if (code === "GW_CLUSTER") return exitCodes.cluster;
  return OF_CONFIGURATION.has(code) ? exitCodes.wrongUsage : exitCodes.refused;
}

function gatewrightCode(error: unknown): string | undefined {
  const code = error instanceof Error ? (error as { code?: unknown }).code : undefined;
  return typeof code === "string" && code.startsWith("GW_") ? code : undefined;
}
