import { type ChildProcess, execFileSync, type SpawnOptions, spawn } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { fileURLToPath } from "node:url";

const STARTUP_TIMEOUT_MS = 120_000;

/** A server under test, in its own process and on its own core. */
export interface ServerProcess {
  readonly name: string;
  readonly port: number;
  /** Returns the CPU time that the process has used so far, in seconds. */
  cpuSeconds(): number;
  /** Returns the peak memory so far, in MB. */
  peakMegabytes(): number;
  stop(): Promise<void>;
}

/** The CPU cores for servers and for the load. Undefined if processes cannot be pinned to cores. */
export const cores: { server: string; load: string } | undefined = canPinToCores()
  ? { server: "0", load: "1" }
  : undefined;

function canPinToCores(): boolean {
  try {
    execFileSync("taskset", ["-c", "0,1", "true"], { stdio: "ignore" });
    return true;
  } catch {
    return false;
  }
}

/** Wraps a command so that it runs only on one CPU core. Returns it unchanged if processes cannot be pinned. */
export function pinToCore(core: "server" | "load", command: string, args: string[]): [command: string, args: string[]] {
  return cores === undefined ? [command, args] : ["taskset", ["-c", cores[core], command, ...args]];
}

/** Keeps this process on the load's core until the result is disposed of. */
export function moveToLoadCore(): Disposable | undefined {
  if (cores === undefined) return undefined;
  const original = /^Cpus_allowed_list:\s+(\S+)/m.exec(readFileSync("/proc/self/status", "utf8"))?.[1] as string;
  const moveTo = (list: string) => execFileSync("taskset", ["--all-tasks", "-pc", list, String(process.pid)]);
  moveTo(cores.load);
  return { [Symbol.dispose]: () => void moveTo(original) };
}

/**
 * Starts a server, and waits until it prints that it is listening.
 *
 * @param script - a path relative to this folder, or an absolute path
 * @param hashSeed - the seed of V8's hash tables. A random seed changes the speed of a process by some percent.
 * Compared servers therefore need the same seed, and the results need several seeds.
 */
export function startServer(
  name: string,
  script: string,
  args: readonly string[],
  port: number,
  hashSeed?: number,
): Promise<ServerProcess> {
  const path = fileURLToPath(new URL(script, import.meta.url));
  const flags = hashSeed === undefined ? [] : [`--hash-seed=${hashSeed}`];
  return startProgram(name, [process.execPath, ...flags, path, ...args], port, "listening");
}

/** Starts a program, and waits until it prints the line `readyLine`. */
export async function startProgram(
  name: string,
  [program, ...args]: readonly [string, ...string[]],
  port: number,
  readyLine: string,
  options: SpawnOptions = {},
): Promise<ServerProcess> {
  const child = spawn(...pinToCore("server", program, args), { ...options, stdio: ["ignore", "pipe", "inherit"] });
  const exited = new Promise<void>((resolve) => child.once("exit", () => resolve()));
  const timeout = setTimeout(() => child.kill("SIGKILL"), STARTUP_TIMEOUT_MS);
  await waitForReadyLine(child, name, readyLine).finally(() => clearTimeout(timeout));
  const readProcFile = (file: string) => readFileSync(`/proc/${child.pid}/${file}`, "utf8");
  return {
    name,
    port,
    cpuSeconds() {
      // Each thread's schedstat starts with its CPU time in nanoseconds. The process's stat only counts ticks of 10 ms.
      const threads = readdirSync(`/proc/${child.pid}/task`);
      return threads.reduce((sum, id) => sum + Number.parseInt(readProcFile(`task/${id}/schedstat`), 10), 0) / 1e9;
    },
    // VmHWM is the peak resident set size.
    peakMegabytes: () => Number(/VmHWM:\s+(\d+) kB/.exec(readProcFile("status"))?.[1]) / 1024,
    stop() {
      child.kill("SIGKILL");
      return exited;
    },
  };
}

function waitForReadyLine(child: ChildProcess, name: string, readyLine: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const stdout = child.stdout as Readable;
    const lines = createInterface({ input: stdout }).on("line", (line) => {
      // Skip any log lines that the server prints first.
      if (line !== readyLine) return;
      // Keep draining the log, as a container runtime does, but without the cost of splitting it into lines.
      lines.close();
      stdout.resume();
      resolve();
    });
    child.once("error", reject);
    child.once("exit", (code, signal) =>
      reject(new Error(`${name} exited or timed out during startup (${code ?? signal})`)),
    );
  });
}
