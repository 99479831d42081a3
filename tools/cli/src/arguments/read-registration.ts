import { resolve } from "node:path";
import { ConfigurationError, describeServer } from "@gatewright/core";
import { resolveRegistrationSettings } from "@gatewright/kubernetes";
import {
  createReachabilityEndpoint,
  type DesiredRegistration,
  findForbiddenExclusions,
} from "@gatewright/kubernetes/registration";
import { type InspectedConfigFile, inspectConfigFile } from "@gatewright/server/config";
import type { Terminal } from "../terminal/terminal.ts";
import { getDefaultNamespace } from "./cluster.ts";
import { configLoaders } from "./config-loaders.ts";

export interface FileRegistration extends DesiredRegistration {
  /** Whether the server registers its webhooks itself. */
  readonly isSelfRegistering: boolean;
  readonly inspected: InspectedConfigFile;
}

/**
 * Reads from a configuration file which webhooks must be registered, and how. Imports the plugins, but does not start
 * them.
 *
 * @param namespace - namespace of the server if the file does not contain it
 * @throws ConfigurationError with all errors in the file
 */
export async function readRegistration(
  { cwd }: Pick<Terminal, "cwd">,
  config: string,
  namespace?: string,
): Promise<FileRegistration> {
  const inspected = await inspectConfigFile(resolve(cwd, config), configLoaders);
  const { conversions, ...description } = await describeServer(inspected.options);
  const settings = resolveRegistrationSettings(inspected.registration, {
    namespace: namespace ?? getDefaultNamespace(inspected.file.deployment?.name),
  });
  const endpoints = [...description.endpoints, createReachabilityEndpoint(settings.name)];
  const forbidden = findForbiddenExclusions(endpoints, settings.namespace);
  if (forbidden.length > 0) {
    throw new ConfigurationError(forbidden.map(inspected.locate), config);
  }
  return { settings, endpoints, conversions, isSelfRegistering: Boolean(inspected.file.registration), inspected };
}
