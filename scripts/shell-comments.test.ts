// macOS's zsh has no comments at its prompt: it passes `# …` to the command as arguments, or runs `#` as a command.
import { readFileSync } from "node:fs";
import { expect } from "chai";
import { describe, it } from "mocha";
import { findSnippets } from "./snippets.ts";
import { listSourceFiles } from "./source-files.ts";

const SHELL_LANGUAGE = /^(?:sh|bash|zsh|shell|console)\b/;
const COMMENT = /(?:^|\s)#/;
const COMMAND_WITH_COMMENT = /\b(?:curl|docker|export|gatewright|git|helm|kubectl|node|npm|npx) (?:.*\s)?#\s/;

function findComments(file: string): string[] {
  const text = readFileSync(file, "utf8");
  const shellLines = findSnippets(file, file.endsWith(".md") ? text : "")
    .filter(({ language }) => SHELL_LANGUAGE.test(language))
    .flatMap(({ code }) => code.split("\n"));
  const comments = new Set([
    ...shellLines.filter((line) => COMMENT.test(line)),
    // Also check other blocks and source code, but not the comments of a generated YAML file.
    ...text.split("\n").filter((line) => COMMAND_WITH_COMMENT.test(line) && !line.startsWith("#")),
  ]);
  return [...comments].map((line) => `${file}: ${line.trim()}`);
}

describe("the commands that we document or print", () => {
  it("have no comments, so that they can be pasted into zsh", () => {
    const files = listSourceFiles().filter((file) => /\.(?:md|tsx?)$/.test(file) && !file.endsWith(".test.ts"));
    expect(files.flatMap(findComments)).to.deep.equal([]);
  });
});
