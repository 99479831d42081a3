import { randomUUID } from "node:crypto";
import { clearInterval, setInterval } from "node:timers";
import { runInThisContext } from "node:vm";
import { Worker } from "node:worker_threads";

// Indices into the memory that both threads share.
const HEARTBEAT = 0;
const IS_ENABLED = 1;
const TERMINATION = 2;
const IS_CONNECTED = 3;
const STATE_LENGTH = 4;

// Values at the index `TERMINATION`. The thread sets PENDING before each sample, and the main thread responds with
// DECLINED or REQUESTED. After REQUESTED, it waits until the thread has SENT the termination command to V8.
const PENDING = 0;
const DECLINED = 1;
const REQUESTED = 2;
const SENT = 3;

const HEARTBEAT_MS = 100;
const SAMPLE_MS = 50;
/** Native code can't be interrupted. Without this cap, all of its time would count for whatever runs next. */
const MAX_CPU_MS_PER_SAMPLE = 4 * SAMPLE_MS;
const DISCONNECT_TIMEOUT_MS = 1_000;

// The source is a string, so that bundlers don't need a second entry point. The session only exists during a stall.
const THREAD_SOURCE = `
const { Session } = require("node:inspector/promises");
const { setTimeout: delay } = require("node:timers/promises");
const { state, expression } = require("node:worker_threads").workerData;

async function sample(session) {
  Atomics.store(state, ${TERMINATION}, ${PENDING});
  const responses = [session.post("Runtime.evaluate", { expression, silent: true })];
  Atomics.wait(state, ${TERMINATION}, ${PENDING});
  if (Atomics.load(state, ${TERMINATION}) === ${REQUESTED}) {
    responses.push(session.post("Runtime.terminateExecution"));
    Atomics.store(state, ${TERMINATION}, ${SENT});
    Atomics.notify(state, ${TERMINATION});
  }
  await Promise.allSettled(responses);
}

async function watch() {
  for (;;) {
    const heartbeat = Atomics.load(state, ${HEARTBEAT});
    const isBlocked = () => Atomics.load(state, ${IS_ENABLED}) && Atomics.load(state, ${HEARTBEAT}) === heartbeat;
    await delay(${2 * HEARTBEAT_MS});
    if (!isBlocked()) continue;
    Atomics.store(state, ${IS_CONNECTED}, 1);
    const session = new Session();
    session.connectToMainThread();
    while (isBlocked()) {
      await sample(session);
      await delay(${SAMPLE_MS});
    }
    session.disconnect();
    Atomics.store(state, ${IS_CONNECTED}, 0);
    Atomics.notify(state, ${IS_CONNECTED});
  }
}

// Keep the thread alive, which a pending inspector call doesn't do.
setInterval(() => {}, 2 ** 30);
watch();`;

/**
 * Handles one sample, and returns true to make V8 terminate the blocking code.
 *
 * @param cpuMs - the main thread's CPU time since the previous sample
 */
export type SampleHandler = (cpuMs: number) => boolean;

/** A thread that interrupts the main thread while its event loop is blocked. */
export interface Sampler {
  /** Resumes or pauses sampling. */
  setEnabled(isEnabled: boolean): void;
  close(): void;
}

/**
 * Starts a thread that samples the main thread every 50 ms, once its event loop has been blocked for 200 to 400 ms.
 *
 * @param onStall - called at the first sample of a stall. It returns the handler for all of that stall's samples.
 * @param onError - called if the thread fails
 */
export function startSampler(onStall: () => SampleHandler, onError: (error: unknown) => void): Sampler {
  const state = new Int32Array(new SharedArrayBuffer(STATE_LENGTH * Int32Array.BYTES_PER_ELEMENT));
  // The thread takes a sample by calling a global function, which has this symbol as its key.
  const symbolName = `gatewright.watchdog.${randomUUID()}`;
  const thread = new Worker(THREAD_SOURCE, {
    eval: true,
    // Preloaded modules, such as tracing agents, must not start a second time.
    execArgv: [],
    env: {},
    workerData: { state, expression: `globalThis[Symbol.for("${symbolName}")]()` },
    resourceLimits: { maxYoungGenerationSizeMb: 1 },
  });
  thread.on("error", onError).unref();
  let stall: { onSample: SampleHandler; cpuTimeMs: number } | undefined;
  const heartbeat = setInterval(() => {
    stall = undefined;
    Atomics.add(state, HEARTBEAT, 1);
  }, HEARTBEAT_MS).unref();
  const sample = (): boolean => {
    stall ??= { onSample: onStall(), cpuTimeMs: getCpuTimeMs() };
    const shouldTerminate = stall.onSample(Math.min(getCpuTimeMs() - stall.cpuTimeMs, MAX_CPU_MS_PER_SAMPLE));
    stall.cpuTimeMs = getCpuTimeMs();
    return shouldTerminate;
  };
  // Get the global object that the inspector sees, which isn't our `globalThis` under Jest.
  const globals = runInThisContext("globalThis") as Record<symbol, unknown>;
  let isSampling = false;
  globals[Symbol.for(symbolName)] = (): void => {
    let decision = DECLINED;
    isSampling = true;
    try {
      if (Atomics.load(state, IS_ENABLED) === 1 && sample()) decision = REQUESTED;
    } finally {
      isSampling = false;
      Atomics.store(state, TERMINATION, decision);
      Atomics.notify(state, TERMINATION);
    }
    // Wait for the command. Otherwise, the blocking code could finish first, and V8 would terminate other code instead.
    if (decision === REQUESTED) Atomics.wait(state, TERMINATION, REQUESTED);
  };
  // Let the thread close its session before we exit, or Node prints "Waiting for the debugger to disconnect".
  const disconnect = (): void => {
    Atomics.store(state, IS_ENABLED, 0);
    // Don't wait if the process exits during a sample, because the thread is then waiting for us.
    if (!isSampling) Atomics.wait(state, IS_CONNECTED, 1, DISCONNECT_TIMEOUT_MS);
  };
  process.once("exit", disconnect);
  return {
    setEnabled: (isEnabled) => void Atomics.store(state, IS_ENABLED, Number(isEnabled)),
    close() {
      clearInterval(heartbeat);
      process.off("exit", disconnect);
      delete globals[Symbol.for(symbolName)];
      void thread.terminate();
    },
  };
}

function getCpuTimeMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
}
