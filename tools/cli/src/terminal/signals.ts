const SIGNALS = ["SIGINT", "SIGTERM"] as const;

/**
 * One Ctrl-C can arrive twice: the terminal sends it to the whole process group, and `npm run` and `npx` also forward
 * it. `timeout` sends its signal twice as well.
 */
const DUPLICATE_SIGNAL_MS = 500;

/**
 * Resolves on the next Ctrl-C, SIGTERM or SIGHUP. Another Ctrl-C or SIGTERM kills the process, unless it's an immediate
 * duplicate. A closing terminal can send several SIGHUPs, so those never do.
 */
export function waitForShutdownSignal(): Promise<void> {
  return new Promise((resolve) => {
    const onSignal = (): void => {
      resolve();
      setTimeout(() => {
        for (const signal of SIGNALS) process.off(signal, onSignal);
      }, DUPLICATE_SIGNAL_MS).unref();
    };
    for (const signal of [...SIGNALS, "SIGHUP"]) process.on(signal, onSignal);
  });
}
