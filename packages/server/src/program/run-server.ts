import { resolve } from "node:path";
import type { LoadConfigOptions } from "../loader/load-config-file.ts";
import { endOnSignals } from "./end-on-signals.ts";
import { CommandError, type ExitCode, exitCodes, getExitCode } from "./errors.ts";
import { findConfig } from "./find-config.ts";

/** The options of `gatewright-server` and `gatewright serve`. @internal */
export interface RunServerOptions extends LoadConfigOptions {
  /** The folder in which `config` and `kubeconfig` start. @default the working directory */
  readonly cwd?: string;
  /** The path of the configuration file. @default the result of `findConfig` */
  readonly config?: string | undefined;
  /** Overrides the file. 0 selects a free port. */
  readonly port?: number | undefined;
  /** The path of a kubeconfig. Replaces the key `cluster` of the file. */
  readonly kubeconfig?: string | undefined;
  /** A context of the kubeconfig. Replaces the key `cluster` of the file. */
  readonly context?: string | undefined;
}

/**
 * Starts the server of a configuration file, and resolves when it listens. The server then runs until SIGTERM or Ctrl-C.
 * During the start, these signals end the process at once.
 *
 * @throws an error for `formatError` and `getExitCode`, if the server cannot start
 * @internal
 */
export async function runServer(options: RunServerOptions = {}): Promise<void> {
  const stopEnding = endOnSignals();
  try {
    await start(options);
  } finally {
    stopEnding();
  }
}

async function start({ cwd = ".", config, port, kubeconfig, context, ...loading }: RunServerOptions): Promise<void> {
  // These imports take a while, and process 1 of a container would ignore the signals during static imports.
  const { serve } = await import("@gatewright/core");
  const { createLogger, handleUncaughtErrors } = await import("@gatewright/core/diagnostics");
  const { toClusterSource } = await import("../config/to-server-options.ts");
  const { inspectConfigFile, loadServerOptions } = await import("../loader/load-config-file.ts");
  // A plugin can cause uncaught errors while it is imported, before `serve` handles them.
  const stopHandlingErrors = handleUncaughtErrors(createLogger(), () => process.exit(1));
  const inspected = await inspectConfigFile(resolve(cwd, config ?? findConfig(cwd)), { env: process.env, ...loading });
  const options = await loadServerOptions(inspected, loading);
  if (port !== undefined) options.port = port;
  if ((kubeconfig ?? context) !== undefined) {
    const settings = { ...(kubeconfig !== undefined && { kubeconfig }), ...(context !== undefined && { context }) };
    options.cluster = toClusterSource(settings, cwd, inspected.file);
  }
  const { cluster } = options;
  let exitCode: ExitCode = exitCodes.rejected;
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
  stopHandlingErrors();
  // `serve` has already printed why the server could not start.
  if ((await serve(options)) === undefined) throw new CommandError("", exitCode);
}
