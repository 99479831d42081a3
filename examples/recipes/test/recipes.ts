import { readdirSync, readFileSync } from "node:fs";

const folder = new URL("../src/", import.meta.url);

/** The names of all recipes. Each recipe has the files `NAME.{ts,test.ts,example.yaml,md}`. */
export const names = [...new Set(readdirSync(folder).map((file) => file.replace(/\..*/, "")))];

export function readRecipeFile(file: string): string {
  return readFileSync(new URL(file, folder), "utf8");
}
