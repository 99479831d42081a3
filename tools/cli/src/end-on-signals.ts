/**
 * Selects whether SIGTERM and Ctrl-C end the process at once. This module has no imports, so that it works while the
 * other modules are still loading.
 */
export function endOnSignals(isActive: boolean): void {
  // While a plugin blocks the process, only Node's own handler ends it. Process 1 of a container does not have one.
  for (const signal of process.pid === 1 ? ["SIGTERM", "SIGINT"] : ["SIGTERM"]) {
    if (isActive) process.on(signal, end);
    else process.off(signal, end);
  }
}

function end(signal: NodeJS.Signals): void {
  process.stderr.write(`the process received ${signal} before the server had started\n`);
  process.exit();
}
