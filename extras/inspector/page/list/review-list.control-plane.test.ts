import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer, definePlugin, type Logger, type Server, type ServerOptions } from "@gatewright/core";
import { withInspector } from "@gatewright/inspector";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, registerServer, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import type { Browser, Page } from "playwright-core";
import { launchBrowser } from "../../test/browser.ts";

const on = { "v1/pods": ["CREATE"] } as const;
const addLabel = (name: string) =>
  definePlugin({
    name,
    mutate: { on, handle: ({ object: { metadata } }) => void (metadata.labels = { ...metadata.labels, [name]: "" }) },
    validate: { on, handle() {} },
  })();
const noHostNetwork = definePlugin({
  name: "no-host-network",
  validate: {
    on,
    handle({ object }, { deny }) {
      if (object.spec.hostNetwork) deny("host network is not allowed");
    },
  },
});

describe("the inspector's list of reviews", () => {
  let folder: string;
  let browser: Browser;
  let page: Page;
  let plane: ControlPlane;
  let server: Server;
  let unregister: (() => Promise<unknown>) | undefined;
  let inspectorPort = 0;
  let reviewCount = 0;

  function startServer(): Promise<Server> {
    const info = (fields: { inspectorPort?: number }) => void (inspectorPort = fields.inspectorPort ?? inspectorPort);
    const log = { debug() {}, info, warn() {}, error() {}, child: () => log } as unknown as Logger;
    const options = {
      webhooks: {
        "pods.example.com": { plugins: [addLabel("team"), noHostNetwork()], reinvocationPolicy: "Never" },
        "trial.example.com": { plugins: [addLabel("trial")], reinvocationPolicy: "Never", enforcement: "warn" },
      },
      port: 0,
      host: "127.0.0.1",
      log,
      tls: { development: { folder } },
      shutdown: { gracePeriodSeconds: 0 },
      aroundReview(_review, next) {
        reviewCount += 1;
        return next();
      },
    } satisfies ServerOptions;
    return createServer(withInspector(options, inspectorPort));
  }

  before(async () => {
    folder = await mkdtemp(join(tmpdir(), "gatewright-inspector-"));
    [browser, server] = await Promise.all([launchBrowser(), startServer()]);
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    ({ unregister } = await registerServer(plane, server));
    await plane.kubectl(["create", "serviceaccount", "default"]);
    page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    page.setDefaultTimeout(120_000);
    await page.goto(`http://127.0.0.1:${inspectorPort}/`);
  });
  after(async () => {
    await browser?.close();
    await unregister?.();
    await server?.close();
    await rm(folder, { recursive: true });
  });

  const rows = (text = "") => page.getByRole("listbox").getByRole("option").filter({ hasText: text });
  const search = (text: string) => page.getByRole("searchbox").fill(text);
  const waitForRows = (count: number) => waitUntil(async () => (await rows().count()) === count, { what: "the rows" });

  it("says that allowed rows are the webhooks' verdicts, if the API server rejects the request afterwards", async () => {
    const run = () => plane.kubectl(["run", "twice", "--image=nginx"]);
    await run();
    expect((await run()).stderr).to.include("already exists");
    await waitForRows(reviewCount);
    expect(await rows("not the API server's").count()).to.equal(reviewCount);
  });

  it("names the plugin in a changed row, and finds the row by it or by the changed field", async () => {
    for (const text of ["team", "/metadata/labels pods.example.com"]) {
      await search(text);
      await waitForRows(2);
      expect(await rows("Changed by team").count()).to.equal(2);
      await search("");
      await waitForRows(reviewCount);
    }
    // A plugin in warn mode changes nothing.
    expect(await rows("Changed by trial").count()).to.equal(0);
  });

  it("offers only the results that a review can have", async () => {
    const choices = await page.getByRole("group", { name: "Result" }).locator("label").allTextContents();
    expect(choices.map((text) => text.replace(/ \d+$/, ""))).to.deep.equal([
      "All",
      "Denied",
      "Error",
      "Changed",
      "Allowed",
    ]);
  });

  it("accounts for every review of a burst, and shows each of its denials in full", async () => {
    const items = Array.from({ length: 200 }, (_, index) => ({
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: `burst-${index}` },
      spec: { hostNetwork: index % 20 === 19, containers: [{ name: "web", image: "nginx" }] },
    }));
    const file = join(folder, "pods.json");
    await writeFile(file, JSON.stringify({ apiVersion: "v1", kind: "List", items }));
    await plane.kubectl(["create", "--validate=false", "-f", file]);
    expect(reviewCount).to.be.at.least(800);

    const list = page.getByRole("region", { name: "Reviews" });
    const countAll = async () => {
      const notices = await list.getByText(/(?:was|were) (?:skipped|dropped)/).allTextContents();
      return notices.reduce((sum, text) => sum + Number.parseInt(text, 10), await rows().count());
    };
    await waitUntil(async () => (await countAll()) === reviewCount, { what: `${reviewCount} reviews` });
    expect(await rows("no-host-network: host network is not allowed").count()).to.equal(10);
    await list.getByText("The list keeps 500 reviews").waitFor();
    // A page that opens later gets the same counts.
    await page.reload();
    await waitUntil(async () => (await countAll()) === reviewCount, { what: "the reviews after a reload" });
  });

  it("reconnects after a restart, and says why the earlier reviews are gone", async () => {
    await server.close();
    await page.getByRole("banner").getByText("open the new URL").waitFor();
    server = await startServer();
    await page.getByText(/^The server restarted at [\d:]+, so earlier reviews are gone/).waitFor();
    expect(await rows().count()).to.equal(0);
    expect(await page.getByText(/skipped|dropped/).count()).to.equal(0);
  });
});
