/** Reference pages from `--help`, the JSON Schema of the configuration, the doctor's checks, and docstrings. */
import { execFileSync } from "node:child_process";
import { join, posix } from "node:path";
import { Application } from "typedoc";
import type { PluginOptions } from "typedoc-plugin-markdown";
import { type Page, ROOT, readRepositoryFile, runGatewright, toBlock } from "./page.ts";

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

/** Matches the section `Examples:` of a help text, with its indented lines. */
const EXAMPLES_SECTION = /^Examples:\n(?: .*\n)+/m;
/** Matches the sections that list subcommands: `Commands:`, or a numbered one such as `2. Install the server:`. */
const COMMAND_SECTIONS = /^(?:Commands|\d\. .*):\n(?: .*\n)+/gm;
/** Matches the command at the start of each line of such a section, except for `help`. */
const COMMAND_NAMES = /(?<=^ {2})(?!help )[a-z-]+/gm;

/** Returns the help of a command and of all its subcommands. */
function describeCommand(commandPath: string[]): string[] {
  // Strip the examples, because they aren't tested and the site shows only tested commands.
  const help = runGatewright(...commandPath, "--help").replace(EXAMPLES_SECTION, "");
  const lists = help.match(COMMAND_SECTIONS)?.join("") ?? "";
  const subcommands = lists.match(COMMAND_NAMES) ?? [];
  return [
    `## ${["gatewright", ...commandPath].join(" ")}\n\n${toBlock("text", help)}`,
    ...subcommands.flatMap((name) => describeCommand([...commandPath, name])),
  ];
}

export const createCommandsPage = (): Page => ({
  route: "reference/commands",
  source: "tools/cli/package.json",
  markdown: ["# Commands and options", ...describeCommand([])].join("\n\n"),
});

export const createDoctorChecksPage = (): Page => ({
  route: "reference/doctor-checks",
  source: "tools/cli/src/doctor/checks",
  markdown: execFileSync(process.execPath, ["tools/cli/scripts/print-doctor-checks.ts"], {
    cwd: ROOT,
    encoding: "utf8",
  }),
});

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
    // Escape colons too, or a placeholder such as `https://host:port` would become a link.
    const escapedText = child.description?.replaceAll(/[<*_[:]/g, "\\$&") ?? "";
    // A backslash at the end of a line is a line break in Markdown. Remove it if no description follows.
    const entry = `**\`${key}\`**${summary}\\\n${escapedText}`.replace(/\\\n$/, "");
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
    "# Configuration options",
    "This page lists all keys of the [JSON Schema](gatewright.schema.json) of the configuration file.",
    ...describeKeys(JSON.parse(readRepositoryFile(source)), ""),
  ].join("\n\n");
  return { route: "reference/configuration", source, markdown };
}

/** Returns a page for each entry point. TypeDoc needs TypeScript 6, so it reads the built declarations. */
export async function createApiPages(
  entries: readonly Record<"specifier" | "name" | "types", string>[],
): Promise<Page[]> {
  const out = "tools/site/.cache/api";
  const pluginOptions: PluginOptions & { placeInternalsInOwningModule: true } = {
    // Types without an exported name are also part of the interface.
    placeInternalsInOwningModule: true,
    hidePageHeader: true,
    hideBreadcrumbs: true,
    expandParameters: true,
    sanitizeComments: true,
    useHTMLAnchors: true,
    // Keep TypeDoc's anchors apart from those of VitePress, which numbers duplicate headings differently.
    anchorPrefix: "api-",
    parametersFormat: "table",
  };
  const app = await Application.bootstrapWithPlugins({
    ...pluginOptions,
    plugin: ["markdown", "missing-exports"].map((name) => import.meta.resolve(`typedoc-plugin-${name}`)),
    externalPattern: ["**/node_modules/**", "**/kubernetes-types/**"],
    entryPoints: entries.map(({ types }) => join(ROOT, types)),
    tsconfig: join(ROOT, "tools/site/src/api.tsconfig.json"),
    out: join(ROOT, out),
    displayBasePath: ROOT,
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
  // TypeDoc names each module after its path, so rename it to its import specifier.
  const specifiers = new Map(
    entries.map(({ types, specifier }) => [types.replace(/(?:\/index)?\.d\.ts$/, ""), specifier]),
  );
  for (const module of project.children ?? []) module.name = specifiers.get(module.name)!;
  await app.generateOutputs(project);
  return entries.map(({ specifier, name }) => {
    const source = `${out}/${specifier}.md`;
    const stabilityPage = posix.relative(posix.dirname(source), "docs/stability.md");
    const note =
      `These names are [stable](${stabilityPage}). ` +
      "All others have the tag `@internal`, and can change in any release.";
    return {
      route: `reference/${name}`,
      source,
      markdown: readRepositoryFile(source).replace(/^# .*\n/, `$&\n${note}\n`),
    };
  });
}
