import { ConfigurationError, GatewrightError } from "../errors.ts";
import { DEFAULT_GRACE_SECONDS } from "./shutdown.ts";
import { formatCause } from "../pipeline/format-cause.ts";
import { limitErrors, type Logger } from "../logger.ts";
import { currentCode } from "../watchdog/current-plugin.ts";
import type { ServerOptions } from "./options.ts";
import { createLogger } from "./create-logger.ts";
import { createServer, type Server } from "./create-server.ts";

/** Maximum time between the shutdown of the server and the end of the process, in milliseconds. */
const EXIT_DELAY_MS = 1_000;

const SIGNALS = ["SIGTERM", "SIGINT"] as const;

/**
 * Runs a server and exits the process once it has shut down. SIGTERM or SIGINT starts a graceful shutdown, and a second
 * signal skips the rest of the grace period. Uncaught errors are logged without stopping the server. `watchdog` is
 * enabled by default.
 *
 * @returns undefined if the server cannot start. The reason is then printed, and the exit code is 1.
 */
export async function serve(options: ServerOptions): Promise<Server | undefined> {
  // As process 1 of a container, Node would ignore a signal without a listener, and the server would start. Elsewhere,
  // Ctrl-C has no listener yet, so that it also ends a plugin that blocks the process.
  const signals = process.pid === 1 ? SIGNALS : (["SIGTERM"] as const);
  for (const name of signals) process.on(name, endStart);
  const { log: logOption = "info" } = options;
  const log = typeof logOption === "string" ? createLogger(logOption) : logOption;
  // Plugins can cause such errors during their `setup`, too.
  logUncaughtErrors(log);
  let server: Server;
  try {
    server = await createServer({ ...options, log, watchdog: options.watchdog ?? true });
  } catch (error) {
    process.stderr.write(`${formatStartError(error)}\n`);
    process.exitCode = 1;
    return undefined;
  } finally {
    for (const name of signals) process.off(name, endStart);
  }
  const { url, endpoints } = server;
  const seconds = options.shutdown?.gracePeriodSeconds ?? DEFAULT_GRACE_SECONDS;
  const close = (): void => {
    // With `unref`, the timer fires only if something else keeps the process running.
    void server.close().then(() => setTimeout(exit, EXIT_DELAY_MS).unref());
  };
  const exit = (): void => {
    // These are standard output and a write of the log, which a plugin need not close.
    const expectedResources = ["PipeWrap", "TTYWrap", "FSReqCallback"];
    const open = process.getActiveResourcesInfo().filter((type) => !expectedResources.includes(type));
    log.warn(
      { open },
      "the process cannot exit because these resources are still open; close them in the plugin's close()",
    );
    process.exit();
  };
  for (const name of SIGNALS) {
    // Before the listeners of plugins, because a listener that throws an error stops the next ones.
    process.prependListener(name, (signal) => {
      log.info({ signal }, `closing in ${seconds} s; send a second signal to close immediately`);
      close();
    });
  }
  // This line comes last, because a process that waits for it can send a signal immediately.
  const order = Object.fromEntries(endpoints.map(({ path, plugins }) => [path, plugins]));
  log.info({ url, plugins: order }, "listening");
  return server;
}

let logError: ReturnType<typeof limitErrors> | undefined;

/**
 * Logs uncaught errors with the name of their plugin, and keeps the process running. Without a listener, Node would end
 * the process. A later call replaces the logger.
 * @internal
 */
export function logUncaughtErrors(log: Logger): void {
  const isFirst = logError === undefined;
  logError = limitErrors(log);
  if (!isFirst) return;
  // Node also reports rejected promises here.
  process.on("uncaughtException", (error) => {
    const { plugin, onError, uid } = currentCode.getStore() ?? {};
    if (onError !== undefined) return onError(error, uid);
    const fields = { plugin, cause: formatCause(error) };
    logError?.(fields, "uncaught error; check the code for unawaited promises");
  });
}

/** Ends the process after a signal during the start. No Lease is held yet, and no request was accepted. */
function endStart(signal: NodeJS.Signals): void {
  process.stderr.write(`the process received ${signal} before the server had started\n`);
  process.exit();
}

/** Returns the text that `serve` prints if the server cannot start. Only unexpected errors have a stack trace. */
function formatStartError(error: unknown): string {
  if (error instanceof ConfigurationError) return error.message;
  if (error instanceof GatewrightError) return `${error.message} [${error.code}]`;
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
