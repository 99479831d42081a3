/** Bundles the page of the inspector into `dist/page`: `node packages/inspector/build.ts`. */
import { copyFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { readLicenses } from "./read-licenses.ts";

const source = join(import.meta.dirname, "page");
const target = join(import.meta.dirname, "dist/page");

rmSync(target, { recursive: true, force: true });
const { metafile } = await build({
  absWorkingDir: import.meta.dirname,
  entryPoints: ["page/main.tsx", "page/main.css"],
  outdir: target,
  bundle: true,
  minify: true,
  splitting: true,
  format: "esm",
  target: "es2023",
  metafile: true,
  logLevel: "warning",
});
for (const file of ["index.html", "icon.svg"]) copyFileSync(join(source, file), join(target, file));

const inputs = Object.keys(metafile.inputs).map((file) => join(import.meta.dirname, file));
writeFileSync(join(target, "LICENSES.txt"), readLicenses(inputs));
