import { execFile } from "node:child_process";
import { existsSync, globSync, readFileSync } from "node:fs";
import type { Server } from "node:http";
import { createRequire } from "node:module";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { expect } from "chai";
import { after, afterEach, before, beforeEach, describe, it } from "mocha";
import type { Browser, Page } from "playwright-core";
import { launchBrowser } from "../../extras/inspector/test/browser.ts";
import { listEntries } from "../../scripts/entries.ts";
import { listNames } from "../../scripts/stability.ts";
import { servePreview } from "./preview.ts";
import { BASE, REPOSITORY, readRepositoryFile } from "./src/page.ts";
import { miniSearch } from "./src/search.ts";

const DIST = "tools/site/dist";
const findAll = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, found = ""]) => found);
const findNames = (pattern: string) => globSync(pattern).map((file) => basename(file, ".example.yaml"));

const policies = findNames("extras/policies/src/*/*.example.yaml");
const recipes = findNames("examples/recipes/src/*.example.yaml");

describe("the site", () => {
  let server: Server;
  let url: string;
  let browser: Browser;
  let page: Page;
  let problems: string[];

  before(async () => {
    await promisify(execFile)(process.execPath, ["tools/site/build.ts"]);
    ({ server, url } = await servePreview());
    browser = await launchBrowser();
  });
  after(async () => {
    await browser?.close();
    await server?.[Symbol.asyncDispose]();
  });
  beforeEach(async () => {
    problems = [];
    page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    page.setDefaultTimeout(60_000);
    page.on("pageerror", (error) => problems.push(error.message));
    page.on("console", (message) => message.type() === "error" && problems.push(message.text()));
    await page.context().route(
      ({ href }) => !href.startsWith(url),
      (route) => {
        problems.push(`A request leaves the site: ${route.request().url()}`);
        return route.abort();
      },
    );
  });
  afterEach(async () => {
    await page.close();
    expect(problems).to.deep.equal([]);
  });

  it("links only to existing pages, anchors and files of the repository", () => {
    const files = globSync("**/*.html", { cwd: DIST });
    const texts = new Map(files.map((file) => [file, readRepositoryFile(join(DIST, file))]));
    const exists = ({ href, origin, pathname, hash }: URL) => {
      const [, source] = new RegExp(`^${REPOSITORY}/(?:blob|tree)/main/([^#]*)`).exec(href) ?? [];
      if (source !== undefined) return existsSync(source);
      if (origin !== new URL(url).origin) return true;
      const file = pathname.replace(/\/$/, "/index.html").slice(BASE.length);
      if (!pathname.startsWith(BASE) || !existsSync(join(DIST, file))) return false;
      // The fragment of the playground is its state.
      if (hash === "" || file === "playground/index.html") return true;
      return texts.get(file)?.includes(` id="${decodeURIComponent(hash.slice(1))}"`);
    };
    const links = [...texts].flatMap(([file, html]) =>
      findAll(html, /<\w[^<>]* (?:href|src)="([^"]*)"/g).map((href) => ({ file, href })),
    );
    expect(links).to.have.length.above(1000);
    const dead = links.filter(({ file, href }) => !exists(new URL(href, url + file)));
    expect(dead).to.deep.equal([]);
  });

  it("loads no script, style, font or image from other hosts on any page", () => {
    const foreign = globSync(`${DIST}/**/*.{html,css}`).flatMap((file) =>
      findAll(
        readFileSync(file, "utf8"),
        /(?:<\w[^<>]* src=|<link[^<>]* href=|url\(|@import ?)["']?((?:https?:)?\/\/[^"')]*)/g,
      ),
    );
    expect(foreign).to.deep.equal([]);
  });

  it("shows the headline, a button, a plugin and its result on the first screen, without JavaScript", async () => {
    await page.route(/\.js$/, (route) => route.fulfill({ contentType: "text/javascript" }));
    await page.goto(url);
    expect(await page.title()).to.include("TypeScript framework for Kubernetes admission webhooks");
    for (const part of [
      page.getByRole("heading", { name: "Admission webhooks in TypeScript" }),
      page.getByRole("link", { name: "Get started" }),
      page.locator(".language-ts", { hasText: '["CREATE", "UPDATE"]' }),
      page.locator(".language-console", {
        hasText: /creating "without-label.yaml".*required.*web created.*patching "empty-label.yaml".*required/s,
      }),
    ]) {
      const { y, height } = (await part.boundingBox())!;
      expect(y + height, String(part)).to.be.below(800);
    }
  });

  it("links from the home page to the README, and to the same plugin and result in the playground", async () => {
    await page.goto(url);
    const shown = await page.locator(".language-console code").textContent();
    await page.getByRole("link", { name: "Open in the playground" }).click();
    await page.getByText("definePlugin").first().waitFor();
    const error = await page.locator(".terminal .error").textContent();
    expect(shown).to.include(error?.replace("manifest.yaml", "without-label.yaml"));
    await page.goto(url);
    await page.getByRole("link", { name: "Get started" }).click();
    await page.waitForURL(`${url}start.html`);
    const groups = page.locator(".VPSidebar h2");
    await groups.first().waitFor();
    expect(await groups.allTextContents()).to.include.ordered.members([
      "Start",
      "Guides",
      "Deploy and operate",
      "Reference",
      "Recipes",
      "Examples",
      "Reference plugins",
      "Packages",
      "Built-in policies",
      "Extras and tools",
    ]);
  });

  it("is served only on the loopback interface", () => {
    expect(server.address()).to.include({ address: "127.0.0.1" });
  });

  it("shows the whole width of the code in the README and the guides on a laptop", async () => {
    await page.setViewportSize({ width: 1366, height: 800 });
    for (const route of ["start.html", ...globSync("docs/guides/*.html", { cwd: DIST })]) {
      await page.goto(url + route);
      const overflows = await page.evaluate<number[]>(
        '[...document.querySelectorAll("pre")].map((block) => block.scrollWidth - block.clientWidth)',
      );
      expect(Math.max(...overflows), route).to.equal(0);
    }
  });

  it("doesn't cut off the code on the home page", async () => {
    await page.goto(url);
    for (const width of [700, 1000, 1400, 1920]) {
      await page.setViewportSize({ width, height: 800 });
      const overflows = await page.evaluate<number[]>(
        '[...document.querySelectorAll("html, pre")].map((block) => block.scrollWidth - block.clientWidth)',
      );
      expect(Math.max(...overflows), `${width} px`).to.equal(0);
    }
  });

  it("wraps commands and their output on a phone, but not diagrams", async () => {
    await page.setViewportSize({ width: 390, height: 800 });
    const getOverflows = async (route: string, selector: string) => {
      await page.goto(url + route);
      return page.evaluate<number[]>(
        `[...document.querySelectorAll("${selector}")].map((block) => block.scrollWidth - block.clientWidth)`,
      );
    };
    for (const [route, selector] of [
      ["", "html, pre"],
      ["start.html", ".language-console pre, .language-sh pre"],
      ["docs/calling-a-service.html", ".language-text pre"],
    ] as const) {
      expect(Math.max(...(await getOverflows(route, selector))), route).to.equal(0);
    }
    // This page has a diagram, which overflows.
    expect(Math.max(...(await getOverflows("docs/architecture.html", ".language-text pre")))).to.be.above(0);
  });

  it("shows the list of policies at the top of their page", async () => {
    await page.goto(`${url}policies/`);
    const box = await page.locator(".vp-doc table").first().boundingBox();
    expect(box?.y).to.be.below(500);
  });

  it("embeds the playground of each built-in policy in the policy's page", async () => {
    expect(policies).to.include("no-latest-tag");
    for (const name of policies) {
      expect(readRepositoryFile(`${DIST}/policies/${name}.html`)).to.include(`?embed#policy=${name}"`);
    }
    expect(readRepositoryFile(`${DIST}/packages/plugin-run-as-nonroot/index.html`)).to.include(
      "#policy=run-as-nonroot",
    );
    await page.goto(`${url}policies/no-latest-tag.html`);
    const playground = page.frameLocator(".playground");
    await playground.getByText("has no version").first().waitFor();
    await page.getByRole("link", { name: "no-node-ports", exact: true }).first().click();
    await playground.getByText("NodePort").first().waitFor();
  });

  it("keeps the text of each policy's playground after a reload, until it's reset", async () => {
    const playground = page.frameLocator(".playground");
    const reset = playground.getByRole("button", { name: "Reset the example" });
    await page.goto(`${url}policies/no-latest-tag.html`);
    await playground.getByRole("textbox", { name: "Manifest" }).press("ControlOrMeta+a");
    await page.keyboard.press("Backspace");
    await page.keyboard.insertText("{ apiVersion: v1, kind: ConfigMap, metadata: { name: typed } }");
    await page.reload();
    await playground.getByText("Not checked: ConfigMap typed").waitFor();
    await page.getByRole("link", { name: "no-node-ports", exact: true }).first().click();
    await playground.getByText("Denied: Service").waitFor();
    await page.getByRole("link", { name: "no-latest-tag", exact: true }).first().click();
    await playground.getByText("Not checked: ConfigMap typed").waitFor();
    await reset.click();
    await playground.getByText("has no version").first().waitFor();
    await page.reload();
    await playground.getByText("has no version").first().waitFor();
  });

  it("shows each recipe with its plugin, its test and a link to the playground", async () => {
    expect(recipes).not.to.have.length(0);
    for (const name of recipes) {
      await page.goto(`${url}recipes/${name}.html`);
      const blocks = await page.locator(".language-ts code").allTextContents();
      const files = [".ts", ".test.ts"].map((end) => readRepositoryFile(`examples/recipes/src/${name}${end}`));
      expect(blocks).to.include.members(files.map((code) => code.trimEnd()));
    }
    await page.goto(`${url}recipes/reserve-and-sweep.html`);
    await page.getByRole("heading", { name: "The mock" }).waitFor();
    expect(await page.getByRole("link", { name: "Open in the playground" }).count()).to.equal(0);
    await page.goto(`${url}recipes/name-pattern.html`);
    await page.getByRole("link", { name: "Open in the playground" }).click();
    await page.getByText("definePlugin").first().waitFor();
  });

  it("points to gatewright status and the emergency procedure on the pages of alerts and plugin errors", () => {
    for (const route of ["alerts/GatewrightCallsFail", "errors/GW_PLUGIN_ERROR"]) {
      expect(readRepositoryFile(`${DIST}/${route}.html`)).to.match(
        /gatewright status[^]*#disabling-the-webhooks-in-an-emergency/,
      );
    }
  });

  it("has the pages that the playground links to", async () => {
    const code = `import { definePlugin } from "@gatewright/core";
      const validate = { on: { "apps/v1/deployments": ["CREATE"] }, handle: () => missing };
      export default definePlugin({ name: "broken", validate });`;
    const state = JSON.stringify({ code, policies: {}, runsCode: true });
    await page.goto(`${url}playground/#state=${Buffer.from(state).toString("base64url")}`);
    await page.getByRole("button", { name: "Run this plugin" }).click();
    await page.getByRole("link", { name: "GW_PLUGIN_ERROR" }).waitFor();
    await page.getByRole("tab", { name: "Export" }).click();
    await page.getByRole("link", { name: "Install the project" }).waitFor();
    const links = await page.evaluate<string[]>('[...document.querySelectorAll("main a")].map(({ href }) => href)');
    expect(links).to.have.length.above(policies.length + 3);
    for (const link of links) {
      const [file, anchor = "app"] = link.slice(url.length).split("#");
      expect(readRepositoryFile(`${DIST}/${file}`), link).to.include(` id="${anchor}"`);
    }
  });

  describe("search", () => {
    /** Searches, and waits until the URL of the first result begins with `route`. */
    async function expectFirstResult(query: string, route: string) {
      await page.locator("#localsearch-input").fill(query);
      await page.locator(`#localsearch-list > li:first-child > a[href^="${BASE}${route}"]`).waitFor();
    }
    beforeEach(async () => {
      await page.goto(url);
      // The button works only after Vue has mounted. On this page, Playwright sometimes never reports "networkidle".
      await page.waitForFunction('"__vue_app__" in document.getElementById("app")');
      await page.getByRole("button", { name: "Search" }).click();
    });

    it("finds the page of each error code first", async () => {
      const codes = new Set(findAll(readRepositoryFile("packages/core/src/diagnostics/errors.ts"), /\b(GW_[A-Z_]+)/g));
      expect(codes).to.include("GW_PLUGIN_TIMEOUT");
      for (const code of codes) await expectFirstResult(code, `errors/${code}.html`);
    });

    it("finds a page first by any form or prefix of a word in its title", async () => {
      // Alternate between the pages, so that the results of the previous query can't pass.
      for (const [query, route] of Object.entries({
        uninstall: "docs/uninstalling.html#uninstalling",
        deploy: "docs/deploying.html#installing-in-a-cluster",
        upgrade: "docs/upgrading.html#upgrading-and-rolling-back",
        troubleshoot: "docs/troubleshooting.html#troubleshooting",
        unins: "docs/uninstalling.html#uninstalling",
        testing: "docs/guides/test.html#test-a-plugin",
        "uninstall gatewright": "docs/uninstalling.html#uninstalling",
        "gatewright dev": "docs/cli.html#gatewright-dev",
        install: "docs/deploying.html#installing-in-a-cluster",
        inspector: "extras/inspector/#",
        deployment: "docs/deploying.html#installing-in-a-cluster",
        "testing plugins": "docs/guides/test.html#test-a-plugin",
        migration: "docs/migrating-from-pepr.html#migrating-from-pepr",
        certificate: "docs/certificates.html#tls-certificates",
        "how to uninstall": "docs/uninstalling.html#uninstalling",
      })) {
        await expectFirstResult(query, route);
      }
    });

    it("finds an API name first, although titles begin with it", async () => {
      await expectFirstResult("serve", "reference/");
    });

    it("finds each page first by its title", async () => {
      // Search the built index directly, because the page waits 200 ms before each search.
      const [file = ""] = globSync(`${DIST}/assets/chunks/@localSearchIndex*.js`);
      const { default: json } = await import(pathToFileURL(file).href);
      const MiniSearch = createRequire(import.meta.resolve("vitepress"))("minisearch");
      const searchOptions = { boost: { title: 4, text: 2, titles: 1 }, ...miniSearch.searchOptions };
      const index = MiniSearch.loadJSON(json, { ...miniSearch.options, searchOptions });
      const sections: { title: string; titles: string[] }[] = Object.values(JSON.parse(json).storedFields);
      const titles = sections.filter((section) => section.titles.length === 0).map(({ title }) => title.toLowerCase());
      expect(titles).to.include("uninstalling").and.have.length.above(150);
      const buried = titles.filter((title) => {
        const [first] = index.search(title);
        return first.titles.length > 0 || first.title.toLowerCase() !== title;
      });
      expect(buried).to.deep.equal([]);
    });

    it("finds how to exclude a namespace, and what to do in an emergency", async () => {
      await expectFirstResult("exclude namespace", "docs/registration.html#exclude-a-namespace");
      await page.locator("#localsearch-input").fill("failed calling webhook");
      await page.locator('#localsearch-list > li > a[href$="#disabling-the-webhooks-in-an-emergency"]').waitFor();
    });

    it("finds a guide even if it doesn't contain every word of the query", async () => {
      await expectFirstResult("deny request with message", "docs/guides/validate.html");
    });

    it("finds the page of each alert first", async () => {
      const source = readRepositoryFile("tools/cli/src/manifests/objects/prometheus-rule.ts");
      const alerts = findAll(source, /alert: "(\w+)"/g);
      expect(alerts).to.include("GatewrightUnreachable");
      for (const alert of alerts) await expectFirstResult(alert, `alerts/${alert}.html`);
    });
  });

  it("lists each stable name in the reference, and no internal one", () => {
    for (const entry of listEntries()) {
      const file = `tools/site/.cache/pages/reference/${entry.name}.md`;
      expect(existsSync(file), file).to.equal(entry.isForUsers);
      if (!entry.isForUsers) continue;
      const { stable, others } = listNames({ ...entry, text: readRepositoryFile(`interfaces/${entry.name}.api.md`) });
      const headings = findAll(readRepositoryFile(file).replaceAll("\\", ""), /^### (\w+)/gm);
      const isListed = (name: string) => headings.includes(name);
      // The generated types of Kubernetes have their own README.
      const own = stable.filter((name) => !["Kinds", "ObjectMeta", "Scopes", "ServedOperations"].includes(name));
      expect([own.filter((name) => !isListed(name)), others.filter(isListed)], file).to.deep.equal([[], []]);
    }
  });

  it("has reference pages from docstrings, the JSON Schema, --help and the doctor's checks", () => {
    const reference = (name: string) => readRepositoryFile(`${DIST}/reference/${name}.html`);
    expect(reference("core")).to.include('id="defineplugin"');
    expect(reference("configuration")).to.include("webhooks.NAME.plugins[].enforcement");
    expect(reference("configuration")).to.include("Service: https://host:port, without a path");
    expect(reference("doctor-checks")).to.include('id="gwd101-namespace-status"');
    expect(readRepositoryFile(`${DIST}/docs/doctor.html`)).to.match(/<main[^]*reference\/doctor-checks[^]*<\/main>/);
    expect(reference("commands")).to.include("Usage: gatewright certs rotate");
  });
});
