import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** Matches a path up to its innermost package, such as `/app/node_modules/@lezer/highlight`. */
const PACKAGE_FOLDER = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/;

/** Returns the license texts of the npm packages that `files` belong to, which must ship with the bundle. */
export function readLicenses(files: readonly string[]): string {
  const packageFolders = files.map((file) => PACKAGE_FOLDER.exec(file)?.[0]);
  return [...new Set(packageFolders)]
    .filter((folder) => folder !== undefined)
    .sort()
    .map((folder) => {
      const [license] = globSync(join(folder, "{LICEN[CS]E,license}*"));
      if (license === undefined) throw new Error(`${folder} has no license`);
      return `${folder.replace(/^.*node_modules\//, "")}\n\n${readFileSync(license, "utf8")}`;
    })
    .join(`\n${"-".repeat(80)}\n\n`);
}
