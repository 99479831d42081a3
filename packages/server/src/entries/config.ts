/**
 * Reads a configuration file for a tool, without starting its server.
 *
 * @packageDocumentation
 */
export { type Feature, listFeatures } from "../config/features.ts";
export type { Environment } from "../config/parse-yaml.ts";
export { type FileRegistration, getNamespaceSelectors, mapServices } from "../config/to-server-options.ts";
export type { Versions } from "../loader/core-version.ts";
export { importDefaultExport } from "../loader/import-config.ts";
export { inspectConfigFile, readUncheckedConfig } from "../loader/load-config-file.ts";
export { type InspectedConfigFile, type InspectOptions, inspectDefinedConfig } from "../loader/parse-config.ts";
export { hashSources } from "../sources/hash-sources.ts";
