import { spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { closeSync, openSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer, type Server } from "node:net";
import { waitUntil } from "./wait-until.ts";

/** Options for `startChild`, which starts a program as a child process. */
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

/** A child process that writes its output to a log file. */
export interface Child {
  name: string;
  pid: number;
  /** Returns how the process exited, such as `exit code 1` or `SIGKILL`, or undefined while it's running. */
  ending(): string | undefined;
  /** Calls `report` if the process exits without `stop` having been called. */
  onUnexpectedEnd(report: (ending: string) => void): void;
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
 */
export async function untilReady(
  child: Child,
  ready: (signal: AbortSignal) => Promise<boolean>,
  timeoutMs: number,
): Promise<void> {
  // Another process on the port can accept the request and never respond.
  const responded = () => child.ending() !== undefined || ready(AbortSignal.timeout(2_000));
  const why = await waitUntil(responded, { what: `${child.name} to be ready`, timeoutMs }).then(
    () => child.ending() && `${child.name} exited (${child.ending()}) before it was ready`,
    (error: Error) => error.message,
  );
  if (why) throw new Error(`${why}. The last lines of its log:\n${await child.lastLines()}`);
}

/** Starts a child process in its own session, so that Ctrl-C only reaches the parent, which decides what to stop. */
export async function startChild(options: ChildOptions): Promise<Child> {
  const { name, file, args, env, cwd, logFile, guard } = options;
  const log = openSync(logFile, "a", 0o600);
  let ending: string | undefined;
  let stopped = false;
  const child = spawn(file, args, {
    env,
    cwd,
    detached: true,
    stdio: ["ignore", log, log],
  });
  closeSync(log);
  const exited = new Promise<void>((resolve) => {
    child.once("exit", (code, signal) => {
      ending = signal ?? `exit code ${code}`;
      if (child.pid) guard.forget(child.pid);
      resolve();
    });
  });
  if (child.pid) guard.watch(child.pid);
  await once(child, "spawn");

  return {
    name,
    pid: child.pid as number,
    ending: () => ending,
    onUnexpectedEnd(report) {
      void exited.then(() => {
        if (!stopped) report(ending as string);
      });
    },
    async stop(graceMs, signal = "SIGTERM") {
      stopped = true;
      if (ending !== undefined) return;
      child.kill(signal);
      const timer = setTimeout(() => child.kill("SIGKILL"), graceMs);
      await exited;
      clearTimeout(timer);
    },
    signal(signal) {
      child.kill(signal);
    },
    async lastLines() {
      return (await readFile(logFile, "utf8")).trimEnd().split("\n").slice(-15).join("\n");
    },
  };
}

/** Kills child processes and removes a temporary directory when the parent process exits, even on SIGKILL. */
export interface OrphanGuard {
  /** Registers a child process to kill when this process exits. */
  watch(pid: number): void;
  /** Unregisters a child process that has exited, since its PID may be reused. */
  forget(pid: number): void;
  /** Stops the guard without killing the processes it still watches. */
  release(): Promise<void>;
}

// Each input line is the current list of process ids. The input ends when this process ends.
const script = `
pids=
while read -r line; do pids=$line; done
[ "$pids" = released ] && exit 0
[ -n "$pids" ] && kill -KILL $pids 2>/dev/null
rm -rf -- "$1" || { sleep 1; rm -rf -- "$1"; }
`;

/**
 * Kills child processes and removes a temporary directory when this process exits for any reason. The cleanup runs in a
 * separate shell, because exit hooks don't run on SIGKILL.
 */
export function killOnParentExit(dir: string): OrphanGuard {
  const pids = new Set<number>();
  const shell = spawn("/bin/sh", ["-c", script, "gatewright-orphan-guard", dir], {
    cwd: "/",
    detached: true,
    stdio: ["pipe", "ignore", "ignore"],
  });
  const ended = once(shell, "close");
  // If the shell was killed, the error must not end this process.
  shell.stdin.on("error", () => {});
  const tell = () => {
    if (shell.stdin.writable) shell.stdin.write(`${[...pids].join(" ")}\n`);
  };

  return {
    watch(pid) {
      pids.add(pid);
      tell();
    },
    forget(pid) {
      if (pids.delete(pid)) tell();
    },
    async release() {
      shell.stdin.end("released\n");
      await ended;
    },
  };
}

/**
 * Returns TCP ports on 127.0.0.1 that are free now.
 * Another process can take a port before the caller uses it, so the caller must be able to retry.
 */
export async function freePorts(count: number): Promise<number[]> {
  const servers = new Map<number, Server>();
  try {
    while (servers.size < count) {
      // These ports are below the ephemeral range, so a process can restart on the same port.
      const port = randomInt(10_000, 32_768);
      if (servers.has(port)) continue;
      const server = createServer();
      const listening = once(server, "listening");
      server.listen(port, "127.0.0.1");
      try {
        await listening;
        servers.set(port, server);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== "EADDRINUSE") throw error;
      }
    }
    return [...servers.keys()];
  } finally {
    await Promise.all([...servers.values()].map((server) => once(server.close(), "close")));
  }
}
