import { stripVTControlCharacters, styleText } from "node:util";
import { Help, Option } from "commander";
import type { Terminal } from "./terminal.ts";

export type Style = "error" | "warning" | "good" | "heading" | "faint";

const NODE_STYLES = {
  error: "red",
  warning: "yellow",
  good: "green",
  heading: "bold",
  faint: "dim",
} as const;

/** Applies a style to text. */
export type Paint = (style: Style, text: string) => string;

/** Returns a function that colours text for standard output. The text stays unchanged if colours are off. */
export function createColors({ colours }: Terminal): Paint {
  if (!colours) return (_, text) => text;
  // Skip Node's own check of `process.stdout`, because `terminal.colours` has already decided.
  return (style, text) => styleText(NODE_STYLES[style], text, { validateStream: false });
}

/**
 * Breaks text at spaces into lines of at most `columns` characters. Every line but the first begins with `indent`.
 * Without `columns`, the text stays unchanged.
 */
export function wrap(text: string, columns: number | undefined, indent: string): string {
  if (columns === undefined) return text;
  return new Help().boxWrap(text, columns - indent.length).replaceAll("\n", `\n${indent}`);
}

/**
 * Makes untrusted text safe to print on one line. Replaces control and invisible characters with spaces, and breaks up
 * CI logging commands: GitHub Actions runs `::command::` at the start of a line and `##[command]` anywhere, and Azure
 * Pipelines runs `##vso[command]`.
 */
export const oneLine = (text: string): string =>
  text
    .replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu, " ")
    .replace(/^(\s*:)(?=:.*::)/, "$1 ")
    .replaceAll(/##(?=\w*\[)/g, "# #");

/** Returns a value as JSON with a trailing newline, and escapes CI logging commands in it (see `oneLine`). */
export const formatJson = (value: unknown): string =>
  `${JSON.stringify(value, null, 2).replaceAll(/(##\w*)\[/g, String.raw`$1\u005b`)}\n`;

export interface Table {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** Formats a table like kubectl: upper-case column names, three spaces between columns, no trailing spaces. */
export function formatTable({ columns, rows }: Table): string {
  const lines = [columns.map((column) => column.toUpperCase()), ...rows];
  const widths = columns.map((_, index) => Math.max(...lines.map((cells) => getWidth(cells[index] ?? ""))));
  return lines
    .map((cells) => {
      const padded = cells.map((cell, index) => cell + " ".repeat(Math.max(0, (widths[index] ?? 0) - getWidth(cell))));
      return `${padded.join("   ").trimEnd()}\n`;
    })
    .join("");
}

function getWidth(cell: string): number {
  return stripVTControlCharacters(cell).length;
}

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
    const { formatYaml } = await import("@gatewright/simulator/manifests");
    stdout.write(formatYaml(data));
  } else {
    const result = render();
    stdout.write(typeof result === "string" ? ensureNewline(result) : formatTable(result));
  }
}

function ensureNewline(text: string): string {
  return text === "" || text.endsWith("\n") ? text : `${text}\n`;
}
