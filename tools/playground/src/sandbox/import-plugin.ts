import type { Plugin } from "@gatewright/core";
import { isPlugin } from "@gatewright/core/config";
import * as pluginApi from "../compiler/plugin-api.ts";
import { PLUGIN_FILE } from "./issues.ts";
import { evaluate, getLibraries } from "./late-libraries.ts";

export type PluginFactory = (config?: object) => Plugin;

/** Runs the user's TypeScript, and returns its default export. */
export function importPlugin(code: string): PluginFactory {
  const exports: { default?: PluginFactory } = {};
  const run = evaluate(
    `(function (exports, require) {${getLibraries().compile(code)}\n})\n//# sourceURL=${PLUGIN_FILE}`,
  ) as (exports: object, require: (name: string) => unknown) => void;
  run(exports, (name) => {
    if (name === "@gatewright/core") return pluginApi;
    throw new Error(`Cannot import "${name}". The playground has only @gatewright/core.`);
  });
  if (typeof exports.default === "function" && isPlugin(exports.default())) return exports.default;
  throw new Error("The file has no plugin. Write: export default definePlugin({ … })");
}
