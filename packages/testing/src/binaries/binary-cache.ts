import { createHash, randomUUID } from "node:crypto";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdir, rename, rm } from "node:fs/promises";
import { createServer, type Server } from "node:net";
import { basename, dirname, join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { findMissingBinaries } from "./executables.ts";
import { killOnParentExit, type OrphanGuard } from "./orphan-guard.ts";
import { getPlatform, getUserCache } from "./platform.ts";

const LOCK_RETRY_MS = 250;

/** Options of `cacheBinaries`: which binaries to keep in the user's cache, and how to create them. @internal */
export interface CachedBinaries {
  /** The directory in `gatewright/` of the user's cache. */
  name: string;
  /** The version of the binaries, for the name of their own directory. */
  version: string;
  /** The file names of the binaries. */
  binaries: readonly string[];
  /**
   * Creates the binaries in `workspace`, an empty temporary directory.
   * @returns the directory with the binaries, which becomes the directory in the cache
   */
  create(workspace: string, guard: OrphanGuard): Promise<string>;
  log: (line: string) => void;
  /** The environment variables, for `XDG_CACHE_HOME` and `HOME`. */
  env: NodeJS.ProcessEnv;
}

/**
 * Returns a directory in the user's cache that contains the given binaries.
 * If they are missing, creates them first.
 * If several processes need the binaries on Linux, only one process creates them, and the others wait.
 *
 * @returns the absolute path of the directory `gatewright/<name>/<version>-<os>-<arch>` in the cache
 * @internal
 */
export async function cacheBinaries(options: CachedBinaries): Promise<string> {
  const { binaries, create, log } = options;
  const folder = getCacheDirectory(options);
  const parent = dirname(folder);
  const isComplete = async () => (await findMissingBinaries(folder, binaries)).length === 0;
  if (await isComplete()) return folder;

  await mkdir(parent, { recursive: true });
  const lock = await acquireLock(folder, () => log(`Waiting for another process to create ${folder}`));
  const workspace = join(parent, `.${basename(folder)}-${randomUUID()}`);
  const guard = killOnParentExit(workspace);
  try {
    // Check again, because another process may have created the binaries while this one waited for the lock.
    if (await isComplete()) return folder;
    await mkdir(workspace);
    const created = await create(workspace, guard);
    const missing = await findMissingBinaries(created, binaries);
    if (missing.length > 0) throw new Error(`${missing.join(", ")} was not created`);
    // If someone deleted a binary from the cache, remove the incomplete directory so that the rename can succeed.
    // Check that it exists first, or this could remove the one that another process is just moving into place.
    if (existsSync(folder) && !(await isComplete())) await rm(folder, { recursive: true, force: true });
    // Without a lock, another process may have filled the cache first, which is just as good.
    await rename(created, folder).catch(async (error: unknown) => {
      if (!(await isComplete())) throw error;
    });
    return folder;
  } finally {
    await rm(workspace, { recursive: true, force: true });
    await guard.release();
    lock?.close();
  }
}

/** Returns the directory of binaries in the user's cache. The directory need not exist. */
export function getCacheDirectory({ name, version, env }: Pick<CachedBinaries, "name" | "version" | "env">): string {
  const { os, arch } = getPlatform();
  return join(getUserCache(env), "gatewright", name, `${version}-${os}-${arch}`);
}

/**
 * Waits until no other process of this machine holds the lock for a directory, and takes the lock.
 * The system releases the lock when the process exits.
 *
 * @param onWait - called once if another process holds the lock
 */
async function acquireLock(folder: string, onWait: () => void): Promise<Server | undefined> {
  // The lock is an abstract socket, which only Linux has. Elsewhere, concurrent processes may duplicate the work.
  if (process.platform !== "linux") return undefined;
  const socket = `\0gatewright-${createHash("sha256").update(folder).digest("hex")}`;
  for (let attempt = 0; ; attempt++) {
    const server = createServer();
    try {
      await once(server.listen(socket), "listening");
      return server;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "EADDRINUSE") throw error;
    }
    if (attempt === 0) onWait();
    await delay(LOCK_RETRY_MS);
  }
}
