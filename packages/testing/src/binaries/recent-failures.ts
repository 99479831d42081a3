import { createHash } from "node:crypto";
import { mkdir, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { getUserCache } from "./platform.ts";

const RETRY_AFTER_MS = 3_600_000;

export interface RecentFailures {
  /** The directory with one file per failure. Deleting it allows an immediate retry. */
  folder: string;
  /** Returns why the download failed, if it did so in the last hour. */
  get(key: string): Promise<string | undefined>;
  add(key: string, reason: string): Promise<void>;
}

/** Remembers failed downloads for an hour in the user's cache, so that other test processes don't retry them. */
export function openRecentFailures(env: NodeJS.ProcessEnv): RecentFailures {
  const folder = join(getUserCache(env), "gatewright", "failed-downloads");
  // A user who has corrected the proxy settings shouldn't get the old error. Only the part after any password counts.
  const proxySettings = ["HTTPS_PROXY", "HTTP_PROXY", "NO_PROXY"]
    .map((name) => (env[name] || env[name.toLowerCase()])?.replace(/^.*@/s, "@"))
    .join();
  const getFile = (key: string) =>
    join(
      folder,
      createHash("sha256")
        .update(key + proxySettings)
        .digest("hex"),
    );
  return {
    folder,
    async get(key) {
      try {
        const { mtimeMs } = await stat(getFile(key));
        if (Date.now() - mtimeMs > RETRY_AFTER_MS) return undefined;
        return await readFile(getFile(key), "utf8");
      } catch {
        return undefined;
      }
    },
    async add(key, reason) {
      // Ignore write errors, such as a full disk, so that they don't mask the download's error.
      await mkdir(folder, { recursive: true })
        .then(() => writeFile(getFile(key), reason))
        .catch(() => {});
    },
  };
}
