import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";

export interface Usage {
  /** User and system time of all threads and child processes. */
  readonly seconds: number;
  /** Peak RSS. */
  readonly mebibytes: number;
}

export interface Measurement extends Usage {
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a command under GNU time, because Node.js doesn't report the resource usage of a child process. */
export function measureProcess(command: readonly string[], cwd: string): Measurement {
  const file = join(cwd, ".usage");
  const { error, status, stdout, stderr } = spawnSync("time", ["--quiet", "-f", "%U %S %M", "-o", file, ...command], {
    cwd,
    encoding: "utf8",
    maxBuffer: 2 ** 30,
  });
  if (error) throw new Error("Cannot measure a process. Install GNU time.", { cause: error });
  const [user, system, kibibytes] = readFileSync(file, "utf8").split(" ").map(Number) as [number, number, number];
  return { seconds: user + system, mebibytes: kibibytes / 1024, exitCode: status, stdout, stderr };
}
