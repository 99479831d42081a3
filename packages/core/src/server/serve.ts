import { ConfigurationError, GatewrightError } from "../diagnostics/errors.ts";
import type { Logger } from "../diagnostics/logger.ts";
import { assertSupportedNode } from "../diagnostics/node-version.ts";
import { handleUncaughtErrors } from "../features/guards/uncaught-errors.ts";
import type { ServerOptions } from "./options.ts";
import { DEFAULT_GRACE_SECONDS } from "./shutdown.ts";
import type { Server } from "./start-server.ts";

/** How long the process gets to exit by itself after the server has closed, or has failed to start. */
const EXIT_DELAY_MS = 1_000;

const SIGNALS = ["SIGTERM", "SIGINT"] as const;

/** Exits the process after a failed startup, unless the application calls `serve` again first. */
let failedStartupTimer: NodeJS.Timeout | undefined;

// until-release
const GUIDE = "docs/guides/serve.md in your clone of Gatewright";
/* after-release
const GUIDE = "https://github.com/gatewright/gatewright/blob/main/docs/guides/serve.md";
*/

/**
 * Runs a server and exits the process once it has shut down. SIGTERM or SIGINT starts a graceful shutdown, and a second
 * signal skips the rest of the grace period. A plugin's uncaught errors are only logged, and any other uncaught error
 * starts a graceful shutdown with exit code 1. `watchdog` is enabled by default.
 *
 * With only `webhooks`, the server uses a development certificate and doesn't register them, so no cluster calls it.
 *
 * @returns undefined if the server cannot start. The reason is then printed, and the process exits with code 1 within a
 *   second. To retry or to keep running, use `createServer`.
 */
export async function serve(options: ServerOptions): Promise<Server | undefined> {
  clearTimeout(failedStartupTimer);
  // Handle signals during startup, because PID 1 of a container ignores those without a listener. Elsewhere, leave
  // SIGINT alone, so that Ctrl-C still works if a plugin blocks the event loop.
  const startupSignals = process.pid === 1 ? SIGNALS : (["SIGTERM"] as const);
  for (const name of startupSignals) process.on(name, abortStartup);
  // Import lazily, because every plugin imports this module through the main entry point, and only a server needs pino.
  const { createLogger } = await import("../features/telemetry/create-logger.ts");
  const { log: logOption = "info" } = options;
  const log = typeof logOption === "string" ? createLogger(logOption) : logOption;
  let server: Server | undefined;
  let hasCrashed = false;
  let isClosing = false;
  const close = (): void => {
    isClosing = true;
    // With `unref`, the timer fires only if something else keeps the process running.
    void server?.close().then(() => setTimeout(forceExit, EXIT_DELAY_MS, log).unref());
  };
  // This comes before startup, because a plugin's `setup` can cause uncaught errors too.
  handleUncaughtErrors(log, () => {
    hasCrashed = true;
    process.exitCode = 1;
    // During startup, there is no server to shut down gracefully.
    if (server === undefined) process.exit();
    // Closing a second time would skip the grace period.
    if (!isClosing) close();
  });
  try {
    // Check this first, because the import can fail on an old version.
    assertSupportedNode();
    const { startServer } = await import("./start-server.ts");
    server = await startServer({ ...options, log, watchdog: options.watchdog ?? true }, () => hasCrashed);
  } catch (error) {
    process.stderr.write(`${formatStartError(error)}\n`);
    process.exitCode = 1;
    // A plugin whose `setup` has thrown isn't closed, so its timers and sockets would keep the process running.
    failedStartupTimer = setTimeout(() => process.exit(), EXIT_DELAY_MS).unref();
    return undefined;
  } finally {
    for (const name of startupSignals) process.off(name, abortStartup);
  }
  const { url, metricsPort, endpoints, caFile } = server;
  if (caFile !== undefined && options.registration === undefined) {
    const message = "this server has a development certificate, and hasn't registered its webhooks with any cluster";
    log.info({ caFile }, `${message}; to call it or deploy it, see ${GUIDE}`);
  }
  const graceSeconds = options.shutdown?.gracePeriodSeconds ?? DEFAULT_GRACE_SECONDS;
  for (const name of SIGNALS) {
    // Run before any listeners of plugins, because one that throws would keep ours from running.
    process.prependListener(name, (signal) => {
      log.info({ signal }, `closing in ${graceSeconds} s; send a second signal to close immediately`);
      close();
    });
  }
  // Log this last, because a parent process that waits for the line may send a signal immediately.
  const pluginsByPath = Object.fromEntries(endpoints.map(({ path, plugins }) => [path, plugins]));
  log.info({ url, metricsPort, plugins: pluginsByPath }, "listening");
  return server;
}

function forceExit(log: Logger): void {
  // Standard output isn't a plugin's to close.
  const expectedResources = ["PipeWrap", "TTYWrap"];
  const open = process.getActiveResourcesInfo().filter((type) => !expectedResources.includes(type));
  log.warn(
    { open },
    "the process cannot exit because these resources are still open; close them in the plugin's close()",
  );
  process.exit();
}

/** Exits after a signal during startup. No Lease is held yet, and no request was accepted. */
function abortStartup(signal: NodeJS.Signals): void {
  process.stderr.write(`the process received ${signal} before the server had started\n`);
  process.exit();
}

/** Returns the text that `serve` prints if the server cannot start. Only unexpected errors have a stack trace. */
function formatStartError(error: unknown): string {
  if (error instanceof ConfigurationError) return error.message;
  if (error instanceof GatewrightError) return `${error.message} [${error.code}]`;
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
