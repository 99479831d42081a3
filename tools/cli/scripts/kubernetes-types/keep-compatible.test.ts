import { expect } from "chai";
import { describe, it } from "mocha";
import { keepCompatible } from "./keep-compatible.ts";

const MARK = "// Compatible with v1.1.0";

/** Returns the files of a release, from the text of each file without its header. */
function createFiles(release: string, texts: Record<string, string>): Map<string, string> {
  const header = `// Generated from the OpenAPI of kube-apiserver ${release} by a test.\n\n`;
  return new Map(Object.entries({ "kinds.ts": "\n", ...texts }).map(([path, text]) => [path, header + text]));
}

/** Upgrades from v1.1.0 to v1.2.0, and checks that another run changes nothing. */
function upgrade(before: Record<string, string>, after: Record<string, string>): Map<string, string> {
  const generated = createFiles("v1.2.0", after);
  const files = keepCompatible(generated, createFiles("v1.1.0", before));
  expect(keepCompatible(generated, files)).to.deep.equal(files);
  return files;
}

const declare = (name: string, ...fields: string[]) =>
  `\nexport interface ${name} {\n${fields.map((field) => `  ${field}\n`).join("")}}\n`;

describe("keepCompatible", () => {
  it("keeps a removed API version, with its resources", () => {
    const beta = 'import type * as a_v1beta1 from "./a/v1beta1.ts";\n';
    const stable = 'import type * as a_v1 from "./a/v1.ts";\n';
    const files = upgrade(
      { "a/v1beta1.ts": declare("Box"), "kinds.ts": beta + declare("Kinds", '"a/v1beta1/boxes": a_v1beta1.Box;') },
      { "a/v1.ts": declare("Box"), "kinds.ts": stable + declare("Kinds", '"a/v1/boxes": a_v1.Box;') },
    );
    expect(files.get("a/v1beta1.ts")).to.include("v1.1.0").and.include(declare("Box"));
    expect(files.get("kinds.ts")).to.include(
      stable + beta + declare("Kinds", '"a/v1/boxes": a_v1.Box;', `"a/v1beta1/boxes": a_v1beta1.Box; ${MARK}`),
    );
  });

  it("keeps removed types and fields, with their imports", () => {
    const imports = 'import type { Quantity } from "../meta/v1.ts";\n';
    const files = upgrade(
      { "a/v1.ts": imports + declare("Box", "lid?: Lid;") + declare("Lid", "size: Quantity;") },
      { "a/v1.ts": declare("Box", "cover?: string;") },
    );
    expect(files.get("a/v1.ts")).to.include(
      imports +
        declare("Box", "cover?: string;", `lid?: Lid; ${MARK}`) +
        declare("Lid", "size: Quantity;").replace("{", `{ ${MARK}`),
    );
  });

  for (const [behavior, before, after, expected] of [
    ["keeps a field required", "size: number;", "size?: number;", `size: number; ${MARK}`],
    ["keeps a field optional", "tags?: string[];", "tags: string[] | null;", `tags?: string[]; ${MARK}`],
    ["doesn't narrow a string to an enum", "mode?: string;", 'mode?: "A";', `mode?: string; ${MARK}`],
    [
      "adds an enum's new values",
      'modes?: ("A" | "C")[];',
      'modes?: ("A" | "B" | "C")[];',
      'modes?: ("A" | "B" | "C")[];',
    ],
    ["keeps an enum's removed values", 'mode?: "A" | "B";', 'mode?: "B" | "C";', `mode?: "B" | "C" | "A"; ${MARK}`],
  ] as const) {
    it(behavior, () => {
      const files = upgrade({ "a/v1.ts": declare("Box", before) }, { "a/v1.ts": declare("Box", after) });
      expect(files.get("a/v1.ts")).to.include(declare("Box", expected));
    });
  }

  it("makes a new field optional, except in a new type", () => {
    const files = upgrade(
      { "a/v1.ts": declare("Box") },
      { "a/v1.ts": declare("Box", "lid: Lid;") + declare("Lid", "size: number;") },
    );
    expect(files.get("a/v1.ts")).to.include(declare("Box", `lid?: Lid; ${MARK}`) + declare("Lid", "size: number;"));
  });

  it("keeps a type and a field deprecated", () => {
    const deprecated = `\n/** @deprecated */${declare("Box", "/** @deprecated */", "size?: number;")}`;
    const files = upgrade({ "a/v1.ts": deprecated }, { "a/v1.ts": declare("Box", "size?: number;") });
    expect(files.get("a/v1.ts")).to.include(deprecated);
  });

  it("keeps nothing unmarked if the release is the same", () => {
    const generated = createFiles("v1.2.0", { "a/v1.ts": declare("Box", "size?: number;") });
    const published = createFiles("v1.2.0", {
      "a/v1.ts": declare("Box", "size: string;", "lid?: Lid;") + declare("Lid"),
      "b/v1.ts": declare("Bag"),
    });
    expect(keepCompatible(generated, published)).to.deep.equal(generated);
  });
});
