#!/usr/bin/env node
// This is the "bin" of the root package.json, so that npx finds the CLI in a clone, and after an install from a git URL.
import { existsSync } from "node:fs";

const isClone = existsSync(new URL("../tools", import.meta.url));
const main = new URL(isClone ? "../tools/cli/dist/main.js" : "../bundle/dist/main.js", import.meta.url);
if (existsSync(main)) {
  await import(main.href);
} else {
  console.error(
    isClone
      ? "Gatewright is not built yet. Run this in the clone first: npm run setup"
      : "Gatewright was not built when it was installed. Install its git URL with npm, and without --ignore-scripts.",
  );
  process.exitCode = 1;
}
