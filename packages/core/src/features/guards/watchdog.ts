/** Terminates plugin code that blocks the event loop. See `docs/decisions/0013-the-watchdog.md`. */
import { executionAsyncId } from "node:async_hooks";
import { closeSync, writeSync } from "node:fs";
import { url as inspectorUrl } from "node:inspector";
import { clearInterval, clearTimeout, setImmediate, setInterval, setTimeout } from "node:timers";
import { isMainThread } from "node:worker_threads";
import type { Logger } from "../../diagnostics/logger.ts";
import { TerminatedError, type Watchdog } from "../../plugin/watchdog-types.ts";
import { currentCode } from "./current-plugin.ts";
import { countSettledCalls, PluginWatchdog, type TerminableCall } from "./plugin-watchdog.ts";
import { type SampleHandler, type Sampler, startSampler } from "./sampler.ts";
import { applySourceMaps, createStackReader, formatStack, getActivity, type Stack } from "./stack.ts";

/** CPU time that one call can use without yielding to the event loop, in milliseconds. */
const CPU_LIMIT_MS = 2_500;

/** Termination depends on details of V8, so add a major version only once `test/e2e/src/watchdog` passes on it. */
const TESTED_NODE_VERSIONS = [26];

const INSPECTOR_CHECK_MS = 1_000;

/** How long the sampler's thread outlives the last pipeline. */
const IDLE_THREAD_MS = 5_000;

const PINO_LEVELS = { warn: 40, error: 50 };
const STDERR_FD = 2;

// Keep our own reference, because a plugin that has overwritten this function is one reason to exit.
const { stringify } = JSON;

const BLOCKED_MESSAGE =
  "plugin code blocked the event loop; check it for infinite loops and catastrophic backtracking (ReDoS)";
const DISABLED_MESSAGE = "the watchdog is disabled, so nothing terminates a plugin that blocks the event loop";

/** Number of pipelines that have started the watchdog, and not stopped it. */
let pipelineCount = 0;
let sampler: Sampler | undefined;
let closeTimer: NodeJS.Timeout | undefined;

/**
 * Starts the watchdog of this process, unless it's already running. Returns a function that stops it for this caller.
 * If the process can't have a watchdog, this only logs a warning.
 */
export function startWatchdog(log: Logger): () => void {
  const warn = (reason: string): void => log.warn({ reason }, DISABLED_MESSAGE);
  try {
    assertSupported();
    if (sampler === undefined) {
      const readStack = createStackReader();
      sampler = startSampler(
        () => createSampleHandler(readStack),
        (error) => warn(String(error)),
      );
    }
  } catch (error) {
    warn((error as Error).message);
    return () => {};
  }
  // Keep checking, because a debugger or an agent such as Sentry's can open the inspector at any time.
  const checkInspector = (): void => {
    if (inspectorUrl() === undefined) return;
    clearInterval(inspectorTimer);
    warn("the Node.js inspector is open");
  };
  const inspectorTimer = setInterval(checkInspector, INSPECTOR_CHECK_MS).unref();
  checkInspector();
  pipelineCount++;
  clearTimeout(closeTimer);
  sampler.setEnabled(true);
  return () => {
    clearInterval(inspectorTimer);
    if (--pipelineCount > 0) return;
    sampler?.setEnabled(false);
    // Keep the thread for a while, so that tests that start hundreds of pipelines in a row can reuse it.
    closeTimer = setTimeout(() => {
      sampler?.close();
      sampler = undefined;
    }, IDLE_THREAD_MS).unref();
  };
}

/** Returns the watchdog for one plugin or conversion, or undefined if this process has none. */
export function getWatchdog(log: Logger): Watchdog | undefined {
  return pipelineCount > 0 ? new PluginWatchdog(log) : undefined;
}

function assertSupported(): void {
  const major = Number.parseInt(process.versions.node, 10);
  if (!TESTED_NODE_VERSIONS.includes(major)) {
    throw new Error(`it hasn't been tested on Node.js ${major}, only on ${TESTED_NODE_VERSIONS.join(", ")}`);
  }
  if (!isMainThread) throw new Error("Gatewright runs in a worker thread");
  // Node aborts if a thread connects to the inspector without this permission.
  if (process.permission?.has("inspector") === false) throw new Error("--permission denies access to the inspector");
}

/**
 * Creates the function that handles the samples of one stall. It runs on top of the blocking code, and returns whether
 * V8 must terminate that code. The application's logger and source maps must wait until after the termination, because
 * they can run regular expressions. `exit` listeners can run here, because the interrupted code never resumes.
 */
function createSampleHandler(readStack: () => Stack): SampleHandler {
  const cpuMsByCall = new Map<TerminableCall | undefined, number>();
  let settledCalls = countSettledCalls();
  return (cpuMs) => {
    // Start over if a handler has finished. Queues such as p-limit can run many reviews in the first one's context.
    if (settledCalls !== countSettledCalls()) cpuMsByCall.clear();
    settledCalls = countSettledCalls();
    // Never terminate code under a debugger, where it may be paused at a breakpoint.
    if (inspectorUrl() !== undefined) return false;
    const stack = readStack();
    const activity = getActivity(stack);
    // A module whose evaluation was terminated could never be imported again.
    if (activity === "loading") return false;
    const { plugin, watched } = currentCode.getStore() ?? {};
    const call = watched as TerminableCall | undefined;
    const previousMs = cpuMsByCall.get(call) ?? 0;
    const totalMs = previousMs + cpuMs;
    cpuMsByCall.set(call, totalMs);
    if (totalMs < CPU_LIMIT_MS) return false;
    if (plugin === undefined || call === undefined) {
      // Only warn, because this may be the application's own work. If it hangs, the liveness probe restarts the Pod.
      const isFirstSampleOverLimit = previousMs < CPU_LIMIT_MS;
      if (isFirstSampleOverLimit) {
        writeLog(
          PINO_LEVELS.warn,
          { plugin, stack: formatStack(stack).join("\n") },
          "code outside of a handler is blocking the event loop",
        );
      }
      return false;
    }
    // Wait for a sample that hits the plugin's own code, which is safer to terminate and gives us its line.
    if (activity === "runtime" && totalMs < 2 * CPU_LIMIT_MS) return false;
    const error = new TerminatedError(plugin, formatStack(stack));
    // Only a microtask without async_hooks has the id 0. Anywhere else, termination would corrupt Node's own state.
    if (executionAsyncId() !== 0) {
      const fields = { plugin, ...call.sender, code: error.code, cause: error.stack };
      exitProcess(fields, `${BLOCKED_MESSAGE}. It can't be terminated safely`);
    }
    // Immediates run in order, so this precedes the ones that log the error and fail the review.
    setImmediate(applySourceMaps, error, stack);
    call.terminated(error, BLOCKED_MESSAGE);
    cpuMsByCall.delete(call);
    // Leave the plugin's async context here, because terminated code never gets to.
    currentCode.enterWith(undefined);
    return true;
  };
}

/** Logs why the process can't continue, and exits with code 1. */
export function exitProcess(fields: object, reason: string): never {
  try {
    writeLog(PINO_LEVELS.error, fields, `${reason}, so the process exits`);
    // Close standard error, or Node would print that it's waiting for a debugger.
    process.once("exit", () => closeSync(STDERR_FD));
  } finally {
    process.exit(1);
  }
}

/** Writes a line in pino's format to standard error. The logger itself can be silent, asynchronous or interrupted. */
function writeLog(level: number, fields: object, msg: string): void {
  writeSync(STDERR_FD, `${stringify({ level, time: new Date(), ...fields, msg })}\n`);
}
