import type { PatchOperation } from "../../json/json-patch.ts";
import type { MatchedPlugin } from "../../webhook/running-plugin.ts";
import type { Denial } from "./findings.ts";
import type { PluginError } from "./plugin-error.ts";

/** What one plugin's handler reported, before its enforcement mode is applied. */
export interface PluginResult {
  readonly plugin: MatchedPlugin;
  readonly denials: readonly Denial[];
  readonly warnings: readonly string[];
  readonly annotations: ReadonlyMap<string, string>;
  /** JSON Patch for the object that the plugin's mutator got. */
  readonly changes: readonly PatchOperation[];
  readonly error?: PluginError | undefined;
  /** Whether the plugin didn't get to validate a Pod template. `denials` and `error` are then those of a mutator. */
  readonly isTemplateUnchecked?: boolean;
}
