// Runs a program with a kubeconfig, environment variables and a terminal.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type CompanyCluster, pki } from "./company-cluster.ts";

/** What a user's machine looks like. By default, `~/.kube/config` has alice's token and the intermediate CA. */
export interface Setup {
  /** Added to the default cluster. `undefined` removes a field. */
  cluster?: object;
  /** Replaces the default user. */
  user?: object;
  /** Added to the default context. */
  context?: object;
  /** More files, relative to the home directory, which is also the working directory. Plain objects become JSON. */
  files?: Record<string, string | object>;
  env?: Record<string, string>;
  args?: string[];
  /** Runs the program on a terminal, and types this line after `PROMPT`. */
  types?: string;
}

export const PROMPT = "MFA code:";

export function toKubeconfig({ port, plane }: CompanyCluster, setup: Setup, name = "a"): object {
  const { cluster, user = { token: plane.token("alice") }, context } = setup;
  const defaults = { server: `https://localhost:${port}`, "certificate-authority-data": btoa(pki.intermediate) };
  return {
    apiVersion: "v1",
    kind: "Config",
    clusters: [{ name, cluster: { ...defaults, ...cluster } }],
    users: [{ name, user }],
    contexts: [{ name, context: { cluster: name, user: name, ...context } }],
    "current-context": name,
  };
}

/** Returns the exit code, standard output and standard error as one text, and the home directory. */
export async function runInSetup(cluster: CompanyCluster, setup: Setup, command: string[]) {
  const home = await cluster.makeFolder();
  for (const [name, content] of Object.entries({ ".kube/config": toKubeconfig(cluster, setup), ...setup.files })) {
    await mkdir(dirname(join(home, name)), { recursive: true });
    const data = typeof content === "string" || Buffer.isBuffer(content) ? content : JSON.stringify(content);
    await writeFile(join(home, name), data, { mode: 0o700 });
  }
  const argv = [...command, ...(setup.args ?? [])];
  // util-linux's `script` provides the terminal.
  const onTerminal = ["script", "--quiet", "--return", "--command", argv.map((arg) => `'${arg}'`).join(" "), "log"];
  const [file = "", ...args] = setup.types === undefined ? argv : onTerminal;
  const env = {
    HOME: home,
    PATH: `${home}/bin:${process.env["PATH"]}`,
    NODE_COMPILE_CACHE: join(home, "../compile-cache"),
    ...setup.env,
  };
  const child = spawn(file, args, { cwd: home, env });
  if (setup.types === undefined) child.stdin.end();
  let output = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding("utf8").on("data", (text: string) => {
      output += text;
      if (setup.types !== undefined && text.includes(PROMPT)) child.stdin.write(`${setup.types}\n`);
    });
  }
  const [exitCode] = (await once(child, "close")) as [number];
  return { exitCode, output, home };
}
