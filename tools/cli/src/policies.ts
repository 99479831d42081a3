import { readFileSync } from "node:fs";
import type { PluginFactory } from "@gatewright/core";
import { suggestKey } from "@gatewright/core/config";

const SPECIFIER_PREFIX = "@gatewright/policies/";

/** Returns the specifiers of all built-in policies, such as `@gatewright/policies/allowed-registries`. */
function listPolicies(): string[] {
  const file = new URL(import.meta.resolve(`${SPECIFIER_PREFIX}package.json`));
  const { exports } = JSON.parse(readFileSync(file, "utf8")) as { exports: object };
  return Object.keys(exports)
    .filter((key) => key !== "./package.json")
    .map((key) => key.replace("./", SPECIFIER_PREFIX));
}

/** Returns the definitions of all built-in policies, by specifier. */
export async function readPolicies(): Promise<Map<string, PluginFactory["definition"]>> {
  const policies = listPolicies().map(async (plugin) => {
    const { default: factory } = (await import(plugin)) as { default: PluginFactory };
    return [plugin, factory.definition] as const;
  });
  return new Map(await Promise.all(policies));
}

/** Returns the documentation of a policy, or undefined for an unknown one. The package prefix is optional. */
export function readPolicyPage(specifier: string): string | undefined {
  const name = specifier.replace(SPECIFIER_PREFIX, "");
  if (!listPolicies().includes(SPECIFIER_PREFIX + name)) return undefined;
  const page = new URL(`docs/${name}.md`, import.meta.resolve(`${SPECIFIER_PREFIX}package.json`));
  return readFileSync(page, "utf8");
}

/** Returns a hint for the misspelled name of a policy, such as ` (did you mean "…"?)`, or an empty string. */
export function suggestPolicy(specifier: string): string {
  const name = specifier.replace(SPECIFIER_PREFIX, "");
  // Base the edit distance on the name alone, because all policies share the prefix.
  return suggestKey(SPECIFIER_PREFIX + name, listPolicies(), Math.floor(name.length / 4));
}
