/**
 * Reads the stack of the code that blocks the event loop. This only works during a sample, when the sampler's worker
 * thread interrupts the main thread to evaluate an expression. The blocking code is then still on the call stack.
 *
 * A sample must not run regular expressions, or application code that might. It can interrupt one, and they all share
 * V8's backtracking stack, so the interrupted one could crash the process (seen on Node.js 26.15).
 */
import { runInNewContext } from "node:vm";

export type Stack = readonly NodeJS.CallSite[];

/** Number of frames that are logged. */
const MAX_FRAMES = 10;

/**
 * Creates a function that captures the blocking code's stack. It has a separate V8 context, so that it never touches
 * the application's `Error.prepareStackTrace`. Source: https://v8.dev/docs/stack-trace-api
 */
export function createStackReader(): () => Stack {
  const capture = runInNewContext(`
    Error.stackTraceLimit = Infinity;
    Error.prepareStackTrace = (_error, sites) => sites;
    () => new Error().stack;`) as () => Stack;
  return () => {
    const sites = capture();
    // From the top, the stack has the watchdog's own frames, the expression that the sampler evaluates, and then the
    // blocking code. The expression is the first top-level frame without a file name, so keep what follows it.
    return sites.slice(sites.findIndex((site) => isTopLevel(site) && !site.getFileName()) + 1);
  };
}

/** Returns the top of a stack, in lines such as `    at handle (file:///app/team.ts:9:5)`. */
export function formatStack(stack: Stack): string[] {
  // oxlint-disable-next-line typescript/no-base-to-string -- Node's types omit CallSite.toString
  return stack.slice(0, MAX_FRAMES).map((site) => `    at ${site.toString()}`);
}

/**
 * Sets `error.stack` to a stack formatted by `Error.prepareStackTrace`, which is where source maps are applied. Don't
 * call this during a sample, because that hook can be application code and may run regular expressions.
 */
export function applySourceMaps(error: Error, stack: Stack): void {
  try {
    const formatted: unknown = Error.prepareStackTrace?.(error, stack.slice(0, MAX_FRAMES));
    if (typeof formatted === "string") error.stack = formatted;
  } catch {
    // The error keeps the positions in the compiled code.
  }
}

/**
 * Returns what the blocking code is doing.
 * - `loading`: it loads or evaluates a module, which could never be imported again if it were terminated.
 * - `runtime`: it's inside Node or the logger right now, whose state the whole process shares.
 * - `other`: anything else, such as the plugin's own code.
 */
export function getActivity(sites: Stack): "loading" | "runtime" | "other" {
  const isLoading = sites.some((site) => {
    const file = site.getFileName() ?? "";
    // After a top-level await, the module loader is no longer on the stack.
    return file.startsWith("node:internal/modules/") || (file.startsWith("file:") && isTopLevel(site));
  });
  if (isLoading) return "loading";
  // Built-in functions have no file name. If no frame has one, assume that the code is inside Node.
  const innermost = sites.map((site) => site.getFileName()).find(Boolean) ?? "node:";
  const path = innermost.replaceAll("\\", "/");
  const isLogger = ["/pino/", "/sonic-boom/", "/telemetry/log-output."].some((part) => path.includes(part));
  return path.startsWith("node:") || isLogger ? "runtime" : "other";
}

/** Returns whether a frame is the body of a script or module: it has no name, and starts at the first character. */
function isTopLevel(site: NodeJS.CallSite): boolean {
  return !site.getFunctionName() && site.getEnclosingLineNumber() === 1 && site.getEnclosingColumnNumber() === 1;
}
