import { Help } from "commander";

/**
 * Breaks text at spaces into lines of at most `columns` characters. Every line but the first begins with `indent`.
 * Without `columns`, the text stays unchanged.
 */
export function wrap(text: string, columns: number | undefined, indent: string): string {
  if (columns === undefined) return text;
  return new Help().boxWrap(text, columns - indent.length).replaceAll("\n", `\n${indent}`);
}
