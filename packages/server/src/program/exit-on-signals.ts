/**
 * Makes the process exit immediately on SIGTERM and Ctrl-C.
 *
 * @returns a function that removes the signal handlers
 */
export function exitOnSignals(): () => void {
  // Leave SIGINT to Node's default handler, which works even while a plugin blocks the event loop. PID 1 of a container
  // has no default handler, so it needs ours.
  const signals = process.pid === 1 ? ["SIGTERM", "SIGINT"] : ["SIGTERM"];
  const exit = (signal: NodeJS.Signals): void => {
    process.stderr.write(`the process received ${signal} before the server had started\n`);
    process.exit();
  };
  for (const signal of signals) process.on(signal, exit);
  return () => {
    for (const signal of signals) process.off(signal, exit);
  };
}
