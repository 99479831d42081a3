/** Exit codes of the `gatewright` command. docs/cli.md explains them. */
export const exitCodes = {
  /** Success. For `doctor`, `review` and `status`: no problem was found. */
  done: 0,
  /** The command found a problem or could not do its work, or the server could not start. */
  refused: 1,
  /** The command line or the configuration is invalid. Nothing was done. */
  wrongUsage: 2,
  /** The API server cannot be reached, or refused a call that the command needs. */
  cluster: 3,
  /** A bug in Gatewright. The command prints a stack trace. */
  internal: 4,
} as const;

/** An exit code of the `gatewright` command. */
export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];

/**
 * An error that ends the `gatewright` command with an exit code. The message says what is wrong and what to do.
 *
 * @example
 * throw new CommandError('there is no webhook "pods": gatewright.yaml has pods.example.com', exitCodes.wrongUsage);
 */
export class CommandError extends Error {
  readonly exitCode: ExitCode;

  constructor(message: string, exitCode: ExitCode, options?: ErrorOptions) {
    super(message, options);
    this.name = "CommandError";
    this.exitCode = exitCode;
  }
}

/** Returns an error that ends a command without a message: `throw exitWith(exitCodes.refused)`. */
export function exitWith(exitCode: Exclude<ExitCode, typeof exitCodes.done>): CommandError {
  return new CommandError("", exitCode);
}
