import { formatError, getExitCode } from "@gatewright/server/program";
import { CommanderError } from "commander";
import { type ExitCode, exitCodes } from "./errors.ts";
import { oneLine } from "./escape.ts";
import type { Terminal } from "./terminal.ts";

/** Prints an error on standard error, and returns the exit code for it. */
export function reportError(error: unknown, { stderr }: Terminal): ExitCode {
  // Commander has already printed its message. It also throws after `--help`, with exit code 0.
  if (error instanceof CommanderError) {
    return error.exitCode === 0 ? exitCodes.done : exitCodes.wrongUsage;
  }
  const text = formatError(error);
  // Sanitize each line, because a message can quote an untrusted file, such as one from a pull request.
  if (text !== "") stderr.write(`${text.split("\n").map(oneLine).join("\n")}\n`);
  return getExitCode(error);
}
