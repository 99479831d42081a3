import { expect } from "chai";
import { describe, it } from "mocha";
import { findCommands, findSnippets } from "./snippets.ts";

const fence = "```";

describe("findSnippets(file, markdown)", () => {
  it("returns each block with its line, language and code", () => {
    const markdown = `# Title\n\n${fence}ts\nconst a = 1;\n${fence}\n\n${fence}\nplain\n${fence}\n`;
    expect(findSnippets("a.md", markdown)).to.deep.equal([
      { file: "a.md", line: 3, indent: 0, language: "ts", code: "const a = 1;\n" },
      { file: "a.md", line: 7, indent: 0, language: "", code: "plain\n" },
    ]);
  });

  it("removes the indentation of a list from the code", () => {
    const markdown = `- item\n  ${fence}ts\n  if (a) {\n\n    b();\n  }\n  ${fence}\n`;
    const [snippet] = findSnippets("a.md", markdown);
    expect(snippet).to.include({ line: 2, indent: 2, code: "if (a) {\n\n  b();\n}\n" });
  });

  it("ends a block only at a fence of the same length", () => {
    const markdown = `${fence}${fence}text\n${fence}ts\nnot code\n${fence}\n${fence}${fence}\n`;
    expect(findSnippets("a.md", markdown)).to.have.lengthOf(1);
  });

  it("returns all words after the fence, not only the language", () => {
    const [snippet] = findSnippets("a.md", `${fence}ts ignore\nx\n${fence}\n`);
    expect(snippet?.language).to.equal("ts ignore");
  });

  it("fails with the line of a fence that is never closed", () => {
    expect(() => findSnippets("a.md", `text\n${fence}ts\ncode\n`)).to.throw("a.md:2:");
  });
});

describe("findCommands", () => {
  it("finds commands in scripts, consoles, workflows and sentences", () => {
    const markdown = [
      "Run `gatewright",
      "status`, not `kubectl get deployment gatewright -o yaml`.",
      `${fence}sh`,
      "helm template a |",
      "  gatewright doctor -",
      "A=1 npm run dev",
      fence,
      `${fence}console`,
      "$ npx gatewright review \\",
      "  k8s/",
      "1 denied",
      fence,
      `${fence}yaml`,
      "# gatewright serve reads this",
      "  - run: npx @gatewright/a",
      fence,
    ].join("\n");
    expect(findCommands(markdown)).to.deep.equal([
      { command: "helm template a | gatewright doctor -", isInline: false },
      { command: "A=1 npm run dev", isInline: false },
      { command: "npx gatewright review k8s/", isInline: false },
      { command: "npx @gatewright/a", isInline: false },
      { command: "gatewright status", isInline: true },
    ]);
  });
});
