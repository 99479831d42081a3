/** Finds the cause of a syntax error. A parser often fails lines later, because YAML's values can span lines. */
import { parseEvents } from "js-yaml";
import { CST, Lexer } from "yaml";

export interface SyntaxErrorCause {
  readonly reason: string;
  readonly offset: number;
  /** Whether the cause can also be in an earlier line. */
  readonly mayBeEarlier?: boolean;
}

interface Token {
  readonly type: ReturnType<typeof CST.tokenType> | "plain-scalar" | "block-scalar";
  readonly text: string;
  readonly offset: number;
  readonly lineStart: number;
  /** The column of the first token in its line. */
  readonly indentation: number;
}

/** The parser's reason for a key without a colon that no other key follows. */
const EXPECTED_COLON = "expected ':' after a mapping key";
const MISSING_COLON = 'a key needs a colon and a space after it, as in "key: value"';
const CLOSING_BRACKETS: Readonly<Record<string, string>> = { "[": "]", "{": "}" };
const CLOSED_QUOTE = /^(?:'[^']*(?:''[^']*)*'|"[^"\\]*(?:\\[^][^"\\]*)*")$/;
/** Matches what can follow a value in quotes. */
const AFTER_QUOTE = /[ \t]*(?:[\r\n,\]}]|:\s|$)|[ \t]+#/y;
/** Matches a line that belongs to a value in brackets. */
const BRACKETED_LINE = /^\s*[\]}]|,\s*$/;

/**
 * Explains why the parser has stopped at an offset. Reads the text once more, with a lexer that tolerates errors.
 *
 * @param failure - the parser's own reason and offset
 */
export function explainSyntaxError(text: string, failure: SyntaxErrorCause): SyntaxErrorCause {
  const lineStart = getLineStart(text, failure.offset);
  const line = text.slice(lineStart).split("\n", 1)[0] ?? "";
  const tokens = tokenize(text);
  const before = tokens.filter(({ offset }) => offset < failure.offset);
  // If a block scalar isn't indented enough, it's empty, and its text can look like any error.
  const hasEmptyBlock = before.some((token) => token.type === "block-scalar" && token.text.trim() === "");
  if (hasEmptyBlock) return { ...failure, mayBeEarlier: true };

  const quote = before.find((token) => isUnclosedQuote(text, token));
  if (quote !== undefined) return { reason: `the quote ${quote.text[0]} is not closed`, offset: quote.offset };

  const [outermost] = listOpenBrackets(before);
  if (outermost !== undefined) {
    const bracket = findUnclosedBracket(tokens.slice(tokens.indexOf(outermost)));
    if (bracket === undefined || bracket.offset >= failure.offset) {
      return { ...failure, mayBeEarlier: outermost.offset < lineStart };
    }
    return { reason: `the bracket ${bracket.text} is not closed`, offset: bracket.offset };
  }

  const tab = /^ *\t/.exec(line);
  if (tab) return { reason: "indent with spaces, not with tabs", offset: lineStart + tab[0].length - 1 };
  // The line can be the text of a block scalar that has ended too early.
  const followsBlockScalar = before.findLast(({ offset }) => offset < lineStart)?.type === "block-scalar";
  const mayBeEarlier = followsBlockScalar || !isInvalidAlone(line);
  return findMissingColon(text, before, failure) ?? { ...failure, mayBeEarlier };
}

/** Returns the tokens of a text, without whitespace and comments. */
function tokenize(text: string): Token[] {
  const tokens: Token[] = [];
  let offset = 0;
  let lineStart = 0;
  let isScalar = false;
  for (const source of new Lexer().lex(text)) {
    const previous = tokens.at(-1);
    const scalarType = previous?.type === "block-scalar-header" ? "block-scalar" : "plain-scalar";
    const type: Token["type"] = isScalar ? scalarType : CST.tokenType(source);
    // These markers of the lexer aren't part of the text.
    isScalar = type === "scalar";
    if (isScalar || type === "doc-mode") continue;
    if (type !== "space" && type !== "newline" && type !== "comment") {
      const indentation = previous?.lineStart === lineStart ? previous.indentation : offset - lineStart;
      tokens.push({ type, text: source, offset, lineStart, indentation });
    }
    if (type === "flow-error-end") continue;
    if (source.includes("\n")) lineStart = offset + source.lastIndexOf("\n") + 1;
    offset += source.length;
  }
  return tokens;
}

/** A quote that isn't closed extends to the start of the next value in quotes, whose content then follows it. */
function isUnclosedQuote(text: string, token: Token): boolean {
  if (token.type !== "single-quoted-scalar" && token.type !== "double-quoted-scalar") return false;
  if (!CLOSED_QUOTE.test(token.text)) return true;
  AFTER_QUOTE.lastIndex = token.offset + token.text.length;
  return token.text.includes("\n") && !AFTER_QUOTE.test(text);
}

const isOpening = ({ type }: Token) => type === "flow-seq-start" || type === "flow-map-start";
const isClosing = ({ type }: Token) => type === "flow-seq-end" || type === "flow-map-end";

function listOpenBrackets(tokens: readonly Token[]): Token[] {
  const open: Token[] = [];
  for (const token of tokens) {
    if (isOpening(token)) open.push(token);
    if (isClosing(token)) open.pop();
  }
  return open;
}

/**
 * Returns the bracket that lacks its counterpart, in the value that starts at the first token. An inner one takes the
 * closing bracket of its parent, so it's recognized by a counterpart that is indented less than itself.
 */
function findUnclosedBracket(tokens: readonly Token[]): Token | undefined {
  const open: Token[] = [];
  let suspect: Token | undefined;
  for (const token of tokens) {
    if (token.type === "flow-error-end") break;
    if (isOpening(token)) open.push(token);
    if (!isClosing(token)) continue;
    const opening = open.pop() as Token;
    const indentation = token.indentation - opening.indentation;
    if (indentation < 0) suspect ??= opening;
    // A counterpart of the wrong type that is indented further lacks its own opening bracket.
    if (CLOSING_BRACKETS[opening.text] !== token.text) return suspect ?? (indentation > 0 ? undefined : opening);
    if (open.length === 0) return undefined;
  }
  return suspect ?? open.at(-1);
}

/** A key without its colon is a plain value, which continues up to the colon of the next key, or up to a comment. */
function findMissingColon(
  text: string,
  before: readonly Token[],
  failure: SyntaxErrorCause,
): SyntaxErrorCause | undefined {
  const isLastLine = failure.reason === EXPECTED_COLON;
  const lineStart = getLineStart(text, failure.offset);
  const token = before.findLast(({ offset }) => isLastLine || offset < lineStart);
  if (token?.type !== "plain-scalar") return undefined;
  const prefix = text.slice(token.lineStart, token.offset).trim();
  if (prefix === "") return { reason: MISSING_COLON, offset: token.offset };
  if (prefix !== "-" || token.offset + token.text.length < lineStart) return undefined;
  // `- name web` is also a valid string.
  const reason = "the list item above needs a colon and a space after its key, or this line is indented too far";
  return { reason, offset: failure.offset, mayBeEarlier: true };
}

function getLineStart(text: string, offset: number): number {
  return text.slice(0, offset).lastIndexOf("\n") + 1;
}

function isInvalidAlone(line: string): boolean {
  if (BRACKETED_LINE.test(line)) return false;
  try {
    parseEvents(line.trim(), {});
    return false;
  } catch {
    return true;
  }
}
