/**
 * Waits for the promise, but rejects with the signal's reason as soon as the signal aborts. Unlike a race with
 * `util.aborted`, it leaves no listener on a long-lived signal, and runs in a browser.
 * @internal
 */
export function abortable<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const stop = () => reject(signal.reason);
    if (signal.aborted) stop();
    signal.addEventListener("abort", stop, { once: true });
    void promise.then(resolve, reject).finally(() => signal.removeEventListener("abort", stop));
  });
}
