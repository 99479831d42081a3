import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";

/** Returns a plugin with one hook for each resource. Each hook denies all requests. */
const toPlugin = (name: string, keys: readonly string[]) => `
import { definePlugin } from "@gatewright/core";
const toHook = (key) => ({
  on: { [key]: ["CREATE"] },
  handle: ({ object }, { deny }) => deny("hook for " + object.apiVersion + " of ${name}"),
});
export default definePlugin({ name: "${name}", validate: ${JSON.stringify(keys)}.map(toHook) });
`;

const FILES = {
  "gatewright.yaml": "webhooks: { a.example.com: { plugins: [{ plugin: ./first.js }, { plugin: ./second.js }] } }",
  "first.js": toPlugin("first", ["*/*/*"]),
  "second.js": toPlugin("second", ["example.com/v1/widgets", "example.com/v1beta1/widgets"]),
  "widget.yaml": "{ apiVersion: example.com/v1, kind: Widget, metadata: { name: a } }",
  "definition.yaml": `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: widgets.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Widget, plural: widgets }
  versions: [{ name: v1, served: true, storage: true }, { name: v1beta1, served: true }]
`,
};

describe("gatewright review with hooks for different versions", () => {
  let cwd: string;
  before(async () => {
    cwd = await mkdtemp(join(tmpdir(), "gatewright-versions-"));
    for (const [name, text] of Object.entries(FILES)) await writeFile(join(cwd, name), text);
  });
  after(() => rm(cwd, { recursive: true }));

  it("calls each hook with the object in its version", async () => {
    const terminal = createTestTerminal({ cwd });
    await runGatewright(["review", "widget.yaml", "--objects", "definition.yaml"], terminal);
    const out = terminal.out();
    expect(out.match(/hook for \S+ of \w+/g), terminal.err()).to.have.members([
      "hook for example.com/v1 of first",
      "hook for example.com/v1 of second",
      "hook for example.com/v1beta1 of second",
    ]);
    expect(out).not.to.include("would deny");
  });
});
