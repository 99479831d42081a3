import { posix } from "node:path";
import type { DefaultTheme } from "vitepress";
import { getTitle, type Page, readRepositoryFile } from "./page.ts";

interface Entry {
  /** Undefined for a page that isn't in the sidebar. */
  group: string | undefined;
  text: string;
  route: string;
}

/** The groups in their order. A page that `docs/README.md` does not list belongs to the first group that matches. */
const GROUPS: { name: string; routes?: RegExp }[] = [
  { name: "Start", routes: /^docs\/index$/ },
  { name: "Guides" },
  { name: "Deploy and operate" },
  { name: "Reference" },
  { name: "Recipes", routes: /^recipes\// },
  { name: "Examples", routes: /^examples\// },
  { name: "Reference plugins", routes: /^packages\/plugin-/ },
  { name: "Packages", routes: /^packages\// },
  { name: "Built-in policies", routes: /^policies\// },
  { name: "Extras and tools", routes: /^(extras|tools)\// },
  { name: "API", routes: /^reference\// },
  { name: "Error codes", routes: /^errors\// },
  { name: "Alerts", routes: /^alerts\// },
  { name: "Project", routes: /^code_of_conduct$/ },
];

/** The names of the pages that begin a group, by route. */
const FIRST_PAGES: Record<string, string> = { "policies/index": "All policies", "recipes/index": "All recipes" };

const getLabel = (page: Page) => FIRST_PAGES[page.route] ?? getTitle(page).replace("@gatewright/plugin-", "");

/** Returns the items of the lists in `docs/README.md`, each with the heading above it. */
function readListedPages(pages: Page[]): Entry[] {
  const sections = readRepositoryFile("docs/README.md").split(/^## /m);
  return sections.flatMap((section) =>
    [...section.matchAll(/^- \[(.+?)\]\((.+?)\)/gm)].map(([, text = "", path = ""]) => {
      const page = pages.find(({ source }) => source === posix.join("docs", path));
      if (page === undefined) throw new Error(`docs/README.md lists ${path}, which is no Markdown file in git.`);
      return { group: section.split("\n")[0], text, route: page.route };
    }),
  );
}

/** Returns the sidebar. It begins with the pages of `docs/README.md`, with the same names and in the same order. */
export function createSidebar(pages: Page[]): DefaultTheme.SidebarItem[] {
  const listed = readListedPages(pages);
  const getRank = ({ route }: Page) => (route in FIRST_PAGES ? 0 : 1);
  const unlisted = pages
    .filter((page) => !listed.some(({ route }) => route === page.route))
    .toSorted((a, b) => getRank(a) - getRank(b) || getLabel(a).localeCompare(getLabel(b), "en"))
    .map((page) => ({
      group: GROUPS.find(({ routes }) => routes?.test(page.route))?.name,
      text: getLabel(page),
      route: page.route,
    }));
  const groups = Map.groupBy([...listed, ...unlisted], ({ group }) => group);
  return GROUPS.map(({ name }) => ({
    text: name,
    collapsed: name !== "Start" && name !== "Guides",
    items: (groups.get(name) ?? []).map(({ text, route }) => ({ text, link: `/${route.replace(/index$/, "")}` })),
  }));
}
