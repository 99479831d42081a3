import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** Returns the license texts of the npm packages that `files` belong to, which must ship with the bundle. */
export function readLicenses(files: readonly string[]): string {
  const packages = files.map((file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file)?.[0]);
  return [...new Set(packages)]
    .filter((folder) => folder !== undefined)
    .sort()
    .map((folder) => {
      const [license] = globSync(join(folder, "{LICEN[CS]E,license}*"));
      if (license === undefined) throw new Error(`${folder} has no license`);
      return `${folder.replace(/^.*node_modules\//, "")}\n\n${readFileSync(license, "utf8")}`;
    })
    .join(`\n${"-".repeat(80)}\n\n`);
}
