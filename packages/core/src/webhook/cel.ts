/** The forms are from the CEL language definition. In a raw string, a backslash doesn't escape the quote. */
const COMMENT_OR_STRING = /\/\/[^\n]*|[rR]("""|'''|"|').*?\1|("""|'''|"|')(?:[^\\]|\\.)*?\2/gs;

/** Removes the comments of a CEL expression and empties its strings, so that their contents aren't mistaken for code. */
export function stripCommentsAndStrings(expression: string): string {
  return expression.replaceAll(COMMENT_OR_STRING, (text) => (text.startsWith("//") ? "" : "''"));
}
