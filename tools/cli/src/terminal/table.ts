import { stripVTControlCharacters } from "node:util";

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
