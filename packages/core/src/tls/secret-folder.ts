import { appendFile, mkdir, readFile } from "node:fs/promises";
import { basename, join, resolve } from "node:path";

/**
 * Creates a folder for secrets that only its owner can read, and makes Git ignore them. Leaves an existing folder alone
 * unless it's `.gatewright`, because any other one belongs to the user.
 *
 * @param secrets - the names to add if the user has written a `.gitignore` that doesn't ignore everything
 * @internal
 */
export async function ensureSecretFolder(folder: string, secrets: readonly string[]): Promise<void> {
  const isNew = (await mkdir(folder, { recursive: true, mode: 0o700 })) !== undefined;
  if (!isNew && basename(resolve(folder)) !== ".gatewright") return;
  const gitignore = join(folder, ".gitignore");
  const content = await readFile(gitignore, "utf8").catch(() => "");
  const lines = content.split(/\r?\n/);
  const patterns = content === "" ? ["*"] : secrets.map((name) => `/${name}`);
  const missing = patterns.filter((pattern) => !lines.includes(pattern));
  if (missing.length === 0 || lines.includes("*")) return;
  const separator = lines.at(-1) === "" ? "" : "\n";
  // Tolerate a read-only folder, whose certificate can still be served.
  await appendFile(gitignore, `${separator}${missing.join("\n")}\n`).catch(() => {});
}
