/** Builds the site into `tools/site/dist`: `npm run build:site`. The packages must be built. */
import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { buildPlayground } from "@gatewright/playground";
import { build } from "vitepress";
import { apiEntries } from "./src/api-entries.ts";
import { readDocuments } from "./src/documents.ts";
import { createAlertPages, createErrorPages } from "./src/errors-and-alerts.ts";
import { addExample } from "./src/home-page.ts";
import {
  createApiPages,
  createCommandsPage,
  createConfigurationPage,
  createDoctorChecksPage,
} from "./src/reference.ts";

const siteFolder = import.meta.dirname;
const cacheFolder = join(siteFolder, ".cache");
rmSync(cacheFolder, { recursive: true, force: true });

const playgroundFolder = join(cacheFolder, "playground");
const review = await buildPlayground(playgroundFolder);

const documents = await Promise.all(
  readDocuments().map(async (page) => (page.route === "index" ? addExample(page, review) : page)),
);
const pages = [
  ...documents,
  ...createErrorPages(documents),
  ...createAlertPages(documents),
  createCommandsPage(),
  createConfigurationPage(),
  createDoctorChecksPage(),
  ...(await createApiPages(apiEntries)),
];
for (const { route, markdown } of pages) {
  const file = join(cacheFolder, "pages", `${route}.md`);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, markdown);
}
// For .vitepress/config.ts, which VitePress loads itself.
writeFileSync(join(cacheFolder, "pages.json"), JSON.stringify(pages));
await build(siteFolder);

cpSync(playgroundFolder, join(siteFolder, "dist/playground"), { recursive: true });
