/** Formats a Markdown table under a heading. */
export function formatTable(title: string, header: readonly string[], rows: readonly string[][]): string {
  const formatRow = (cells: readonly string[]) => `| ${cells.join(" | ")} |`;
  return [`### ${title}`, "", formatRow(header), `|${"---|".repeat(header.length)}`, ...rows.map(formatRow), ""].join(
    "\n",
  );
}
