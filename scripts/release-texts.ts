/**
 * Switches the texts that depend on published packages: `node scripts/release-texts.ts`. The first release runs it.
 * CONTRIBUTING.md shows the markers.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { listSourceFiles } from "./source-files.ts";

/** Matches a marked block, and captures the text for before the release and the text for after it. */
const BLOCK =
  /^ *(?:<!-- until-release -->|\/\/ until-release)\n(.*?)^ *(?:<!--|\/\*) after-release\n(.*?)^ *(?:-->|\*\/)\n/gms;

/** Returns a text as it reads until the first release, without markers. */
export const toUnreleased = (text: string) => text.replaceAll(BLOCK, "$1");

/** Returns a text as it reads after the first release, without markers. */
export const toReleased = (text: string) => text.replaceAll(BLOCK, "$2");

/** Returns the repository's text files that contain a string. */
export function findFiles(text: string): string[] {
  return listSourceFiles().filter((file) => {
    const content = readFileSync(file);
    return content.includes(text) && !content.includes(0);
  });
}

if (import.meta.main) {
  for (const file of findFiles("until-release")) {
    writeFileSync(file, toReleased(readFileSync(file, "utf8")));
  }
}
