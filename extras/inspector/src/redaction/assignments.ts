/** Finds assignments of environment variables, such as `DB_PW=x`, in commands, dotenv files and other texts. */
import { isSecretVariable } from "./secret-patterns.ts";
import { getScope } from "./secret-scope.ts";
import type { WorkLimit } from "./work-limit.ts";

/**
 * How a text is read:
 * - `variable`: one argument that a command takes as a variable, as in `env a=b` or `-e a=b`
 * - `argument`: any other single argument
 * - `script`: a command line
 * - `dotenv`: a file with one variable in each line
 * - `message`: a plugin's sentence
 * - `other`: unknown
 */
export type Syntax = "variable" | "argument" | "script" | "dotenv" | "message" | "other";

export interface Assignment {
  readonly name: string;
  /** The value without its quotes. */
  readonly value: string;
  /** The range of the value, with its quotes. */
  readonly start: number;
  readonly end: number;
}

/** Matches `NAME=` at the start of a word, but not in an option, a URL's query, a comparison or Base64. */
const NAME = /(?<=^|[\s;|("'`=,.[{]|&&|\\n|(?:^|\s)-e)[A-Za-z_]\w{0,100}=(?![=\s]|$)/g;
const DOTENV_NAME = /(?<=^|[\s#;])[A-Za-z_][\w.-]{0,100}[ \t]{0,40}=(?!=?$)[ \t]{0,40}(?=\S)/g;
const WHOLE_ARGUMENT = /^(?<option>--env=|-e=?(?=[A-Z_]))?(?<name>[A-Za-z_][\w.-]{0,100})=(?=[^])/;

/** By convention, only the names of variables are in capitals, apart from the attributes of an X.509 or LDAP name. */
const CONVENTIONAL_NAME = /^(?!(?:CN|OU?|DC|C|L|ST|UID|E|EMAIL|SN|STREET)$)[A-Z_][A-Z\d_]*$/;

// These match at `lastIndex`, by what precedes a name.
const AFTER_ENV_COMMAND =
  /(?<=(?:(?<![\w.=-])(?:export|env|ENV|declare -x)(?: -[\w-]{0,20}| -u \w{1,50}){0,3}[ \t]{1,9}|(?<![\w-])(?:-e|--env)(?:=|[ \t]{1,9}))["']?)/y;
const AT_COMMAND_START = /(?<=(?:^|[\n;|&(]|-c ["'])[ \t]{0,40})/y;
const AT_LINE_START = /(?<=(?:^|\n)[ \t]{0,40})/y;
const IN_QUOTED_ARGUMENT = /(?<=(?<!-c )["'])/y;

/** Matches what can separate the variables of one `env` or `export`. */
const GAP = /^(?:[ \t"']|\\\r?\n){1,80}$/;

// These match a value at `lastIndex`. An unclosed quote takes the rest of the text, so no text is scanned twice.
const QUOTED = String.raw`"(?:[^"\\]|\\[^])*"?|'[^']*'?|\x60[^\x60]*\x60?`;
const WORD_START = String.raw`(?:${QUOTED}|\\"[^"]*"?)?`;
const WORD_PART = String.raw`(?:[^\s;&|()"'\\]|\\[^]|\([^()]*\)|[&(](?=\w)|(?=["'][^\s,;)\]}])(?:${QUOTED}))`;
const SHELL_WORD = new RegExp(`${WORD_START}${WORD_PART}*`, "y");
/** Like `SHELL_WORD`, but ends before the next assignment in `A=b,C=d`. */
const LIST_ITEM = new RegExp(String.raw`${WORD_START}(?:(?!,[A-Z_][A-Z\d_]{2,100}=[^=])${WORD_PART})*`, "y");
const REST_OF_LINE = new RegExp(String.raw`(?:${QUOTED})?(?:\\\r?\n|\S|[ \t]{1,40}(?=[^\s#]))*`, "y");
const REST_OF_QUOTES = { '"': /(?:[^"\\]|\\[^])*/y, "'": /[^']*/y };

/** Matches a value that only refers to another variable: `$A`, `${A}` or Kubernetes' `$(A)`. */
const REFERENCE = /^\$(?:[A-Z_][A-Z\d_]*|\{\w+\}|\([A-Z_][A-Z\d_]*\))$/;

/** Returns the assignments whose values must be hidden, in their order. */
export function findAssignments(text: string, syntax: Syntax, limit: WorkLimit): Assignment[] {
  if (!text.includes("=")) return [];
  const whole = syntax === "variable" || syntax === "argument" ? WHOLE_ARGUMENT.exec(text) : null;
  const { option, name = "" } = whole?.groups ?? {};
  if (
    whole !== null &&
    (syntax === "variable" || option !== undefined || isConventional(name, text[whole[0].length]))
  ) {
    const value = text.slice(whole[0].length);
    return REFERENCE.test(value) ? [] : [{ name, value, start: whole[0].length, end: text.length }];
  }
  return [...scan(text, syntax, limit)];
}

/** Excludes Base64 in capitals, whose padding looks like an assignment. */
function isConventional(name: string, next: string | undefined): boolean {
  return next !== "=" && CONVENTIONAL_NAME.test(name);
}

function* scan(text: string, syntax: Syntax, limit: WorkLimit): Generator<Assignment> {
  const names = syntax === "dotenv" ? DOTENV_NAME : NAME;
  let position = 0;
  let endOfVariable: number | undefined;
  for (;;) {
    names.lastIndex = position;
    const match = names.exec(text);
    if (match === null) return;
    limit.countValue();
    const { index } = match;
    const name = match[0].slice(0, match[0].indexOf("=")).trimEnd();
    const start = index + match[0].length;
    position = start;

    const isCommand = syntax === "script" || syntax === "argument";
    const isVariable =
      syntax === "dotenv" ||
      (syntax !== "message" && matchesAt(AFTER_ENV_COMMAND, text, index)) ||
      (endOfVariable !== undefined && GAP.test(text.slice(endOfVariable, index))) ||
      (isCommand && CONVENTIONAL_NAME.test(name) && matchesAt(AT_COMMAND_START, text, index));
    if (!isVariable && !CONVENTIONAL_NAME.test(name)) continue;

    const pattern = getValuePattern(text, index, name, syntax) ?? (isVariable ? SHELL_WORD : LIST_ITEM);
    pattern.lastIndex = start;
    const matched = pattern.exec(text)?.[0] ?? "";
    const raw = syntax === "message" ? matched.replace(/[.,:]$/, "") : matched;
    const value = raw.replace(/^(["'`])([^]*)\1$/, "$2");
    const end = start + raw.length;
    // Without a command that says so, `MODE=fast` can be anything that a plugin reads, and it's no secret.
    if (!isVariable && !isSecretVariable(name) && getScope(value, "setting") === "quote") continue;
    position = end;
    if (isVariable) endOfVariable = end;
    if (value !== "" && !REFERENCE.test(value)) yield { name, value, start, end };
  }
}

/** Returns the pattern for the value of the assignment at `index`, if that value can have unquoted spaces. */
function getValuePattern(text: string, index: number, name: string, syntax: Syntax): RegExp | undefined {
  if (syntax === "dotenv") return REST_OF_LINE;
  // Any file can be a dotenv file, in which a password can have spaces without quotes.
  if (syntax === "other" && isSecretVariable(name) && matchesAt(AT_LINE_START, text, index)) return REST_OF_LINE;
  return matchesAt(IN_QUOTED_ARGUMENT, text, index) ? REST_OF_QUOTES[text[index - 1] as '"' | "'"] : undefined;
}

function matchesAt(pattern: RegExp, text: string, index: number): boolean {
  pattern.lastIndex = index;
  return pattern.test(text);
}

/** Returns the syntax of the argument that follows `previous`, which had the syntax `syntax`. */
export function getNextSyntax(previous: unknown, syntax: Syntax): Syntax {
  if (typeof previous !== "string" || /^-[a-z]{0,5}c$/.test(previous)) return "script";
  if (/^(?:(?:\/[\w/]{1,30}\/)?env|export|-e|--env)$/.test(previous)) return "variable";
  // `env` takes options and variables until the name of a program.
  return syntax === "variable" && /^-|=|^[A-Z_][A-Z\d_]*$/.test(previous) ? "variable" : "argument";
}
