export {
  type CelSource,
  type NamedExpression,
  readCelSource,
  toLiteral,
  toRegularExpression,
} from "./config/cel-source.ts";
export { hasServer } from "./config/check-config.ts";
export {
  type CodeOptions,
  type Config,
  type ConfigEntry,
  type ConfigWebhook,
  defineConfig,
} from "./config/define-config.ts";
export { listMovable } from "./config/find-issues.ts";
export { importConfig } from "./config/import-config.ts";
export { isModule } from "./config/is-module.ts";
export { inspectConfigFile, loadConfigFile, type LoadConfigOptions, requireServer } from "./config/load-config-file.ts";
export type { FileEntry } from "./config/load-plugins.ts";
export { type InspectedConfigFile, parseConfig } from "./config/parse-config.ts";
export { replaceVariables } from "./config/parse-yaml.ts";
export { readPolicies, readPolicyPage, suggestPolicy } from "./config/policies.ts";
export type { ConfigFile } from "./config/schema.ts";
export { getNamespaceSelectors } from "./config/to-server-options.ts";
export { getInstallAdvice, PUBLISHED_IMAGE } from "./distribution.ts";
export { getReportAccess } from "./reports/access.ts";
export { scanCluster, type ScanReport, type ScanWarning, type Violation } from "./scan/scan-cluster.ts";
export { createReceiverCheck, filterPlugins, getEntry } from "./scan/select-webhooks.ts";
