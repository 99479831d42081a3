import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import chromium, { inflate } from "@sparticuz/chromium";
import { type Browser, chromium as playwright } from "playwright-core";

/** The source of axe-core. Tests can evaluate it in a page, regardless of the Content-Security-Policy. */
export const axe = await readFile(new URL(import.meta.resolve("axe-core/axe.min.js")), "utf8");

/** Unpacks the npm package's Chromium into the temp directory, with the libraries that some distributions lack. */
async function unpackChromium(): Promise<{ executablePath: string; env: Record<string, string> }> {
  const archive = new URL("../bin/al2023.tar.br", import.meta.resolve("@sparticuz/chromium"));
  const libraries = join(await inflate(fileURLToPath(archive)), "lib");
  return {
    executablePath: await chromium.executablePath(),
    env: { ...process.env, LD_LIBRARY_PATH: libraries },
  };
}

/**
 * Launches headless Chromium. Chromium aborts its requests with `ERR_NETWORK_CHANGED` when a network interface of
 * the machine changes, so don't run browser tests at the same time as `test:cluster`.
 */
export async function launchBrowser(): Promise<Browser> {
  return playwright.launch(process.platform === "linux" ? await unpackChromium() : { channel: "chrome" });
}
