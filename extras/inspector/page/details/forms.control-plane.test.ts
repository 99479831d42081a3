import { readFile } from "node:fs/promises";
import { createWebhooks, definePlugin } from "@gatewright/core";
import { withInspector } from "@gatewright/inspector";
import { startTcpProxy, type TcpProxy } from "@gatewright/test-helpers";
import { expect } from "chai";
import { after, afterEach, before, beforeEach, describe, it } from "mocha";
import type { Browser, Page } from "playwright-core";
import { axe, launchBrowser } from "../../test/browser.ts";
import { deniedPod } from "../../test/sample-reviews.ts";

const noHostNetwork = definePlugin({
  name: "no-host-network",
  validate: {
    on: { "v1/pods": ["CREATE"], "v1/configmaps": ["CREATE"] },
    handle({ object }, { deny }) {
      if (object.spec?.hostNetwork) deny("host network is not allowed");
    },
  },
});

const toPod = (name: string, spec = "") =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}\nspec:\n  containers: [{name: a, image: a}]\n  ${spec}\n`;

describe("the inspector's forms", () => {
  let browser: Browser;
  let page: Page;
  let proxy: TcpProxy;
  let webhooks: Awaited<ReturnType<typeof createWebhooks>>;
  let errors: Error[];

  /** Starts a server without reviews, behind the proxy's port. */
  async function startServer(): Promise<void> {
    const info = ({ inspectorPort }: { inspectorPort?: number }) => {
      if (inspectorPort !== undefined) proxy.target = inspectorPort;
    };
    const log = { debug() {}, info, warn() {}, error() {}, child: () => log };
    const options = { webhooks: { "pods.example.com": { plugins: [noHostNetwork()] } }, log: log as never };
    webhooks = await createWebhooks(withInspector(options, 0));
  }

  before(async () => {
    browser = await launchBrowser();
  });
  after(() => browser?.close());
  beforeEach(async () => {
    proxy = await startTcpProxy();
    await startServer();
    await webhooks.review(deniedPod().path, deniedPod().request);
    errors = [];
    page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    page.setDefaultTimeout(120_000);
    page.on("pageerror", (error) => errors.push(error));
    await page.goto(`http://127.0.0.1:${proxy.port}/`);
  });
  afterEach(async () => {
    await page.close();
    await webhooks.close();
    await proxy.close();
    expect(errors).to.deep.equal([]);
  });

  const editor = () => page.getByRole("textbox", { name: "Object as YAML" });
  const click = (name: string) => page.getByRole("button", { name }).click();
  const getResult = () => page.getByRole("region", { name: "After" });
  const staleNotice = () => page.getByText("This result is stale");
  async function enter(text: string): Promise<void> {
    await editor().press("Control+A");
    await page.keyboard.insertText(text);
  }
  async function openReplay(): Promise<void> {
    await page.getByRole("listbox").getByRole("option").click();
    await page.getByRole("tab", { name: "Edit and replay" }).click();
  }

  it("returns to a draft after a reload, replays it after a restart, and resets it", async () => {
    await openReplay();
    await enter(toPod("edited"));
    await page.getByLabel("User").fill("bob");
    await page.getByLabel("Groups").fill("testers");
    await webhooks.close();
    await startServer();
    await page.reload();

    await page.getByText("The server no longer has this review").waitFor();
    await editor().getByText("edited").waitFor();
    expect([await page.getByLabel("User").inputValue(), await page.getByLabel("Groups").inputValue()]).to.deep.equal([
      "bob",
      "testers",
    ]);
    expect(await page.evaluate("[localStorage.length, location.search + location.hash]")).to.deep.equal([0, ""]);
    await click("Why not called?");
    await click("CREATE pods team-a/web");
    await click("Replay as a dry run");
    await getResult().getByText("Allowed").waitFor();

    await click("Reset to the original");
    await editor().getByText("hostNetwork").waitFor();
    expect(await page.getByLabel("User").inputValue()).to.equal("jane");
    expect(await page.evaluate("JSON.stringify(sessionStorage)")).not.to.include("draft");
  });

  it("says that a reload will lose a draft if the storage is full, and still replays it", async () => {
    await page.evaluate(`
      for (let size = 2 ** 22, key = 0; size >= 1; key += 1) {
        try { sessionStorage.setItem(key, "a".repeat(size)); } catch { size /= 2; }
      }`);
    await openReplay();
    await enter(toPod("edited"));
    await page.getByRole("alert").getByText("a reload will lose your last edits").waitFor();
    await click("Replay as a dry run");
    await getResult().getByText("Allowed").waitFor();
  });

  it("marks a result as stale after an edit, and copies what is on screen", async () => {
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await openReplay();
    await enter(toPod("first"));
    await click("Replay as a dry run");
    await getResult().getByText("Allowed").waitFor();
    expect(await staleNotice().count()).to.equal(0);
    await enter(toPod("second", "hostNetwork: true"));
    await staleNotice().waitFor();

    const downloading = page.waitForEvent("download");
    await click("Copy as file");
    expect(await readFile(await (await downloading).path(), "utf8")).to.include('"name":"second"');
    await click("Copy as test");
    await page.getByText("The test case of the edited request was copied").waitFor();
    expect(await page.evaluate("navigator.clipboard.readText()")).to.match(/list "denies"[^]*name: "second"/);
    await getResult().getByText("Denied", { exact: false }).first().waitFor();
    await page.getByLabel("User").fill("bob");
    await staleNotice().waitFor();

    await enter("a: b: c");
    await click("Copy as test");
    await page.getByText("Nothing was copied").waitFor();
    await page.getByRole("alert").getByText("invalid YAML").waitFor();
  });

  it("marks the line of an error until the next edit", async () => {
    await openReplay();
    for (const [text, message, line] of [
      [toPod("a", 'securityContext: {runAsUser: "0"}'), "runAsUser must be a number", "runAsUser"],
      ["apiVersion: v1\nkind: ConfigMap\n", "cannot contain a ConfigMap", "kind: ConfigMap"],
      ["kind: Pod\napiVersion: 1\n", "apiVersion must be a string", "apiVersion: 1"],
      ["a: 1\nb: c: d\n", "invalid YAML", "b: c: d"],
    ] as const) {
      await enter(text);
      await page.locator(".invalid").waitFor({ state: "detached" });
      await page.keyboard.press("Control+Enter");
      await page.getByRole("alert").getByText(message).waitFor();
      expect(await page.locator(".invalid").textContent()).to.include(line);
    }
  });

  it("explains a manifest, marks the answer as stale, and keeps all inputs after a reload", async () => {
    await click("Why not called?");
    await enter("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n");
    await click("Explain");
    await page.getByRole("heading", { name: "CREATE v1/configmaps in the namespace default" }).waitFor();
    await page.getByText("The API server calls 1 of 1 webhooks").waitFor();
    await page.getByLabel("Operation").selectOption("DELETE");
    await staleNotice().waitFor();
    await page.evaluate(axe);
    // axe-core does not see that the editor in the shadow root is focusable.
    expect(await page.evaluate(`axe.run({ exclude: [".editor"] })`)).to.have.deep.property("violations", []);

    await page.getByLabel("Resource").fill("configmaps");
    await page.reload();
    await editor().getByText("settings").waitFor();
    expect(await page.getByLabel("Resource").inputValue()).to.equal("configmaps");
    await click("Explain");
    await page.getByText('no plugin has configmaps with DELETE in "on"').waitFor();
  });

  it("says that an allowed review is only the webhook's verdict", async () => {
    const { path, request } = deniedPod();
    await webhooks.review(path, { ...request, uid: "2", object: { ...request.object, spec: {} } });
    const note = page.getByText("The API server may still have rejected the request");
    await page.getByRole("option", { name: "Allowed CREATE" }).click();
    await note.waitFor();
    await page.getByRole("option", { name: "Denied CREATE" }).click();
    await note.waitFor({ state: "detached" });
  });
});
