/** Builds the site into `site/dist`: `npm run site`. The packages must be built. */
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { build } from "vitepress";
import { readDocuments } from "./src/documents.ts";
import { createAlertPages, createErrorPages } from "./src/errors-and-alerts.ts";
import { ROOT } from "./src/page.ts";
import { createApiPages, createCommandsPage, createConfigurationPage } from "./src/reference.ts";

const site = import.meta.dirname;
rmSync(join(site, ".cache"), { recursive: true, force: true });

const documents = readDocuments();
const pages = [
  ...documents,
  ...createErrorPages(documents),
  ...createAlertPages(documents),
  createCommandsPage(),
  createConfigurationPage(),
  ...(await createApiPages()),
];
for (const { route, markdown } of pages) {
  const file = join(site, ".cache/pages", `${route}.md`);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, markdown);
}
// For .vitepress/config.ts, which VitePress loads itself.
writeFileSync(join(site, ".cache/pages.json"), JSON.stringify(pages));
await build(site);

execFileSync(process.execPath, ["packages/playground/build.ts"], { cwd: ROOT, stdio: "inherit" });
cpSync(join(ROOT, "packages/playground/dist/page"), join(site, "dist/playground"), {
  recursive: true,
});
