import { once } from "node:events";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import { gzipSync } from "node:zlib";
import type { Locator, Page } from "playwright-core";
import { launchBrowser } from "../../../extras/inspector/test/browser.ts";
import { buildPlayground } from "../build.ts";
import { initialState, type State, toFragment } from "../src/state.ts";

const CONTENT_TYPES: Record<string, string> = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".svg": "image/svg+xml",
};

/** A page of a site with a dark theme, which embeds the playground. */
const EMBEDDING_PAGE = `<!doctype html><body style="margin: 0">
  <script>localStorage.setItem("vitepress-theme-appearance", "dark")</script>
  <iframe src="playground/?embed#policy=no-latest-tag" style="width: 100%; height: 560px; border: 0"></iframe>`;

/** Matches `/site/playground/` with an optional file name. All other paths get `EMBEDDING_PAGE`. */
const PLAYGROUND_PATH = /^\/site\/playground\/([\w.-]*)(?:\?embed)?$/;

/** Builds the playground, serves it without security headers as GitHub Pages does, and starts a browser. */
export async function startPlayground() {
  const folder = await mkdtemp(join(tmpdir(), "gatewright-playground-"));
  await buildPlayground(folder);
  /** All requests that the host has received, with the compressed size of the response. */
  const requests: { path: string; bytes: number }[] = [];
  const server = createServer(({ url: path = "" }, response) => {
    const [, file] = PLAYGROUND_PATH.exec(path) ?? [];
    const name = file || "index.html";
    void (file === undefined ? Promise.resolve(EMBEDDING_PAGE) : readFile(join(folder, name)))
      .catch(() => "")
      .then((content) => {
        const body = gzipSync(content);
        requests.push({ path, bytes: body.length });
        const headers = { "content-type": CONTENT_TYPES[extname(name)], "content-encoding": "gzip" };
        response.writeHead(200, headers).end(body);
      });
  });
  // Record WebSocket handshakes too, which don't reach the request handler.
  server.on("upgrade", ({ url: path = "" }, socket) => {
    requests.push({ path, bytes: 0 });
    socket.destroy();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const site = `http://127.0.0.1:${(server.address() as AddressInfo).port}/site/`;
  const url = `${site}playground/`;
  const browser = await launchBrowser();
  return {
    site,
    url,
    requests,
    toLink: (state: Partial<State>) => `${url}#${toFragment({ ...initialState, ...state })}`,
    /** Opens a window that shares nothing with other windows. */
    async openWindow(): Promise<Page> {
      const page = await browser.newPage({
        viewport: { width: 1280, height: 800 },
        permissions: ["clipboard-read", "clipboard-write"],
      });
      page.setDefaultTimeout(60_000);
      return page;
    },
    async close() {
      await browser.close();
      server.closeAllConnections();
      server.close();
      await rm(folder, { recursive: true });
    },
  };
}

export type Playground = Awaited<ReturnType<typeof startPlayground>>;

export const getResult = (page: Page) => page.getByRole("region", { name: "Result" });

/**
 * Replaces the text of a CodeMirror editor. Playwright's `fill()` selects the old text behind CodeMirror's back, so a
 * redraw for a finished review can drop the selection, and the editor then contains both texts.
 */
export async function replaceText(editor: Locator, text: string): Promise<void> {
  await editor.press("ControlOrMeta+a");
  await editor.page().keyboard.insertText(text);
}

/** Waits until the result is for the current input, and contains a text. */
export const waitForResult = (page: Page, text: string | RegExp = "") =>
  page.locator('[aria-label="Result"][aria-busy="false"]', { hasText: text }).waitFor();
