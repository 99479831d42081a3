import { Worker } from "node:worker_threads";
import { exitCodes } from "./errors.ts";

// An endless loop also stops the timers of its own thread.
const THREAD = `
const { workerData: { state, text } } = require("node:worker_threads");
let last = 0;
let seconds = 0;
setInterval(() => {
  const [calls, length] = [Atomics.load(state, 0), Atomics.load(state, 1)];
  seconds = calls === last ? seconds + 1 : 0;
  last = calls;
  if (length === 0 || seconds !== 5) return;
  const name = Buffer.from(text.slice(0, length)).toString();
  const advice = "check it for infinite loops and promises that never settle";
  require("node:fs").writeSync(2, "\\nthe plugin " + name + " is still running after 5 s: " + advice + "\\n");
}, 1000);`;

/**
 * Prints the name of a plugin that hangs during its import or in `setup`, where no timeout or watchdog applies.
 *
 * @returns a function that ends this
 * @internal
 */
export async function nameSlowPlugins(): Promise<() => void> {
  const { onPluginCode } = await import("@gatewright/core/diagnostics");
  const state = new Int32Array(new SharedArrayBuffer(8));
  const text = Buffer.from(new SharedArrayBuffer(1000));
  let running: string | undefined;
  let thread: Worker | undefined;
  onPluginCode((plugin) => {
    running = plugin;
    Atomics.store(state, 1, plugin === undefined ? 0 : text.write(plugin));
    Atomics.add(state, 0, 1);
    if (thread !== undefined) return;
    thread = new Worker(THREAD, { eval: true, execArgv: [], workerData: { state, text } });
    thread.unref();
    // Without this thread, only the names are missing.
    thread.on("error", () => {});
  });
  // Node ends the process if nothing can settle the promise any more.
  const explain = (): void => {
    if (running === undefined) return;
    process.stderr.write(`the plugin ${running} is waiting for a promise that never settles\n`);
    process.exitCode = exitCodes.wrongUsage;
  };
  process.once("beforeExit", explain);
  return () => {
    process.off("beforeExit", explain);
    onPluginCode(undefined);
    void thread?.terminate();
  };
}
