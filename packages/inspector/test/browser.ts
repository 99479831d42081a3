import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import chromium, { inflate } from "@sparticuz/chromium";
import { type Browser, chromium as playwright } from "playwright-core";

/** Puts axe-core into a page. The Content-Security-Policy does not apply to code of the test. */
export const axe = await readFile(new URL(import.meta.resolve("axe-core/axe.min.js")), "utf8");

/**
 * Unpacks the Chromium of the npm package into the folder for temporary files, with the libraries that not every Linux
 * has.
 */
async function unpackChromium() {
  const archive = new URL("../bin/al2023.tar.br", import.meta.resolve("@sparticuz/chromium"));
  const libraries = join(await inflate(fileURLToPath(archive)), "lib");
  return {
    executablePath: await chromium.executablePath(),
    env: { ...process.env, LD_LIBRARY_PATH: libraries } as Record<string, string>,
  };
}

/**
 * Starts Chromium without a window. Chromium aborts its requests with `ERR_NETWORK_CHANGED` when a network interface of
 * the machine changes. So do not run these tests during `test:cluster`.
 */
export async function launchBrowser(): Promise<Browser> {
  return playwright.launch(process.platform === "linux" ? await unpackChromium() : { channel: "chrome" });
}
