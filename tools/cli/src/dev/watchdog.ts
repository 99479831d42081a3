import { url as debuggerUrl } from "node:inspector";
import { Worker } from "node:worker_threads";

/** Shared with the watchdog's thread: a counter that increases while the event loop runs, and the last called plugin. */
const state = new Int32Array(new SharedArrayBuffer(8));
const [BEAT, PLUGIN] = [0, 1];
const names: string[] = ["none"];

/** Remembers the last plugin whose code has started. */
export function rememberPlugin(name: string | undefined): void {
  if (name !== undefined) state[PLUGIN] = names.indexOf(name);
}

// This thread also runs while a plugin blocks the event loop. It counts its own seconds, because both threads stop if
// the machine is suspended.
const THREAD = `
const { workerData: { state, names, logSeconds, killSeconds } } = require("node:worker_threads");
let beat = -1;
let seconds = 0;
setInterval(() => {
  const now = Atomics.load(state, ${BEAT});
  seconds = now === beat ? seconds + 1 : 0;
  beat = now;
  if (seconds !== logSeconds && seconds !== killSeconds) return;
  const plugin = names[Atomics.load(state, ${PLUGIN})];
  const isEnd = seconds === killSeconds;
  const msg = "the server has been blocked for " + seconds + " s" + (isEnd ? " and ends now" : "") +
    "; check the plugin that was called last for endless loops and slow regular expressions";
  try {
    require("node:fs").writeSync(1, JSON.stringify({ level: 50, time: new Date(), plugin, msg }) + "\\n");
  } catch {}
  if (isEnd) process.kill(process.pid, "SIGKILL");
}, 1000);`;

/**
 * Starts a thread that logs the plugin's name if a handler blocks the process for `logSeconds`, for example by an endless
 * loop. After `killSeconds`, the thread kills the process, and `gatewright dev` starts the plugins again.
 *
 * @param plugins - the names of all plugins
 */
export function startWatchdog(
  plugins: readonly string[],
  { logSeconds, killSeconds }: { readonly logSeconds: number; readonly killSeconds: number },
): void {
  names.push(...plugins);
  const options = {
    eval: true,
    execArgv: [],
    workerData: { state, names, logSeconds, killSeconds },
    resourceLimits: { maxOldGenerationSizeMb: 32 },
  };
  const worker = new Worker(THREAD, options);
  worker.unref();
  // Without this thread, a blocked process ends when the next saved file replaces it.
  worker.on("error", () => {});
  const beat = (): void => {
    state[BEAT] = ((state[BEAT] ?? 0) + 1) | 0;
    // At a breakpoint, the process stops for as long as the user wants.
    if (debuggerUrl() !== undefined) void worker.terminate();
  };
  setInterval(beat, 500).unref();
}
