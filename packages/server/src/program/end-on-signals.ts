/**
 * Makes SIGTERM and Ctrl-C end the process at once.
 *
 * @returns a function that ends this
 */
export function endOnSignals(): () => void {
  // While a plugin blocks the process, only Node's own handler ends it. Process 1 of a container does not have one.
  const signals = process.pid === 1 ? ["SIGTERM", "SIGINT"] : ["SIGTERM"];
  const end = (signal: NodeJS.Signals): void => {
    process.stderr.write(`the process received ${signal} before the server had started\n`);
    process.exit();
  };
  for (const signal of signals) process.on(signal, end);
  return () => {
    for (const signal of signals) process.off(signal, end);
  };
}
