import { readFileSync } from "node:fs";
import type { PluginFactory } from "@gatewright/core";
import { suggestKey } from "@gatewright/core/config";

const PACKAGE = "@gatewright/policies/";

/** Returns the specifiers of all built-in policies, such as `@gatewright/policies/allowed-registries`. */
function listPolicies(): string[] {
  const file = new URL(import.meta.resolve(`${PACKAGE}package.json`));
  const { exports } = JSON.parse(readFileSync(file, "utf8")) as { exports: object };
  return Object.keys(exports)
    .filter((key) => key !== "./package.json")
    .map((key) => key.replace("./", PACKAGE));
}

/** Returns the definitions of all built-in policies, by specifier. @internal */
export async function readPolicies(): Promise<Map<string, PluginFactory["definition"]>> {
  const policies = listPolicies().map(async (plugin) => {
    const { default: factory } = (await import(plugin)) as { default: PluginFactory };
    return [plugin, factory.definition] as const;
  });
  return new Map(await Promise.all(policies));
}

/**
 * Returns the documentation of a policy, or undefined for an unknown one. The package prefix is optional.
 * @internal
 */
export function readPolicyPage(specifier: string): string | undefined {
  const name = specifier.replace(PACKAGE, "");
  if (!listPolicies().includes(PACKAGE + name)) return undefined;
  const page = new URL(`docs/${name}.md`, import.meta.resolve(`${PACKAGE}package.json`));
  return readFileSync(page, "utf8");
}

/**
 * Returns a hint for the short or misspelled name of a policy, such as ` (did you mean "…"?)`, or an empty string.
 * @internal
 */
export function suggestPolicy(specifier: string): string {
  const policies = listPolicies();
  if (policies.includes(specifier)) return "";
  const name = specifier.replace(PACKAGE, "");
  return suggestKey(PACKAGE + name, policies, Math.floor(name.length / 4));
}
