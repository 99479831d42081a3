import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type { OrphanGuard } from "./orphan-guard.ts";
import { waitUntil } from "./wait-until.ts";

const PROBE_TIMEOUT_MS = 2_000;
const LOG_TAIL_LINES = 15;

/** Options for `startChild`, which starts a program as a child process. @internal */
export interface ChildOptions {
  /** The name of the program in error messages. */
  name: string;
  file: string;
  args: string[];
  env: NodeJS.ProcessEnv;
  /** @default the working directory of this process */
  cwd?: string;
  /** The absolute path of the log. Output is appended. */
  logFile: string;
  guard: OrphanGuard;
}

/** A child process that writes its output to a log file. @internal */
export interface Child {
  name: string;
  pid: number;
  /** Returns how the process exited, such as `exit code 1` or `SIGKILL`, or undefined while it's running. */
  exitStatus(): string | undefined;
  /** Calls `report` if the process exits without `stop` having been called. */
  onUnexpectedEnd(report: (exitStatus: string) => void): void;
  /** Sends `signal` (SIGTERM by default), then SIGKILL after `graceMs`. Resolves once the process has exited. */
  stop(graceMs: number, signal?: NodeJS.Signals): Promise<void>;
  /** Sends a non-terminating signal, such as SIGSTOP. */
  signal(signal: NodeJS.Signals): void;
  /** Returns the last 15 lines of the log. */
  lastLines(): Promise<string>;
}

/**
 * Waits for a child process to become ready by polling `ready` until it returns true. An error counts as not ready.
 *
 * @throws Error with the last lines of the child's log if the child exits first or `timeoutMs` elapses
 * @internal
 */
export async function untilReady(
  child: Child,
  ready: (signal: AbortSignal) => Promise<boolean>,
  timeoutMs: number,
): Promise<void> {
  // Time out each probe, because another process on the port could accept the request and never respond.
  const isReadyOrExited = () => child.exitStatus() !== undefined || ready(AbortSignal.timeout(PROBE_TIMEOUT_MS));
  const failure = await waitUntil(isReadyOrExited, { what: `${child.name} to be ready`, timeoutMs }).then(
    () => child.exitStatus() && `${child.name} exited (${child.exitStatus()}) before it was ready`,
    (error: Error) => error.message,
  );
  if (failure) throw new Error(`${failure}. The last lines of its log:\n${await child.lastLines()}`);
}

/**
 * Starts a child process in its own session, so that Ctrl-C only reaches the parent, which decides what to stop.
 * @internal
 */
export async function startChild(options: ChildOptions): Promise<Child> {
  const { name, file, args, env, cwd, logFile, guard } = options;
  const logFd = openSync(logFile, "a", 0o600);
  let exitStatus: string | undefined;
  let isStopRequested = false;
  const child = spawn(file, args, {
    env,
    cwd,
    detached: true,
    stdio: ["ignore", logFd, logFd],
  });
  closeSync(logFd);
  const exited = new Promise<void>((resolve) => {
    child.once("exit", (code, signal) => {
      exitStatus = signal ?? `exit code ${code}`;
      if (child.pid) guard.forget(child.pid);
      resolve();
    });
  });
  if (child.pid) guard.watch(child.pid);
  await once(child, "spawn");

  return {
    name,
    pid: child.pid as number,
    exitStatus: () => exitStatus,
    onUnexpectedEnd(report) {
      void exited.then(() => {
        if (!isStopRequested) report(exitStatus as string);
      });
    },
    async stop(graceMs, signal = "SIGTERM") {
      isStopRequested = true;
      if (exitStatus !== undefined) return;
      child.kill(signal);
      const timer = setTimeout(() => child.kill("SIGKILL"), graceMs);
      await exited;
      clearTimeout(timer);
    },
    signal(signal) {
      child.kill(signal);
    },
    async lastLines() {
      return (await readFile(logFile, "utf8")).trimEnd().split("\n").slice(-LOG_TAIL_LINES).join("\n");
    },
  };
}
