/**
 * Bundles the page of the inspector into `dist/page`: `node extras/inspector/build.ts`.
 * The files are embedded in one module, `files.js`, so that they're included when a user bundles a server.
 */

import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { readLicenses } from "@gatewright/ui/licenses";
import { withoutNode } from "@gatewright/ui/without-node";
import { build } from "esbuild";

const source = join(import.meta.dirname, "page");
const target = join(import.meta.dirname, "dist/page");

const { metafile, outputFiles } = await build({
  absWorkingDir: import.meta.dirname,
  entryPoints: ["page/main.tsx", { in: "@gatewright/ui/styles.css", out: "main" }],
  outdir: target,
  bundle: true,
  minify: true,
  splitting: true,
  format: "esm",
  target: "es2023",
  metafile: true,
  write: false,
  logLevel: "warning",
  plugins: [withoutNode],
});
const outputs = Object.values(metafile.outputs);
const inputs = outputs.flatMap((output) => Object.keys(output.inputs)).map((file) => join(import.meta.dirname, file));
const licenses = readLicenses(inputs);
// Pairs of a file name and its content.
const files = [
  ...outputFiles.map(({ path, text }) => [basename(path), text]),
  ["index.html", readFileSync(join(source, "index.html"), "utf8")],
  ["icon.svg", readFileSync(new URL(import.meta.resolve("@gatewright/ui/icon.svg")), "utf8")],
  ["LICENSES.txt", licenses],
];

rmSync(target, { recursive: true, force: true });
mkdirSync(target, { recursive: true });
writeFileSync(join(target, "LICENSES.txt"), licenses);
writeFileSync(join(target, "files.js"), `export const pageFiles = new Map(${JSON.stringify(files)});\n`);
