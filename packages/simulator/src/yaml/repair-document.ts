/** Rewrites text that kubectl accepts, but the YAML library doesn't, without changing its meaning or its lines. */
import type { YAMLException } from "js-yaml";

/** The library's reason for a line in quotes or brackets that isn't indented, or that has a tab. */
const BAD_INDENTATION = "deficient indentation";
const MISSING_COMMA = "missed comma between flow collection entries";

/**
 * Matches a line up to a value in quotes or brackets, such as `  - args: ` before `[`, or the whole header of a block
 * scalar, such as `  script: |`. Captures the indentation with its dashes, and the block scalar's `|` or `>`.
 */
const VALUE_START =
  /^\ufeff?( *(?:- +)*)(?:(?:"[^"\n]*" *|'[^'\n]*' *|(?:[^\s"'#[{-]|-\S)(?:(?!\s#).)*?):[ \t]+)?(?:[&!]\S* +)*(?:([|>]).*|(?=["'[{]))/gm;
const QUOTED = /^(?:'(?:[^']|'')*'|"(?:[^"\\]|\\[^])*")/;
/** Matches a value without quotes in brackets, in which a quote or a `#` can be text, as in `it's` or `a#b`. */
const PLAIN_IN_BRACKETS = /[^\s,:?[\]{}](?:[^\s,:[\]{}]|:(?=\S)|\s+(?=[^\s#]))*/;
/** Matches brackets, and also whole values, comments, anchors and tags, so that only real brackets are counted. */
const BRACKET_TOKENS = new RegExp(
  String.raw`'[^']*'|"(?:[^"\\]|\\[^])*"|#.*|[[\]{}]|[&!][^\s,[\]{}]*|${PLAIN_IN_BRACKETS.source}`,
  "g",
);
/** Deeper than the key of any realistic manifest. YAML ignores this indentation in quotes and brackets. */
export const DEEP_INDENT = " ".repeat(100);
const UNINDENTED_LINE = new RegExp(`\\n(?!${DEEP_INDENT})`, "g");
/** Matches the tabs beside a separator, and also whole strings, so that their tabs are kept. */
const SEPARATING_TABS = /"(?:[^"\\]|\\.)*"?|'[^']*'?|([:,[{][ \t]+|[ \t]+(?=[,\]}]|$))/g;
/** Matches a dash or a colon that ends a value in brackets, as in `[-f, -]` or `[sync, remote:]`, but not `[:]`. */
const TRAILING_INDICATOR = /[-:](?=[,\]}])(?<!(?:[[{,]|:\s)\s*:)/g;
/** Matches a question mark that starts an entry in brackets, and that no space follows. */
const LEADING_QUESTION_MARK = /\?(?<=[[{,]\s*\?)(?=\S)/g;
/** Matches the asterisk of an alias that is a key, as in `*name: a`, where the library takes the colon for its name. */
const ALIAS_KEY = /\*(?=[\w-]+:\s)/g;
/** Matches `\'`, and also `\\`, so that its second backslash starts no escape. */
const QUOTE_ESCAPES = /\\[\\']/g;

/**
 * Hides the characters that are syntax only for the library, and makes it stop at those that are syntax only for
 * kubectl. All offsets stay the same, so scalars are read from the original text.
 */
export function maskDocument(text: string): string {
  return text
    .replaceAll(TRAILING_INDICATOR, "_")
    .replaceAll(ALIAS_KEY, "_")
    .replaceAll(LEADING_QUESTION_MARK, "@")
    .replaceAll(QUOTE_ESCAPES, (match) => (match === "\\'" ? "_'" : match));
}

/** Returns the text without the cause of an error, or unchanged if kubectl would reject it too. */
export function repairDocument(text: string, { reason, mark }: YAMLException): string {
  const before = text.slice(0, mark?.position);
  const after = text.slice(before.length);
  // A comment needs no space before it, as in `"a"#b`.
  if (after.startsWith("#") && /\S/.test(before.slice(-1))) return `${before} ${after}`;
  // Neither does an indicator in brackets need one after it, as in `{"a":}` or `{?a: b}`.
  const isIndicator = reason === MISSING_COMMA && /^(?::[,\]}]|\?\S)/.test(after);
  if (isIndicator) return `${before}${after[0]} ${after.slice(1)}`;
  if (reason !== BAD_INDENTATION) return text;
  const lineStart = before.lastIndexOf("\n") + 1;
  const line = before.slice(lineStart);
  const spaced = line.replaceAll(SEPARATING_TABS, (match, space?: string) => space?.replaceAll("\t", " ") ?? match);
  if (spaced !== line) return before.slice(0, lineStart) + spaced + after;
  return indentValues(text);
}

/**
 * Indents all values in quotes or brackets that have several lines. kubectl accepts such lines without indentation, but
 * the YAML library does not.
 */
function indentValues(text: string): string {
  let indented = "";
  let end = 0;
  const unclosed = new Set<number>();
  for (const match of text.matchAll(VALUE_START)) {
    // Skip matches inside the previous value.
    if (match.index < end) continue;
    const [start, indentation = "", blockIndicator] = match;
    const isBlock = blockIndicator !== undefined;
    const offset = match.index + start.length;
    const remainingText = text.slice(offset);
    // A block scalar extends over all lines that are blank, or indented deeper than its key.
    const pattern = isBlock ? new RegExp(`^(?:\\n(?: {${indentation.length + 1}}.*| *$))*`, "m") : QUOTED;
    const value = pattern.exec(remainingText)?.[0] ?? readBracketed(text, offset, unclosed);
    indented += text.slice(end, offset);
    indented += isBlock ? value : value.replaceAll(UNINDENTED_LINE, `\n${DEEP_INDENT}`);
    end = offset + value.length;
  }
  return indented + text.slice(end);
}

/**
 * Returns the list or map in brackets at an offset, or an empty string if it's never closed.
 *
 * @param unclosed - collects the offsets of brackets that are never closed, so that each doesn't scan the whole text
 */
function readBracketed(text: string, start: number, unclosed: Set<number>): string {
  if (unclosed.has(start)) return "";
  const open: number[] = [];
  for (const { 0: token, index } of text.slice(start).matchAll(BRACKET_TOKENS)) {
    if (token === "[" || token === "{") open.push(start + index);
    if (token !== "]" && token !== "}") continue;
    open.pop();
    if (open.length === 0) return text.slice(start, start + index + 1);
  }
  for (const offset of open) unclosed.add(offset);
  return "";
}
