import type { AnyPluginDefinition, Plugin } from "./define-plugin.ts";

/** The versions of the plugin interface, each with a function that converts a definition to the next version. */
export type InterfaceVersions = ReadonlyMap<number, (definition: AnyPluginDefinition) => AnyPluginDefinition>;

/**
 * The versions that this server runs, the oldest first. A published plugin has its own copy of `@gatewright/core`, so
 * an old version stays supported until the first major release after its replacement.
 */
const VERSIONS: InterfaceVersions = new Map([[1, (definition) => definition]]);

/** Returns why a server cannot run plugins for a version of the interface, and what to do. */
export function findVersionMistake(version: number, known = VERSIONS): string | undefined {
  if (known.has(version)) return undefined;
  const all = [...known.keys()];
  const advice =
    version > Math.max(...all)
      ? "update Gatewright, or install an older release of the plugin"
      : "install a newer release of the plugin, or ask its author to update @gatewright/core";
  return `is for version ${version} of the plugin interface, but the server runs version ${all.join(" and ")}: ${advice}`;
}

/** Converts the definition of a plugin from its own version of the interface to the current one. */
export function toCurrentDefinition(
  { interfaceVersion, definition }: Pick<Plugin, "interfaceVersion" | "definition">,
  known = VERSIONS,
): AnyPluginDefinition {
  return [...known]
    .filter(([version]) => version >= interfaceVersion)
    .reduce((older, [, convert]) => convert(older), definition);
}
