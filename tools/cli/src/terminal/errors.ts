import { CommandError, type ExitCode, exitCodes } from "@gatewright/server/program";

export { CommandError, type ExitCode, exitCodes };

/** Returns an error that ends a command without a message: `throw exitWith(exitCodes.rejected)`. */
export function exitWith(exitCode: Exclude<ExitCode, typeof exitCodes.done>): CommandError {
  return new CommandError("", exitCode);
}
