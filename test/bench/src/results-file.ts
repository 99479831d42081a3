/** Edits and reads a Markdown file of results. A section is a `###` heading with its table and notes. */

const SECTION_START = /^(?=### )/m;

/** Ends each section with a note, such as how it was measured. */
export function appendToSections(markdown: string, note: string): string {
  return splitSections(markdown)
    .map((section) => `${section}\n${note}\n`)
    .join("\n");
}

/** Replaces the sections that have the same heading as a new one, appends the other new ones, and keeps the rest. */
export function replaceSections(document: string, markdown: string): string {
  const sections = [...splitSections(document), ...splitSections(markdown)];
  // A Map keeps the position of a key's first entry, and the value of its last.
  return [...new Map(sections.map((section) => [section.split("\n")[0], section])).values()].join("\n");
}

/** Returns the rows of a section's table without its header, or `undefined` if there is no such section. */
export function readRows(document: string, title: string): string[][] | undefined {
  return splitSections(document)
    .find((section) => section.startsWith(`### ${title}\n`))
    ?.split("\n")
    .filter((line) => line.startsWith("| "))
    .slice(1)
    .map((line) => line.slice("| ".length, -" |".length).split(" | "));
}

function splitSections(markdown: string): string[] {
  return markdown.split(SECTION_START).map((section) => `${section.trimEnd()}\n`);
}
