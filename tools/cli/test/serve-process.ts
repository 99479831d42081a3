// Runs the CLI in a child process, as a user would.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { withoutProgress } from "./test-terminal.ts";

const MAIN = fileURLToPath(new URL("../src/main.ts", import.meta.url));

export interface ProcessResult {
  readonly code: number | null;
  readonly stdout: string;
  /** Has no lines of progress. */
  readonly stderr: string;
}

export interface GatewrightProcess {
  readonly child: ChildProcess;
  readonly ended: Promise<ProcessResult>;
  /** Resolves to the URL of the server. Rejects if the process exits first. */
  url(): Promise<string>;
  /** Resolves to the ports that the server has logged once it listens. Rejects if it lacks metrics or an inspector. */
  ports(): Promise<{ https: number; metrics: number; inspector: number }>;
}

/** Starts `gatewright` with `args` in `cwd`. The caller must stop the process. */
export function startGatewright(args: readonly string[], cwd: string): GatewrightProcess {
  const nodeArgs = ["--disable-warning=ExperimentalWarning", MAIN];
  const child = spawn(process.execPath, [...nodeArgs, ...args], { cwd, stdio: ["ignore", "pipe", "pipe"] });
  const output = { stdout: "", stderr: "" };
  child.stdout.setEncoding("utf8").on("data", (text: string) => (output.stdout += text));
  child.stderr.setEncoding("utf8").on("data", (text: string) => (output.stderr += text));
  const ended = once(child, "close").then(
    ([code]): ProcessResult => ({ code, ...output, stderr: withoutProgress(output.stderr) }),
  );
  /** Waits for the first group of `pattern` in the server's log. */
  const readLog = async (pattern: RegExp): Promise<string> => {
    for (;;) {
      const [, value] = pattern.exec(output.stdout) ?? [];
      if (value !== undefined) return value;
      const exit = await Promise.race([ended, once(child.stdout, "data").then(() => undefined)]);
      if (exit !== undefined) throw new Error(`it ended: ${JSON.stringify(exit)}`);
    }
  };
  const getPort = (field: string): number => {
    const [, port] = new RegExp(`"${field}":(\\d+)`).exec(output.stdout) ?? [];
    if (port === undefined) throw new Error(`the log has no ${field}: ${output.stdout}`);
    return Number(port);
  };
  const url = () => readLog(/"url":"([^"]+)".*"msg":"listening"/);
  return {
    child,
    ended,
    url,
    async ports() {
      const https = Number(new URL(await url()).port);
      return { https, metrics: getPort("metricsPort"), inspector: getPort("inspectorPort") };
    },
  };
}
