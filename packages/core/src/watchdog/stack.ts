/**
 * Reads the stack of the code that blocks the event loop. This only works during a sample, on top of that code.
 *
 * Don't use regular expressions here. A sample can interrupt one, and they all share V8's backtracking stack. If ours
 * makes that stack grow, the interrupted one can crash the process (seen on Node.js 24.21).
 */

/** Returns the top of the stack, in lines such as `    at handle (file:///app/team.ts:9:5)`. */
export function formatStack(): string[] {
  const lines = String(captureStack(Error.prepareStackTrace)).split("\n");
  // The sampler's expression separates our own frames from the blocking code.
  const start = lines.findIndex((line) => line.trimStart().startsWith("at <anonymous>:1:")) + 1;
  return lines.slice(start, start + 10);
}

/**
 * Returns what the blocking code is doing.
 * - `loading`: it loads or evaluates a module, which could never be imported again if it were terminated.
 * - `runtime`: it's inside Node or the logger right now, whose state the whole process shares.
 */
export function getActivity(): "loading" | "runtime" | "other" {
  const all = captureStack((_error, sites) => sites) as NodeJS.CallSite[];
  const sites = all.slice(all.findIndex((site) => isTopLevel(site) && !site.getFileName()) + 1);
  const isLoading = sites.some((site) => {
    const file = site.getFileName() ?? "";
    // After a top-level await, the module loader is no longer on the stack.
    return file.startsWith("node:internal/modules/") || (file.startsWith("file:") && isTopLevel(site));
  });
  if (isLoading) return "loading";
  const innermost = sites.map((site) => site.getFileName()).find(Boolean) ?? "node:";
  const path = innermost.replaceAll("\\", "/");
  return path.startsWith("node:") || path.includes("/pino/") || path.includes("/sonic-boom/") ? "runtime" : "other";
}

function isTopLevel(site: NodeJS.CallSite): boolean {
  return !site.getFunctionName() && site.getEnclosingLineNumber() === 1 && site.getEnclosingColumnNumber() === 1;
}

/** Source: https://v8.dev/docs/stack-trace-api */
function captureStack(prepare: typeof Error.prepareStackTrace): unknown {
  const { prepareStackTrace, stackTraceLimit } = Error;
  Object.assign(Error, { prepareStackTrace: prepare, stackTraceLimit: Infinity });
  try {
    return new Error().stack;
  } finally {
    Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  }
}
