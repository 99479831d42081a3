import { readFileSync } from "node:fs";
import { expect } from "chai";
import { describe, it } from "mocha";
import { addDescriptions } from "./add-descriptions.ts";

const declare = (name: string, ...lines: string[]) =>
  `export interface ${name} {\n${lines.map((line) => `    ${line}\n`).join("")}}\n`;
const describeCore = (declarations: string) => addDescriptions(declarations, "core", "v1");
const withoutComments = (text: string) => text.replaceAll(/^\/\/.*\n|^ *\/\*\*[^]*?\*\/\n/gm, "");

describe("addDescriptions(declarations, group, version)", () => {
  it("describes an interface and its fields, credits the authors, and changes nothing else", () => {
    const plain = declare("PodSpec", "hostNetwork?: boolean;", "unknownToTheClient?: string;");
    const described = describeCore(plain);
    expect(described).to.match(/^\/\/ .*The Kubernetes Authors/);
    expect(described).to.match(
      /\*\/\nexport interface PodSpec \{\n[^;]+\*\/\n {4}hostNetwork\?: boolean;\n {4}unknown/,
    );
    expect(withoutComments(described)).to.equal(plain);
  });

  it("distinguishes types that have the same name in two groups", () => {
    const event = declare("Event", "note?: string;");
    expect(addDescriptions(event, "events", "v1")).to.include("*/\n    note?");
    expect(describeCore(event)).not.to.include("*/\n    note?");
  });

  it("replaces the descriptions of an earlier build", () => {
    const described = describeCore(declare("PodSpec", "hostNetwork?: boolean;"));
    expect(describeCore(described)).to.equal(described);
    expect(describeCore(declare("PodSpec", "/** Outdated. */", "hostNetwork?: boolean;"))).to.equal(described);
  });

  it("deprecates exactly the fields that our sources deprecate", () => {
    const deprecate = (field: string) => describeCore(declare("PodSpec", "/** @deprecated */", field));
    expect(deprecate("serviceAccount?: string;")).to.match(/@deprecated \w/);
    expect(deprecate("hostNetwork?: boolean;")).to.include("/** @deprecated */\n    hostNetwork");
    expect(describeCore(declare("PodSpec", "serviceAccount?: string;"))).not.to.include("@deprecated");
  });

  it("has run on the built declarations", () => {
    const file = new URL("../../../../packages/kubernetes-types/dist/core/v1.d.ts", import.meta.url);
    const built = readFileSync(file, "utf8");
    expect(describeCore(built) === built).to.equal(true);
  });
});
