import { Option } from "commander";
import { formatJson } from "./escape.ts";
import { formatTable, type Table } from "./table.ts";
import type { Terminal } from "./terminal.ts";

export type OutputFormat = "table" | "json" | "yaml";

export function outputOption(): Option {
  return new Option("-o, --output <format>", "output format").choices(["table", "json", "yaml"]).default("table");
}

/**
 * Writes the result of a command to standard output: as JSON or YAML for programs, or as a table or text for people.
 */
export async function writeOutput(
  { stdout }: Pick<Terminal, "stdout">,
  format: OutputFormat,
  data: unknown,
  render: () => Table | string,
): Promise<void> {
  if (format === "json") {
    stdout.write(formatJson(data));
  } else if (format === "yaml") {
    // Import lazily, because this module is loaded at startup and only YAML output needs the formatter.
    const { formatYaml } = await import("@gatewright/simulator/yaml");
    stdout.write(formatYaml(data));
  } else {
    const result = render();
    stdout.write(typeof result === "string" ? ensureNewline(result) : formatTable(result));
  }
}

function ensureNewline(text: string): string {
  return text === "" || text.endsWith("\n") ? text : `${text}\n`;
}
