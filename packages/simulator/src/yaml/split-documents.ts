import { Lexer } from "yaml";
import { ManifestError } from "./manifest-error.ts";

export interface DocumentText {
  readonly file: string;
  readonly text: string;
  /** Number of the first line in the file. */
  readonly line: number;
}

const UNICODE_SEPARATORS = /[\u2028\u2029]/g;

/**
 * Splits a stream of JSON objects or YAML documents.
 *
 * @throws ManifestError if a `---` separator has content on its line
 */
export function splitDocuments(file: string, text: string): DocumentText[] {
  return splitJson(file, text) ?? splitYaml(file, normalizeLineBreaks(text));
}

/** kubectl also ends a line at a lone CR, U+0085, U+2028 and U+2029, so a field can follow them, even in a comment. */
function normalizeLineBreaks(original: string): string {
  const text = original.replaceAll(/\r(?!\n)|\u0085/g, "\n");
  const hasSeparator = (part: string) => part.search(UNICODE_SEPARATORS) !== -1;
  if (!hasSeparator(text)) return text;
  // Between quotes, the last two are part of the value.
  const isLineBreak = [...new Lexer().lex(text)].some((token) => hasSeparator(token) && !/^["']/.test(token));
  return isLineBreak ? text.replaceAll(UNICODE_SEPARATORS, "\n") : text;
}

function countNewlines(text: string): number {
  let count = 0;
  for (let index = text.indexOf("\n"); index !== -1; index = text.indexOf("\n", index + 1)) count++;
  return count;
}

/** Splits a sequence of JSON objects, which needs no separators. Returns undefined for other texts. */
function splitJson(file: string, text: string): DocumentText[] | undefined {
  if (!/^\s*\{/.test(text)) return undefined;
  const documents: DocumentText[] = [];
  let depth = 0;
  let start = 0;
  let line = 1;
  // Match whole strings too, so that the braces in them aren't counted.
  for (const { 0: token, index } of text.matchAll(/"(?:[^"\\]|\\.)*"|[{}]/g)) {
    if (token === "{") depth++;
    if (token !== "}") continue;
    depth--;
    if (depth > 0) continue;
    const documentText = text.slice(start, index + 1);
    if (!isJson(documentText)) return undefined;
    documents.push({ file, text: documentText, line });
    start = index + 1;
    line += countNewlines(documentText);
  }
  return text.slice(start).trim() === "" ? documents : undefined;
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Splits a text at lines that contain only `---` and an optional comment, as kubectl does. */
function splitYaml(file: string, text: string): DocumentText[] {
  const documents: DocumentText[] = [];
  let start = 0;
  let line = 1;
  for (const { 0: separator, 1: trailingText = "", index } of text.matchAll(/^---(.*)/gm)) {
    const documentText = text.slice(start, index);
    documents.push({ file, text: documentText, line });
    start = index + separator.length;
    line += countNewlines(documentText);
    const isBlankOrComment = /^\s*(?:#|$)/.test(trailingText);
    if (!isBlankOrComment) {
      const message = "invalid Kubernetes YAML: --- must be on a line by itself";
      throw new ManifestError(message, { file, line, column: 1 });
    }
  }
  return [...documents, { file, text: text.slice(start), line }];
}
