import type { ConfigFile } from "@gatewright/server";

/** Returns the files and packages of all plugins and conversions, each with its place in the configuration file. */
export function listModules({ webhooks, conversions = [] }: ConfigFile): { specifier: string; pointer: string }[] {
  return [
    ...Object.entries(webhooks).flatMap(([name, { plugins }]) =>
      plugins.map(({ plugin }, index) => ({ specifier: plugin, pointer: `/webhooks/${name}/plugins/${index}/plugin` })),
    ),
    ...conversions.map((specifier, index) => ({ specifier, pointer: `/conversions/${index}` })),
  ];
}

/** Returns whether a plugin is a file in the same folder as the configuration file, such as `./no-latest.ts`. */
export function isSiblingFile(plugin: string): boolean {
  return /^\.\/[-.\w]+$/.test(plugin);
}
