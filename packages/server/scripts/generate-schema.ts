/**
 * Writes gatewright.schema.json, which editors use: `node packages/server/scripts/generate-schema.ts`.
 * With `--check`, fails if the file is not current. The plugins must be built.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { serviceSchema } from "@gatewright/core/config";
import { configFileSchema } from "../src/config/schema.ts";
import { describePlugins } from "./plugin-configs.ts";

const { values } = parseArgs({ options: { check: { type: "boolean" } } });
const schema = structuredClone(configFileSchema);
const pluginEntrySchema = schema.properties.webhooks.additionalProperties.properties.plugins.items;
Object.assign(pluginEntrySchema, await describePlugins());
// The server checks these settings only for plugins that declare services, so its own schema lacks them.
Object.assign(pluginEntrySchema.properties.services, { additionalProperties: serviceSchema });
const text = `${JSON.stringify(schema, undefined, 2)}\n`;
const file = new URL("../gatewright.schema.json", import.meta.url);

if (!values.check) {
  writeFileSync(file, text);
} else if (readFileSync(file, "utf8") !== text) {
  console.error("gatewright.schema.json is out of date: run npm run generate schema");
  process.exitCode = 1;
}
