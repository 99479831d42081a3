// If all warnings together exceed the first limit, kube-apiserver truncates each one to the second limit and drops
// those that still don't fit. Source: apiserver/pkg/endpoints/filters/warning.go
const MAX_TOTAL_LENGTH = 4_096;
const MAX_TRUNCATED_LENGTH = 256;

/** Space reserved for the last line, such as `and 5 more warnings`. */
const SUMMARY_LENGTH = 32;

/** Matches CR and LF, and Unicode's next line, line separator and paragraph separator. */
const LINE_BREAK = /\r\n|[\n\r\u0085\u2028\u2029]/;

/** Splits warnings into unique, printable lines, and truncates them so that kube-apiserver passes all of them on. */
export function truncateWarnings(warnings: readonly string[]): string[] {
  const lines = warnings.flatMap((warning) => warning.split(LINE_BREAK));
  const printable = lines.map((line) => escapeControlCharacters(line).trim()).filter((line) => line !== "");
  const unique = [...new Set(printable)];
  if (unique.reduce((sum, line) => sum + countCodePoints(line), 0) <= MAX_TOTAL_LENGTH) return unique;
  return dropExcessLines(unique.map(truncateLine));
}

/** Replaces the lines that don't fit into `MAX_TOTAL_LENGTH` with one line that counts them. */
function dropExcessLines(lines: string[]): string[] {
  let totalLength = 0;
  let keptCount = 0;
  for (const line of lines) {
    totalLength += countCodePoints(line);
    if (totalLength <= MAX_TOTAL_LENGTH - SUMMARY_LENGTH) keptCount++;
  }
  if (totalLength <= MAX_TOTAL_LENGTH) return lines;
  return [...lines.slice(0, keptCount), `and ${lines.length - keptCount} more warnings`];
}

/** Keeps kube-apiserver from dropping the warning. Source: `NewWarningHeader` in apimachinery/pkg/util/net/http.go */
function escapeControlCharacters(text: string): string {
  return text
    .toWellFormed()
    .replace(/\p{Cc}/gu, (character) => (character === "\t" ? " " : toUnicodeEscape(character)));
}

function toUnicodeEscape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

/** Measures a string as kube-apiserver does, rather than in UTF-16 code units. */
function countCodePoints(text: string): number {
  return [...text].length;
}

function truncateLine(line: string): string {
  const codePoints = [...line];
  return codePoints.length <= MAX_TRUNCATED_LENGTH
    ? line
    : `${codePoints.slice(0, MAX_TRUNCATED_LENGTH - 1).join("")}…`;
}
