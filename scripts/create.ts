/** Creates a project in another folder, and installs the packages of this clone in it: `npm run create`. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runCreate } from "create-gatewright";
import { toUnreleased } from "./release-texts.ts";
import { enterUsersFolder, vendorPackages } from "./vendor.ts";

enterUsersFolder();
process.exitCode = await runCreate(process.argv.slice(2), process, (folder) => {
  const readme = join(folder, "README.md");
  writeFileSync(readme, toUnreleased(readFileSync(readme, "utf8")));
  vendorPackages(folder);
});
