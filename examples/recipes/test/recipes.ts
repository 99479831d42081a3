import { readdirSync, readFileSync } from "node:fs";
import type { Plugin, ServiceMock } from "@gatewright/core";

const folder = new URL("../src/", import.meta.url);

/** Returns the names of the recipes in a folder. Each recipe has the files `NAME.{ts,test.ts,example.yaml,md}`. */
export function listRecipes(path: string | URL): string[] {
  const files = readdirSync(path).filter((file) => !file.startsWith("."));
  return [...new Set(files.map((file) => file.replace(/\..*/, "")))];
}

export const names = listRecipes(folder);

export function readRecipeFile(file: string): string {
  return readFileSync(new URL(file, folder), "utf8");
}

/** Returns the `services` of a plugin's entry. A recipe that calls a service also has the file `NAME.mock.ts`. */
export async function loadMocks({ name, definition }: Plugin): Promise<Record<string, ServiceMock>> {
  const [service] = definition.services ?? [];
  return service === undefined ? {} : { [service]: (await import(`../src/${name}.mock.ts`)).default };
}
