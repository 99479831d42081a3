import type { Plugin } from "@gatewright/core";
import { isPlugin } from "@gatewright/core/config";
import { CORE, describeMissingModule } from "../compiler/imports.ts";
import * as pluginApi from "../compiler/plugin-api.ts";
import type { ModuleFunction } from "../compiler/to-function.ts";
import { PLUGIN_FILE } from "./issues.ts";
import { evaluate, getLibraries } from "./late-libraries.ts";

export type PluginFactory = (config?: object) => Plugin;

/** Runs the user's TypeScript, and returns its default export. */
export async function importPlugin(code: string): Promise<PluginFactory> {
  const source = getLibraries().compile(code, Object.keys(pluginApi));
  const run = evaluate(`${source}\n//# sourceURL=${PLUGIN_FILE}`) as ModuleFunction;
  const { default: factory } = await run({
    core: pluginApi,
    import: importModule,
    meta: { url: `file:///${PLUGIN_FILE}` },
  });
  if (isFactory(factory) && isPlugin(factory())) return factory;
  throw new Error("The file has no plugin. Write: export default definePlugin({ … })");
}

async function importModule(name: string): Promise<object> {
  if (name !== CORE) throw new Error(describeMissingModule(name));
  return pluginApi;
}

/** Like a server, accepts only the result of `definePlugin`, and no function that wraps it. */
function isFactory(value: unknown): value is PluginFactory {
  return typeof value === "function" && "definition" in value;
}
