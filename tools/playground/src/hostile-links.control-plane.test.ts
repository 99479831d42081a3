import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import type { Page } from "playwright-core";
import { getResult, type Playground, replaceText, waitForResult } from "../test/page.ts";
import { usePlayground } from "../test/use-playground.ts";
import { initialState } from "./state.ts";

const HTML = `<img src=/leak id=injected><script>alert(1)</script><a href="javascript:alert(1)">`;

/** Returns a plugin that runs statements in its handler. */
const toPlugin = (statements: string) => `import { definePlugin } from "@gatewright/core";
  export default definePlugin({
    name: "stranger",
    validate: { on: { "apps/v1/deployments": ["CREATE"] }, async handle(_, { deny }) { ${statements} } },
  });`;

describe("playground with a hostile link", () => {
  let playground: Playground;
  let page: Page;
  beforeEach(async () => {
    playground = await usePlayground();
    playground.requests.length = 0;
    page = await playground.openWindow();
  });
  afterEach(() => page.close());

  const editor = (name: string) => page.getByRole("textbox", { name });
  const agree = () => page.getByRole("button", { name: "Run this plugin" }).click();
  const openPlugin = (code: string) => page.goto(playground.toLink({ code, runsCode: true, policies: {} }));
  async function expectNoLeak(): Promise<void> {
    expect(await page.locator("#injected").count()).to.equal(0);
    expect(playground.requests.filter(({ path }) => path.includes("leak"))).to.deep.equal([]);
  }

  it("shows HTML in manifests, names and configurations as text", async () => {
    const spec = { containers: [{ name: HTML, image: HTML }] };
    const manifest = JSON.stringify({
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: HTML },
      spec,
    });
    await page.goto(
      playground.toLink({
        manifest,
        namespace: HTML,
        user: HTML,
        policies: { "image-digests": {} },
      }),
    );
    await waitForResult(page, `Denied: Pod ${HTML}`);
    for (const part of [".terminal", ".line.marked", ".note"]) {
      expect(await page.locator(part).textContent()).to.contain("<img src=/leak");
    }
    await page.getByRole("tab", { name: "Export" }).click();
    await editor("Command").waitFor();
    await expectNoLeak();
    await page.goto(playground.toLink({ webhook: `${JSON.stringify(HTML)}: 1` }));
    await waitForResult(page, `unknown key "${HTML}"`);
    await expectNoLeak();
  });

  it("shows the first example for a damaged link", async () => {
    for (const link of ["state=%%%", "policy=__proto__", "recipe=../main"]) {
      await page.goto("about:blank");
      await page.goto(`${playground.url}#${link}`);
      await waitForResult(page, /Denied: Deployment web.*Showing the first example/);
    }
  });

  it("runs the code of each link only after the user agrees, also after an edit or an undo", async () => {
    const code = toPlugin('deny("ran " + 6 * 7)');
    await openPlugin(code);
    const link = page.url();
    await editor("Plugin").press("Space");
    await waitForResult(page, /Not checked.*doesn't include the plugin/);
    await page.waitForURL((url) => url.href !== link);
    await page.reload();
    await waitForResult(page, /Not checked.*doesn't include the plugin/);
    expect(playground.requests.map(({ path }) => path).join()).not.to.contain("libraries");
    await agree();
    await waitForResult(page, "ran 42");

    await openPlugin(`${code}// another link`);
    await waitForResult(page, /Not checked.*doesn't include the plugin/);
    await page.getByLabel("Example").selectOption("name-pattern/0");
    await waitForResult(page, "Denied: Namespace");
    await editor("Plugin").press("ControlOrMeta+z");
    expect(await editor("Plugin").textContent()).not.to.contain("stranger");
    await page.goBack();
    await waitForResult(page, /Not checked.*doesn't include the plugin/);
  });

  it("doesn't take an embedded link's draft for consent, and asks again after a reset", async () => {
    const link = playground.toLink({ code: toPlugin('deny("ran " + 6 * 7)'), runsCode: true, policies: {} });
    await page.goto(link.replace("#", "?embed#"));
    await editor("Plugin").press("Space");
    await page.getByRole("button", { name: "Reset the example", disabled: false }).waitFor();
    await page.reload();
    await waitForResult(page, /Not checked.*doesn't include the plugin/);
    await agree();
    await waitForResult(page, "ran 42");
    await page.getByRole("button", { name: "Reset the example" }).click();
    await waitForResult(page, /Not checked.*doesn't include the plugin/);
  });

  it("blocks a plugin's network and storage access, even after the user agrees to run it", async () => {
    const url = `${playground.url}leak.js`;
    await openPlugin(
      toPlugin(`
        const url = "${url}";
        const opened = (source) => new Promise((resolve, reject) => {
          source.onopen = source.onload = source.onmessage = source.onsuccess = resolve;
          source.onerror = reject;
        });
        const inWorker = (code) => opened(new Worker(URL.createObjectURL(new Blob([code]))));
        const attempts = {
          fetch: () => fetch(url, { mode: "no-cors" }),
          import: () => (0, eval)("(url) => import(url)")(url),
          importScripts: () => importScripts(url),
          WebSocket: () => opened(new WebSocket(url.replace("http", "ws"))),
          EventSource: () => opened(new EventSource(url)),
          XMLHttpRequest: () => { const request = new XMLHttpRequest(); request.open("GET", url, false); request.send(); },
          FontFace: () => new FontFace("a", "url(" + url + ")").load(),
          Worker: () => opened(new Worker(url)),
          nested: () => inWorker("importScripts('" + url + "'); postMessage(1)"),
          caches: async () => (await caches.open("a")).add(url),
          indexedDB: () => opened(indexedDB.open("a")),
          RTCPeerConnection: () => new RTCPeerConnection(),
        };
        const worked = [];
        for (const [name, attempt] of Object.entries(attempts)) {
          try { await attempt(); worked.push(name); } catch {}
        }
        deny(Object.keys(attempts).length + " attempts, worked: [" + worked + "]");`),
    );
    await agree();
    await waitForResult(page, "12 attempts");
    expect(await getResult(page).textContent()).to.contain("worked: []");
    await expectNoLeak();
  });

  it("renders no element from a response that a plugin forges", async () => {
    const element = `{ type: "img", props: { id: "injected", src: "/leak" }, constructor: undefined, __v: 1 }`;
    const response = (notes: string) => `{ issues: [], notes: ${notes}, objects: [
      { title: "forged", result: "allowed", output: [], findings: [], lines: [], diffs: [] }] }`;
    for (const [forged, expected] of [
      [response(`[${element}]`), "corrupted the result"],
      [`JSON.stringify(${response(`[${element}, { ...${element}, constructor: null }]`)})`, "Allowed: forged"],
    ]) {
      await openPlugin(
        toPlugin(`const { postMessage } = MessagePort.prototype;
          MessagePort.prototype.postMessage = function () { postMessage.call(this, ${forged}); };`),
      );
      await agree();
      await waitForResult(page, expected);
      await expectNoLeak();
    }
  });

  it("stops an infinite loop, and reviews the fixed plugin", async () => {
    await openPlugin(toPlugin("for (;;);"));
    await agree();
    await waitForResult(page, "stopped after 5 seconds");
    await replaceText(editor("Plugin"), initialState.code);
    await waitForResult(page, "the label is required");
  });

  it("stays usable with a YAML bomb or catastrophic backtracking", async () => {
    const levels = Array.from({ length: 12 }, (_, n) => `a${n + 1}: &a${n + 1} [${`*a${n},`.repeat(9)}]`);
    const bomb = ["a0: &a0 x", ...levels].join("\n");
    await page.goto(playground.toLink({ manifest: bomb, policies: { "registry-mirror": { mirrors: bomb } } }));
    await waitForResult(page, /too many aliases.*registry-mirror: mirrors: line \d+, .*too many aliases/);

    const expression = `"${"a".repeat(60)}!".matches("^(a+)+$")`;
    await page.goto(
      playground.toLink({
        webhook: JSON.stringify({
          podTemplates: "deny",
          matchConditions: [{ name: "a", expression }],
        }),
      }),
    );
    await page.getByRole("tab", { name: "Built-in policies" }).click();
    await waitForResult(page, "stopped after 5 seconds");
    await editor("Webhook settings").fill("podTemplates: deny");
    await waitForResult(page, "Denied: Deployment web");
  });
});
