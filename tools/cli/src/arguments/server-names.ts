import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { findConfig } from "@gatewright/server/program";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { configLoaders } from "./config-loaders.ts";

/** Fields of a configuration file with which commands find a server and its objects. */
export interface ServerNames {
  deployment?: {
    name?: string;
    namespace?: string;
    networkPolicy?: { enabled?: boolean } | null;
  } | null;
  inspector?: { port?: number } | null;
  registration?:
    | { name?: string; service?: { name?: string; namespace?: string; port?: number }; url?: string }
    | false
    | null;
  tls?: { secret?: { name?: string } | null; certManager?: object | null } | null;
  webhooks?: object | null;
}

/**
 * Reads the names of a server's objects from a configuration file, even if other settings in a YAML file are invalid.
 *
 * @throws CommandError if the file cannot be read, parsed or imported
 */
export async function readServerNames({ cwd }: Pick<Terminal, "cwd">, config: string): Promise<ServerNames> {
  // Import lazily, so that `--help` doesn't wait for the configuration loader.
  const { readUncheckedConfig } = await import("@gatewright/server/config");
  const file = await readUncheckedConfig(resolve(cwd, config), configLoaders).catch((error: Error) => {
    throw new CommandError(error.message, exitCodes.wrongUsage);
  });
  return (file as ServerNames | null) ?? {};
}

/**
 * Reads the names from `config`, or else from the project's configuration file, if there is one.
 *
 * @param isIdentified - whether flags already identify the server, so that a broken default file doesn't matter
 */
export async function findServerNames(
  terminal: Pick<Terminal, "cwd">,
  config: string | undefined,
  isIdentified = false,
): Promise<ServerNames> {
  if (config !== undefined) return readServerNames(terminal, config);
  try {
    const defaultConfig = findConfig(terminal.cwd);
    // Tolerate a missing default file, so that commands work from any directory during an outage.
    return existsSync(resolve(terminal.cwd, defaultConfig)) ? await readServerNames(terminal, defaultConfig) : {};
  } catch (error) {
    if (isIdentified) return {};
    throw error;
  }
}
