import { parseEvents, YAMLException } from "js-yaml";
import { explainSyntaxError } from "./explain-syntax-error.ts";
import { ManifestError, type Place, TEMPLATE_HINT } from "./manifest-error.ts";
import { DEEP_INDENT, maskDocument, repairDocument } from "./repair-document.ts";
import type { DocumentText } from "./split-documents.ts";
import { type Node, type Position, toSyntaxTree } from "./syntax-tree.ts";

const DOCUMENT_END = /^\.\.\.(?=[ \t]|$)/m;
/** In concatenated files, each document can start with one. The line break is that of its `---`. */
const BYTE_ORDER_MARK = /^(\r?\n)\ufeff/;
/** Keeps the recursion of the parser, and of everything that walks the result, within the stack. */
const MAX_DEPTH = 1000;
/** The whole document is parsed again after each repair. */
const MAX_REPAIRS = 100;

export interface ParsedDocument {
  readonly root: Node | undefined;
  toPlace(position: Position): Place;
}

/**
 * Parses one YAML document into a syntax tree, as leniently as kubectl does.
 *
 * @throws ManifestError
 */
export function parseDocument(source: DocumentText, repairs = 0): ParsedDocument {
  const { file, line: firstLine } = source;
  // Like kubectl, ignore everything after a document end marker (`...`).
  const [text = ""] = source.text.replace(BYTE_ORDER_MARK, "$1").split(DOCUMENT_END, 1);
  const repairedLines = repairs === 0 ? [] : text.split("\n");
  const toPlace = ({ line, column }: Position): Place => {
    const addedColumns = repairedLines[line]?.startsWith(DEEP_INDENT) ? Math.min(column, DEEP_INDENT.length) : 0;
    return { file, line: firstLine + line, column: column - addedColumns + 1 };
  };
  try {
    return { root: toSyntaxTree(text, parseEvents(maskDocument(text), { maxDepth: MAX_DEPTH })), toPlace };
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    const repaired = repairs < MAX_REPAIRS ? repairDocument(text, error) : text;
    if (repaired !== text) return parseDocument({ ...source, text: repaired }, repairs + 1);
    const failure = { reason: error.reason, offset: error.mark?.position ?? 0 };
    const { reason, offset, mayBeEarlier } = explainSyntaxError(maskDocument(text), failure);
    const summary = mayBeEarlier ? "invalid YAML at or before this line" : "invalid YAML";
    const hint = text.includes("{{") ? `. ${TEMPLATE_HINT}` : "";
    throw new ManifestError(`${summary}: ${reason}${hint}`, toPlace(toPosition(text, offset)));
  }
}

function toPosition(text: string, offset: number): Position {
  const lines = text.slice(0, offset).split("\n");
  return { line: lines.length - 1, column: lines.at(-1)?.length ?? 0 };
}
