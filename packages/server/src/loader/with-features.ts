import type { ServerOptions } from "@gatewright/core";
import { withInspector } from "@gatewright/inspector";
import type { ConfigFile } from "../config/schema.ts";
import { registrationSettings } from "../config/to-server-options.ts";

/**
 * Adds `reports` and `inspector` of a configuration to the options of its server.
 *
 * @param webhooks - all plugins, including those with `runs: api-server`
 */
export function withFeatures(
  options: ServerOptions,
  file: ConfigFile,
  webhooks: ServerOptions["webhooks"],
): ServerOptions {
  const { reports, inspector } = file;
  const onStart: ServerOptions["onStart"] = async (started) => {
    // Servers without reports do not load this code.
    const { startReports } = await import("../reports/start-reports.ts");
    const registration = registrationSettings(file);
    return startReports(started, options, { ...reports, registration, webhooks });
  };
  const reporting = reports === undefined ? options : { ...options, onStart };
  return inspector === undefined ? reporting : withInspector(reporting, inspector.port);
}
