import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { ConfigurationError, ServiceError, type ServiceMock, type ServiceSettings } from "@gatewright/core";
import { serviceSchema, validateSchema } from "@gatewright/core/config";
import { describeError } from "@gatewright/core/diagnostics";
import { type InspectedConfigFile, importDefaultExport, mapServices } from "@gatewright/server/config";
import { configLoaders } from "../arguments/config-loaders.ts";
import type { ServiceTargets } from "../arguments/options.ts";
import { toPluginEntry } from "../plugin-entry.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";

/**
 * Applies `--service` to every plugin that declares one of the services.
 *
 * @param cwd - the base for the paths of mocks
 * @throws CommandError if no plugin declares a service, or its URL or mock is unusable
 */
export async function replaceServices(
  config: InspectedConfigFile,
  targets: ServiceTargets,
  cwd: string,
): Promise<InspectedConfigFile> {
  const { file, options } = config;
  // Only `file` has the plugins of `--skip`.
  const configured = listNames(Object.values(file.webhooks).flatMap(({ plugins }) => plugins));
  const used = listNames(Object.values(options.webhooks).flatMap(({ plugins }) => plugins.map(toPluginEntry)));
  const replacements = new Map<string, ServiceSettings | ServiceMock>();
  for (const [name, target] of targets) {
    if (!configured.has(name)) {
      const advice = configured.size === 0 ? "" : `: use one of ${[...configured].join(", ")}`;
      throw createUsageError(name, `no plugin declares this service${advice}`);
    }
    if (!used.has(name)) continue;
    replacements.set(name, isUrl(target) ? toSettings(name, target) : await importMock(name, target, cwd));
  }
  const webhooks = mapServices(options.webhooks, (service, name) => replacements.get(name) ?? service);
  return { ...config, options: { ...options, webhooks } };
}

/** Returns whether a value of `--service` is meant as a URL, and not as a file. */
export function isUrl(target: string): boolean {
  return target.includes("://");
}

function listNames(entries: readonly { services?: object | undefined }[]): Set<string> {
  return new Set(entries.flatMap(({ services = {} }) => Object.keys(services)));
}

/** Leaves out the configured credentials, which are meant for another host. */
function toSettings(name: string, url: string): ServiceSettings {
  if (URL.canParse(url) && validateSchema(serviceSchema, { url }, "").length === 0) return { url };
  throw createUsageError(name, "the URL must be like http://localhost:8080/api, without a password or a query");
}

async function importMock(name: string, file: string, cwd: string): Promise<ServiceMock> {
  const path = resolve(cwd, file);
  if (!existsSync(path)) {
    throw createUsageError(name, `the file ${file} does not exist, and a URL must start with http:// or https://`);
  }
  const mock = await importDefaultExport(path, configLoaders.findTranspiler).catch((error: unknown) => {
    if (!(error instanceof ConfigurationError)) throw error;
    throw createUsageError(name, `${file} ${error.issues.map(({ message }) => message).join("; ")}`);
  });
  if (typeof mock !== "function") {
    throw createUsageError(name, `${file} must export a function: export default (request) => ({ … })`);
  }
  return async (request) => {
    try {
      return await (mock as ServiceMock)(request);
    } catch (cause) {
      // Make it a failed call, so that a plugin that catches errors can't hide a broken mock.
      throw new ServiceError(name, `has a mock that threw: ${describeError(cause)}`, { cause });
    }
  };
}

function createUsageError(name: string, problem: string): CommandError {
  return new CommandError(`--service ${name}: ${problem}`, exitCodes.wrongUsage);
}
