// Runs after the installation. pnpm skips the pinned Node.js if its download fails, and the machine's own then runs all
// scripts. This file is JavaScript, so that an old Node.js can run it.
import { existsSync } from "node:fs";

if (!existsSync(new URL("../node_modules/node/bin/node", import.meta.url))) {
  const [major, minor] = process.versions.node.split(".").map(Number);
  const isSupported = major > 26 || (major === 26 && minor >= 15);
  // Some distributions' builds can't run TypeScript.
  if (isSupported && process.features.typescript) {
    console.log(
      `Using this machine's Node.js ${process.versions.node}, because the optional pinned one wasn't installed`,
    );
  } else {
    const problem = isSupported ? "can't run TypeScript" : "is too old";
    const advice = isSupported
      ? "Install an official build of the latest LTS release, and don't turn off type stripping in NODE_OPTIONS."
      : "Install Node.js 26.15 or later, preferably the latest LTS release.";
    console.error(
      `The pinned Node.js wasn't installed, and this machine's Node.js ${process.versions.node} ${problem}.\n` +
        `${advice} After a network error, just try again.`,
    );
    process.exitCode = 1;
  }
}
