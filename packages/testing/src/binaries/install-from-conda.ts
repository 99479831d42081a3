import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFile, lstat, mkdir, readdir } from "node:fs/promises";
import { basename, join } from "node:path";
import { findInPath, isExecutable } from "./executables.ts";
import type { OrphanGuard } from "./orphan-guard.ts";

/** Options of `installFromConda`. @internal */
export interface CondaInstallation {
  /** The packages of conda-forge with their versions, such as `etcd=3.4.16`. */
  packages: readonly string[];
  /** The file names of the binaries to keep. They must need no libraries of other packages. */
  binaries: readonly string[];
  /** An empty temporary directory, as `cacheBinaries` passes it to `create`. */
  workspace: string;
  guard: OrphanGuard;
  /** Receives one line of progress at a time. */
  log: (line: string) => void;
  /** The environment variables of the installer. `PATH`, `MAMBA_EXE` and `CONDA_EXE` say where the installer is. */
  env: NodeJS.ProcessEnv;
  /** Milliseconds after which an installer that writes no data is killed. @default 45_000 */
  stallTimeoutMs?: number;
}

export const NO_INSTALLER = "neither micromamba nor conda is installed";

const PROGRESS_INTERVAL_MS = 5_000;
const ERROR_TAIL_LINES = 5;

/** Returns the path of micromamba, mamba or conda, or undefined if none is installed. */
export async function findCondaInstaller(env: NodeJS.ProcessEnv): Promise<string | undefined> {
  for (const name of ["micromamba", "mamba", "conda"]) {
    const [file] = await findInPath(name, env);
    if (file) return file;
  }
  // Fall back to these variables, because an installer's shell hook sets them without necessarily changing PATH.
  for (const file of [env.MAMBA_EXE, env.CONDA_EXE]) {
    if (file && (await isExecutable(file))) return file;
  }
  return undefined;
}

/**
 * Installs binaries from conda-forge with micromamba, mamba or conda. Uses no other channel.
 *
 * @returns the directory in `workspace` with the binaries
 * @throws Error with a message of one line, if there is no installer, or if the installer fails or hangs
 * @internal
 */
export async function installFromConda(installation: CondaInstallation): Promise<string> {
  const { packages, binaries, workspace, log, env } = installation;
  const installer = await findCondaInstaller(env);
  if (!installer) throw new Error(NO_INSTALLER);
  log(`Installing ${packages.join(", ")} from conda-forge with ${basename(installer)} (first run only)`);
  const prefix = join(workspace, "env");
  const channel = ["--override-channels", "--channel=conda-forge"];
  const args = ["create", "--yes", "--quiet", ...channel, "--prefix", prefix, ...packages];
  await runInstaller(installer, args, installation);
  const bin = join(workspace, "bin");
  await mkdir(bin);
  // Copy instead of moving, because the originals can be symbolic links into the installer's cache.
  for (const name of binaries) await copyFile(join(prefix, "bin", name), join(bin, name));
  return bin;
}

async function runInstaller(
  installer: string,
  args: string[],
  { workspace, guard, log, env, stallTimeoutMs = 45_000 }: CondaInstallation,
): Promise<void> {
  const name = basename(installer);
  // The installers print no progress to a pipe, so put their cache in the workspace and watch its size instead.
  const downloads = join(workspace, "downloads");
  await mkdir(downloads);
  const child = spawn(installer, args, {
    env: {
      ...env,
      CONDA_PKGS_DIRS: downloads,
      TMPDIR: downloads,
      // Keep the temporary environment out of the user's list of environments.
      CONDA_REGISTER_ENVS: "false",
      MAMBA_REGISTER_ENVS: "false",
    },
    stdio: ["ignore", "ignore", "pipe"],
  });
  if (child.pid) guard.watch(child.pid);
  let stderr = "";
  child.stderr.setEncoding("utf8").on("data", (text: string) => (stderr += text));

  const startedAt = performance.now();
  let size = 0;
  let isStalled = false;
  const stallTimer = setTimeout(() => {
    isStalled = true;
    child.kill("SIGKILL");
    // Close the pipe too, or a child of the installer could hold it open and delay the `close` event.
    child.stderr.destroy();
  }, stallTimeoutMs);
  const checkProgress = async () => {
    const currentSize = await getDirectorySize(downloads);
    if (child.exitCode !== null || child.signalCode !== null) return;
    if (currentSize !== size) stallTimer.refresh();
    size = currentSize;
    const seconds = Math.round((performance.now() - startedAt) / 1000);
    log(`  ${name}: ${seconds} s, ${Math.round(size / 1_000_000)} MB`);
  };
  const progressTimer = setInterval(() => void checkProgress(), PROGRESS_INTERVAL_MS);

  try {
    const [code] = await once(child, "close");
    if (isStalled) throw new Error(`${name} made no progress for ${stallTimeoutMs / 1000} s`);
    if (code !== 0) {
      // An installer can print the URL of its proxy, with the password.
      stderr = stderr.replaceAll(/:\/\/[^\s/]+@/g, "://");
      const lines = stderr.split("\n").filter((line) => line.trim() !== "");
      for (const line of lines.slice(-ERROR_TAIL_LINES)) log(`  ${name}: ${line.trim()}`);
      throw new Error(`${name} could not install the binaries from conda-forge`, { cause: stderr });
    }
  } finally {
    clearTimeout(stallTimer);
    clearInterval(progressTimer);
    if (child.pid) guard.forget(child.pid);
  }
}

/** Returns the size of a directory in bytes, ignoring files that disappear meanwhile. */
async function getDirectorySize(folder: string): Promise<number> {
  const names = await readdir(folder, { recursive: true }).catch(() => []);
  const files = await Promise.all(names.map((name) => lstat(join(folder, name)).catch(() => undefined)));
  return files.reduce((sum, file) => sum + (file?.size ?? 0), 0);
}
