import { readFile, writeFile } from "node:fs/promises";
import { expect } from "chai";

/**
 * Checks that a text equals the content of `file`. With the environment variable `UPDATE_SNAPSHOTS=1`, writes the text
 * to `file` instead.
 */
export async function expectSnapshot(file: URL, text: string): Promise<void> {
  if (process.env["UPDATE_SNAPSHOTS"] === "1") await writeFile(file, text);
  expect(text).to.equal(await readFile(file, "utf8"));
}
