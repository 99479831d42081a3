import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import type { OrphanGuard } from "../binaries/orphan-guard.ts";

/** Options for one kubectl command in a test: the user and the standard input. */
export interface KubectlOptions {
  /** The user whose kubeconfig is used. @default "admin" */
  user?: string;
  /** The standard input, for `-f -`. An object is sent as JSON. */
  input?: string | object;
}

/** The output and the exit code of one kubectl command. */
export interface KubectlResult {
  stdout: string;
  /** Warnings and errors as a user sees them. */
  stderr: string;
  exitCode: number;
}

export interface KubectlRunner {
  run(args: string[], kubeconfig: string, input?: string | object): Promise<KubectlResult>;
  /** Kills the kubectl processes that still run. */
  stop(): Promise<void>;
}

/** Reported if kubectl is terminated by a signal. It's the code that shells use for SIGKILL. */
const KILLED_EXIT_CODE = 137;

/** Creates a runner for kubectl commands. If a command fails, the runner returns its exit code and throws no error. */
export function createKubectl(file: string, env: NodeJS.ProcessEnv, guard: OrphanGuard): KubectlRunner {
  // Maps the `close` promise of each running process to a function that kills the process.
  const running = new Map<Promise<unknown>, () => void>();

  return {
    async run(args, kubeconfig, input) {
      const child = spawn(file, args, {
        env: { ...env, KUBECONFIG: kubeconfig },
        stdio: ["pipe", "pipe", "pipe"],
      });
      const { pid } = child;
      if (pid) guard.watch(pid);
      const closed = once(child, "close").finally(() => {
        if (pid) guard.forget(pid);
        running.delete(closed);
      });
      // `kill()` can signal an arbitrary process if the child has no pid.
      if (pid) running.set(closed, () => child.kill("SIGKILL"));
      // Ignore write errors, because kubectl can exit before it has read all of its input.
      child.stdin.on("error", () => {});
      child.stdin.end(typeof input === "object" ? JSON.stringify(input) : input);
      const [stdout, stderr, [exitCode]] = await Promise.all([text(child.stdout), text(child.stderr), closed]);
      return { stdout, stderr, exitCode: (exitCode as number | null) ?? KILLED_EXIT_CODE };
    },
    async stop() {
      for (const kill of running.values()) kill();
      await Promise.allSettled(running.keys());
    },
  };
}
