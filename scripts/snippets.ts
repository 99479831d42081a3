/** Finds the code blocks of the documentation, which other scripts check. */
import { globSync, readFileSync } from "node:fs";

/** One fenced block of a Markdown file. */
export interface Snippet {
  /** The path of the Markdown file, relative to the root of the repository. */
  file: string;
  /** The line of the opening fence, from 1. The code starts on the next line. */
  line: number;
  /** The indentation of the fence, such as inside a list, in characters. */
  indent: number;
  /** The text after the opening fence, such as `ts`. */
  language: string;
  code: string;
}

const DOCUMENT_GLOBS = [
  "*.md",
  "docs/**/*.md",
  "{packages,extras,tools}/*/README.md",
  "{packages,extras}/*/docs/**/*.md",
  "examples/**/README.md",
  "examples/recipes/src/*.md",
  "test/{e2e,bench}/**/*.md",
];

/** Captures the indentation of a fence line, its backticks or tildes, and the text after them. */
const FENCE_LINE = /^(\s*)(`{3,}|~{3,})(.*)/;

/**
 * Returns every fenced block of every document, in order.
 * @throws Error with the file and line of a fence that is never closed
 */
export function readSnippets(): Snippet[] {
  const files = globSync(DOCUMENT_GLOBS, { exclude: (name) => name === "node_modules" });
  return files.toSorted().flatMap((file) => findSnippets(file, readFileSync(file, "utf8")));
}

/** Returns the fenced blocks of one Markdown text. `file` is the path for the results. */
export function findSnippets(file: string, markdown: string): Snippet[] {
  const snippets: Snippet[] = [];
  let openBlock: (Snippet & { fence: string; lines: string[] }) | undefined;
  for (const [index, text] of markdown.split(/\r?\n/).entries()) {
    const [, indent = "", fence = "", info = ""] = FENCE_LINE.exec(text) ?? [];
    if (openBlock === undefined) {
      // Text with backticks after the fence is inline code.
      if (fence === "" || info.includes("`")) continue;
      const language = info.trim();
      openBlock = { file, line: index + 1, indent: indent.length, language, code: "", fence, lines: [] };
    } else if (fence.startsWith(openBlock.fence) && info.trim() === "") {
      const { fence: _, lines, ...snippet } = openBlock;
      snippets.push({ ...snippet, code: `${lines.join("\n")}\n` });
      openBlock = undefined;
    } else {
      // Remove the fence's indentation, but keep any text that is indented less.
      openBlock.lines.push(text.slice(0, openBlock.indent).trim() + text.slice(openBlock.indent));
    }
  }
  if (openBlock !== undefined) throw new Error(`${file}:${openBlock.line}: this fence is never closed`);
  return snippets;
}

/** Matches the start of a line or a shell operator, and any variable assignments after it. */
const COMMAND_START = /(?:^|[|&;(] *)(?:\w+=\S* )*/;

const INVOCATION = /gatewright [a-z-]|npx (?:-\S+ )*@?gatewright|node tools\/cli\/|npm (?:create gatewright|run \w)/;

/** Matches a Gatewright command or an npm script, including after variables or in a pipe. */
const COMMAND = new RegExp(`${COMMAND_START.source}(?:${INVOCATION.source})`);

/** Matches a line break after a backslash or a pipe. */
const LINE_CONTINUATION = /(?:\\|(?<=\|))\n/g;

/** Matches the prompt of a console, `$ `, or the start of a YAML list item or workflow step, such as `- run: `. */
const COMMAND_PREFIX = /^ *(?:\$ |(?:- )?run: |- )?/;

/** Returns the command lines of a Markdown text that call Gatewright or an npm script. */
export function findCommands(markdown: string): { command: string; isInline: boolean }[] {
  const lines = findSnippets("", markdown)
    .filter(({ language }) => !["ts", "json"].includes(language))
    .flatMap(({ code }) => code.replaceAll(LINE_CONTINUATION, " ").split("\n"))
    .map((line) => line.replace(COMMAND_PREFIX, "").replace(/ &&$/, ""));
  const prose = markdown.replaceAll(/^ *```[^]*?^ *```/gm, "");
  const inlineCode = [...prose.matchAll(/`([^`]+)`/g)].map(([, span = ""]) => span);
  const normalize = (text: string) => text.replaceAll(/\s+/g, " ").trim();
  return [
    ...lines.map((line) => ({ command: normalize(line), isInline: false })),
    ...inlineCode.map((span) => ({ command: normalize(span), isInline: true })),
  ].filter(({ command }) => COMMAND.test(command));
}
