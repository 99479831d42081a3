import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import type { Page } from "playwright-core";
import { type Playground, replaceText, waitForResult } from "../test/page.ts";
import { usePlayground } from "../test/use-playground.ts";

const toPlugin = (statement: string) => `import { definePlugin } from "@gatewright/core";
${statement}
export default definePlugin({ name: "mine", validate: { on: { "apps/v1/deployments": ["CREATE"] }, handle() {} } });`;

describe("playground with invalid input", () => {
  let playground: Playground;
  let page: Page;
  beforeEach(async () => {
    playground = await usePlayground();
    page = await playground.openWindow();
  });
  afterEach(() => page.close());

  const waitForMark = (text: string) => page.locator(".cm-line.denial", { hasText: text }).waitFor();

  it("opens a link whose plugin has an enum, and marks each error of the plugin", async () => {
    const code = toPlugin("enum Level { High }");
    await page.goto(playground.toLink({ code, runsCode: true, policies: {} }));
    await page.getByRole("button", { name: "Run this plugin" }).click();
    await waitForResult(page, /can't run an enum.*Line 2 of the plugin/);
    await waitForMark("enum Level");
    const editor = page.getByRole("textbox", { name: /plugin/i });
    expect(await editor.locator(".cm-line").allTextContents()).to.deep.equal(code.split("\n"));

    await replaceText(editor, toPlugin("const a = 1;\nconst a = 2;"));
    await waitForResult(page, /already been declared.*Line 3 of the plugin/);
    await waitForMark("const a = 2;");
    await replaceText(editor, toPlugin("await Promise.resolve();"));
    await waitForResult(page, "Allowed");
  });

  it("marks a name that isn't a string", async () => {
    await page.goto(playground.toLink({ manifest: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: 123\n" }));
    await waitForResult(page, /metadata\.name must be a string.*Line 4 of the manifest/);
    await waitForMark("name: 123");
  });

  it("marks the line of the manifest whose quote isn't closed", async () => {
    await page.goto(playground.toLink({ manifest: 'spec:\n  replicas: "2\n  paused: true\n' }));
    await waitForResult(page, /is not closed.*Line 2 of the manifest/);
    await waitForMark("replicas");
  });
});
