import { resolve } from "node:path";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import { readInputFile, type Terminal } from "../terminal/terminal.ts";
import { isModule, replaceVariables } from "@gatewright/server";

/** Fields of a configuration file with which commands find a server and its objects. */
export interface ServerNames {
  deployment?: {
    name?: string;
    namespace?: string;
    networkPolicy?: { enabled?: boolean } | null;
  } | null;
  inspector?: { port?: number } | null;
  registration?: {
    name?: string;
    service?: { name?: string; namespace?: string; port?: number };
    url?: string;
  } | null;
  tls?: { secret?: { name?: string } | null } | null;
  webhooks?: Record<string, { plugins?: readonly ({ runs?: string } | null)[] } | null> | null;
}

/**
 * Reads the names of a server's objects from a configuration file, even if other settings in a YAML file are invalid.
 *
 * @throws CommandError if the file cannot be read, parsed or imported
 */
export async function readServerNames({ cwd }: Pick<Terminal, "cwd">, config: string): Promise<ServerNames> {
  if (isModule(config)) {
    const { importConfig } = await import("@gatewright/server");
    const { file } = await importConfig(resolve(cwd, config)).catch((error: Error) => {
      throw new CommandError(error.message, exitCodes.wrongUsage);
    });
    return file;
  }
  const yaml = await import("yaml");
  const text = await readInputFile(resolve(cwd, config), config);
  try {
    const document = yaml.parseDocument(text);
    if (document.errors.length > 0) throw document.errors[0];
    replaceVariables(yaml, document, {});
    return (document.toJS() as ServerNames | null) ?? {};
  } catch (error) {
    // The first line of the parser's message gives the reason. The other lines quote the file.
    const [reason = ""] = (error as Error).message.split("\n");
    const message = `${config} is not valid YAML: ${reason.replace(/:$/, "")}`;
    throw new CommandError(message, exitCodes.wrongUsage);
  }
}
