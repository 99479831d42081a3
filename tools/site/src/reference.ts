/** Reference pages from `--help`, the JSON Schema of the configuration, and docstrings. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { Application } from "typedoc";
import type { PluginOptions } from "typedoc-plugin-markdown";
import { type Page, ROOT, read, runGatewright, toBlock } from "./page.ts";

/** Returns the help of a command and of all its subcommands. */
function describeCommand(words: string[]): string[] {
  // The site shows only commands that a test runs, and no test runs the examples.
  const help = runGatewright(...words, "--help").replace(/^Examples:\n(?: .*\n)+/m, "");
  const lists = help.match(/^(?:Commands|\d\. .*):\n(?: .*\n)+/gm)?.join("") ?? "";
  const names = lists.match(/(?<=^ {2})(?!help )[a-z-]+/gm) ?? [];
  return [
    `## ${["gatewright", ...words].join(" ")}\n\n${toBlock("text", help)}`,
    ...names.flatMap((name) => describeCommand([...words, name])),
  ];
}

export const createCommandsPage = (): Page => ({
  route: "reference/commands",
  source: "tools/cli/package.json",
  markdown: ["# Commands and options", ...describeCommand([])].join("\n\n"),
});

interface Schema {
  type?: string | string[];
  description?: string;
  enum?: unknown[];
  default?: unknown;
  required?: string[];
  properties?: Record<string, Schema>;
  additionalProperties?: Schema | boolean;
  items?: Schema;
  anyOf?: Schema[];
}

function describeType(schema: Schema): string[] {
  if (schema.enum) return schema.enum.map((value) => `\`${String(value)}\``);
  return schema.anyOf?.flatMap(describeType) ?? [schema.type ?? []].flat();
}

/** Returns Markdown for all keys below `path`. Each top-level key begins a section. */
function describeKeys(schema: Schema, path: string): string[] {
  const keys = Object.entries(schema.properties ?? {}).flatMap(([name, child]) => {
    const key = path === "" ? name : `${path}.${name}`;
    const facts = [
      [...new Set(describeType(child))].join(" or "),
      schema.required?.includes(name) && "required",
      child.default !== undefined && `default \`${JSON.stringify(child.default)}\``,
    ].filter(Boolean);
    const summary = facts.length === 0 ? "" : ` (${facts.join(", ")})`;
    const text = child.description?.replaceAll(/[<*_[]/g, "\\$&") ?? "";
    const entry = `**\`${key}\`**${summary}\\\n${text}`.replace(/\\\n$/, "");
    return [...(path === "" ? [`## ${key}`] : []), entry, ...describeKeys(child, key)];
  });
  const { items, additionalProperties: values, anyOf = [] } = schema;
  return [
    ...keys,
    ...(items ? describeKeys(items, `${path}[]`) : []),
    ...(typeof values === "object" ? describeKeys(values, `${path}.NAME`) : []),
    ...anyOf.flatMap((choice) => describeKeys(choice, path)),
  ];
}

export function createConfigurationPage(): Page {
  const source = "packages/server/gatewright.schema.json";
  const markdown = [
    "# Keys of gatewright.yaml",
    "This page lists all keys of the [JSON Schema](gatewright.schema.json) of the configuration file.",
    ...describeKeys(JSON.parse(read(source)), ""),
  ].join("\n\n");
  return { route: "reference/configuration", source, markdown };
}

/** The entries with a promise of stability, as in `interfaces/`. */
const ENTRIES: Record<string, string> = {
  "packages/core/dist": "@gatewright/core",
  "packages/core/dist/entries/cluster": "@gatewright/core/cluster",
  "packages/core/dist/entries/config": "@gatewright/core/config",
  "packages/core/dist/entries/diagnostics": "@gatewright/core/diagnostics",
  "packages/core/dist/entries/k8s": "@gatewright/core/k8s",
  "packages/core/dist/entries/review": "@gatewright/core/review",
  "packages/core/dist/entries/tls": "@gatewright/core/tls",
  "packages/testing/dist": "@gatewright/testing",
  "packages/testing/dist/control-plane": "@gatewright/testing/control-plane",
  "packages/kubernetes/dist": "@gatewright/kubernetes",
  "packages/kubernetes/dist/certificates": "@gatewright/kubernetes/certificates",
  "packages/kubernetes/dist/registration": "@gatewright/kubernetes/registration",
  "packages/opentelemetry/dist": "@gatewright/opentelemetry",
  "packages/simulator/dist": "@gatewright/simulator",
  "packages/simulator/dist/cluster": "@gatewright/simulator/cluster",
  "packages/simulator/dist/manifests": "@gatewright/simulator/manifests",
  "packages/simulator/dist/objects/unstructured": "@gatewright/simulator/unstructured",
  "packages/server/dist": "@gatewright/server",
  "packages/server/dist/entries/config": "@gatewright/server/config",
  "packages/server/dist/entries/policies": "@gatewright/server/policies",
  "packages/server/dist/entries/program": "@gatewright/server/program",
  "packages/server/dist/entries/scan": "@gatewright/server/scan",
  "tools/cli/dist/cli": "gatewright/cli",
};

/** Returns a page for each entry. TypeDoc needs TypeScript 6, so it reads the built declarations. */
export async function createApiPages(): Promise<Page[]> {
  const out = "tools/site/.cache/api";
  const pluginOptions: PluginOptions & { placeInternalsInOwningModule: true } = {
    // Types without an exported name are also part of the interface.
    placeInternalsInOwningModule: true,
    hidePageHeader: true,
    hideBreadcrumbs: true,
    expandParameters: true,
    sanitizeComments: true,
    useHTMLAnchors: true,
    // TypeDoc and VitePress number equal headings differently.
    anchorPrefix: "api-",
    parametersFormat: "table",
  };
  const app = await Application.bootstrapWithPlugins({
    ...pluginOptions,
    plugin: ["markdown", "missing-exports"].map((name) => import.meta.resolve(`typedoc-plugin-${name}`)),
    externalPattern: ["**/node_modules/**", "**/kubernetes-types/**"],
    entryPoints: Object.keys(ENTRIES).map((module) =>
      join(ROOT, existsSync(join(ROOT, `${module}.d.ts`)) ? `${module}.d.ts` : `${module}/index.d.ts`),
    ),
    tsconfig: join(ROOT, "tools/site/src/api.tsconfig.json"),
    out: join(ROOT, out),
    router: "module",
    readme: "none",
    jsDocCompatibility: { defaultTag: false },
    groupOrder: ["Functions", "Classes", "*"],
    disableSources: true,
    excludeExternals: true,
    excludeInternal: true,
    skipErrorChecking: true,
    logLevel: "Error",
  });
  const project = await app.convert();
  if (project === undefined) throw new Error("TypeDoc failed. See its errors above.");
  for (const module of project.children ?? []) module.name = ENTRIES[module.name]!;
  await app.generateOutputs(project);
  return Object.values(ENTRIES).map((name) => {
    // TypeDoc numbers the file of `core/cluster`, because the type `Cluster` of core has reserved this name.
    const source = `${out}/${name}${existsSync(join(ROOT, out, `${name}.md`)) ? "" : "-1"}.md`;
    const route = `reference/${name.replace("@gatewright/", "").replace("/", "-")}`;
    return { route, source, markdown: read(source) };
  });
}
