import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { keepCompatible } from "./keep-compatible.ts";
import { generateKindsFile } from "./kinds-file.ts";
import type { ServedApi } from "./openapi.ts";
import { generateSchemaFiles } from "./schema-files.ts";

export const TYPES_FOLDER = join(import.meta.dirname, "../../../../packages/kubernetes-types/src");

const HEADER_PREFIX = "// Generated from the OpenAPI of kube-apiserver ";

// Types that are not the object of any resource, but that reviews, responses and types of CRDs use.
const META_TYPES = ["Condition", "DeleteOptions", "LabelSelector", "ListMeta", "Status"];

/** Returns the text of every generated file, by path below `src`. The result is compatible with `published`. */
export function generateFiles(api: ServedApi, published: ReadonlyMap<string, string>): Map<string, string> {
  const kinds = generateKindsFile(api);
  const roots = [...kinds.schemaNames, ...META_TYPES.map((name) => `io.k8s.apimachinery.pkg.apis.meta.v1.${name}`)];
  const header = `${HEADER_PREFIX}${api.gitVersion} by \`npm run generate types\`. Do not edit.\n\n`;
  const files = [...generateSchemaFiles(api.schemas, roots)].map(
    ([module, text]) => [`${module}.ts`, header + text] as const,
  );
  return keepCompatible(new Map([...files, ["kinds.ts", header + kinds.text]]), published);
}

/** Reads the generated files in `folder`, in the format of `generateFiles`. */
export function readGeneratedFiles(folder: string): Map<string, string> {
  const files = new Map<string, string>();
  for (const path of readdirSync(folder, { recursive: true, encoding: "utf8" }).toSorted()) {
    if (!path.endsWith(".ts")) continue;
    const text = readFileSync(join(folder, path), "utf8");
    if (text.startsWith(HEADER_PREFIX)) files.set(path, text);
  }
  return files;
}

/** Replaces the generated files in `folder`. Does not change files that are written by hand. */
export function replaceGeneratedFiles(folder: string, files: ReadonlyMap<string, string>): void {
  for (const path of readGeneratedFiles(folder).keys()) rmSync(join(folder, path));
  for (const [path, text] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}
