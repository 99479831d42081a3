import { join } from "node:path";
import { slug } from "github-slugger";
import { defineConfig } from "vitepress";
import { adaptMarkdown } from "../src/markdown.ts";
import { BASE, type Page, REPOSITORY, ROOT, readRepositoryFile } from "../src/page.ts";
import { miniSearch } from "../src/search.ts";
import { createSidebar } from "../src/sidebar.ts";

/** Pages without an outline, because they need the full width for the playground or for source code. */
const WIDE_PAGES = /^(policies|recipes)\/(?!index)|run-as-nonroot|^start\.md|^docs\/(tutorial|guides)/;

const pages: Page[] = JSON.parse(readRepositoryFile("tools/site/.cache/pages.json"));

export default defineConfig({
  title: "Gatewright",
  description: "A TypeScript framework for Kubernetes admission webhooks",
  base: BASE,
  srcDir: ".cache/pages",
  outDir: "dist",
  cacheDir: ".cache/vite",
  metaChunk: true,
  ignoreDeadLinks: "localhostLinks",
  head: [["link", { rel: "icon", href: `${BASE}icon.svg` }]],
  vite: { publicDir: join(ROOT, "tools/site/public"), build: { chunkSizeWarningLimit: 2000 } },
  markdown: {
    // The same anchors as on GitHub.
    anchor: { slugify: (heading) => slug(heading) },
    // Keep text in braces as GitHub does, instead of reading it as HTML attributes.
    attrs: { disable: true },
    theme: { light: "github-light-high-contrast", dark: "github-dark-default" },
    config: (md) => adaptMarkdown(md, pages),
  },
  transformPageData({ relativePath, frontmatter }) {
    if (WIDE_PAGES.test(relativePath)) frontmatter["aside"] = false;
    if (relativePath.startsWith("reference/")) frontmatter["outline"] = [2, 3];
  },
  themeConfig: {
    logo: { src: "/icon.svg", alt: "" },
    nav: [
      { text: "Start", link: "/start" },
      { text: "Guides", link: "/docs/guides/validate" },
      { text: "Plugins", link: "/start#reference-plugins" },
      { text: "Policies", link: "/policies/" },
      { text: "Playground", link: "/playground/", target: "_self" },
      ...(REPOSITORY === undefined ? [] : [{ text: "GitHub", link: REPOSITORY }]),
    ],
    sidebar: createSidebar(pages),
    search: {
      provider: "local",
      options: {
        detailedView: true,
        miniSearch,
      },
    },
  },
});
