import { spawn } from "node:child_process";
import { once } from "node:events";

/** Kills child processes and removes a temporary directory when the parent process exits, even on SIGKILL. @internal */
export interface OrphanGuard {
  /** Registers a child process to kill when this process exits. */
  watch(pid: number): void;
  /** Unregisters a child process that has exited, since its PID may be reused. */
  forget(pid: number): void;
  /** Stops the guard without killing the processes it still watches. */
  release(): Promise<void>;
}

// Each input line is the current list of process ids. The input closes when this process exits. `$1` is the directory.
const GUARD_SCRIPT = `
pids=
while read -r line; do pids=$line; done
[ "$pids" = released ] && exit 0
[ -n "$pids" ] && kill -KILL $pids 2>/dev/null
rm -rf -- "$1" || { sleep 1; rm -rf -- "$1"; }
`;

/**
 * Kills child processes and removes a temporary directory when this process exits for any reason. The cleanup runs in a
 * separate shell, because exit hooks don't run on SIGKILL.
 * @internal
 */
export function killOnParentExit(dir: string): OrphanGuard {
  const pids = new Set<number>();
  const shell = spawn("/bin/sh", ["-c", GUARD_SCRIPT, "gatewright-orphan-guard", dir], {
    cwd: "/",
    detached: true,
    stdio: ["pipe", "ignore", "ignore"],
  });
  const closed = once(shell, "close");
  // Ignore write errors, so that this process doesn't crash if the shell was killed.
  shell.stdin.on("error", () => {});
  const sendPids = () => {
    if (shell.stdin.writable) shell.stdin.write(`${[...pids].join(" ")}\n`);
  };

  return {
    watch(pid) {
      pids.add(pid);
      sendPids();
    },
    forget(pid) {
      if (pids.delete(pid)) sendPids();
    },
    async release() {
      shell.stdin.end("released\n");
      await closed;
    },
  };
}
