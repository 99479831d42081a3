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
  "beta.yaml": "webhooks: { a.example.com: { plugins: [{ plugin: ./beta.js }] } }",
  "converting.yaml":
    "{ conversions: [./convert.js], webhooks: { a.example.com: { plugins: [{ plugin: ./beta.js }] } } }",
  "warning.yaml": "webhooks: { a.example.com: { enforcement: warn, plugins: [{ plugin: ./beta.js }] } }",
  "converting-warning.yaml":
    "{ conversions: [./convert.js], webhooks: { a.example.com: { enforcement: warn, plugins: [{ plugin: ./beta.js }] } } }",
  "beta.js": `
import { definePlugin } from "@gatewright/core";
const handle = ({ object }, { deny }) => void (object.spec && deny("got " + JSON.stringify(object.spec)));
export default definePlugin({ name: "beta", validate: { on: { "example.com/v1beta1/widgets": ["CREATE"] }, handle } });
`,
  "convert.js": `
import { defineConversion } from "@gatewright/core";
const toHub = (widget) => ({ ...widget, spec: { scale: { replicas: widget.spec.size } } });
const fromHub = (widget) => ({ ...widget, spec: { size: widget.spec.scale.replicas } });
const versions = { v1beta1: { toHub, fromHub } };
export default defineConversion({ resource: "example.com/widgets", kind: "Widget", hub: "v1", versions });
`,
  "large-widget.yaml":
    "{ apiVersion: example.com/v1, kind: Widget, metadata: { name: a }, spec: { scale: { replicas: 9 } } }",
  "small-beta-widget.yaml":
    "{ apiVersion: example.com/v1beta1, kind: Widget, metadata: { name: a }, spec: { size: 2 } }",
  "retired-widget.yaml": "{ apiVersion: example.com/v0, kind: Widget, metadata: { name: a }, spec: { size: 2 } }",
  "updating.yaml": "{ conversions: [./convert.js], webhooks: { a.example.com: { plugins: [{ plugin: ./old.js }] } } }",
  "only-updating.yaml": "webhooks: { a.example.com: { plugins: [{ plugin: ./old.js }] } }",
  "old.js": `
import { definePlugin } from "@gatewright/core";
const handle = ({ oldObject }, { warn }) => warn("was " + oldObject.apiVersion + " " + JSON.stringify(oldObject.spec));
export default definePlugin({ name: "old", validate: { on: { "example.com/*/widgets": ["UPDATE"] }, handle } });
`,
  "capping.yaml": `
conversions: [./convert.js]
webhooks:
  a.example.com:
    plugins: [{ plugin: ./cap.js }]
    matchConditions: [{ name: large, expression: "has(object.spec.size) && object.spec.size > 5" }]
`,
  "unconverted.yaml": "webhooks: { a.example.com: { plugins: [{ plugin: ./cap.js }] } }",
  "cap.js": `
import { definePlugin } from "@gatewright/core";
const handle = ({ object }) => void (object.spec.size = Math.min(object.spec.size.valueOf(), 5));
export default definePlugin({ name: "cap", mutate: { on: { "example.com/v1beta1/widgets": ["CREATE"] }, handle } });
`,
  "beta-widget.yaml":
    "{ apiVersion: example.com/v1beta1, kind: Widget, metadata: { name: a }, spec: { size: null, ports: [{}] } }",
  "schemas.yaml": `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: widgets.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Widget, plural: widgets }
  versions:
    - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }
    - name: v1beta1
      served: true
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                size: { default: 1 }
                ports: { items: { properties: { protocol: { default: TCP } } } }
                tls: { properties: { enabled: { default: true } } }
`,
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

  const review = async (...args: string[]) => {
    const terminal = createTestTerminal({ cwd });
    const code = await runGatewright(["review", ...args], terminal);
    return { code, out: terminal.out() + terminal.err() };
  };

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

  it("fails if an object needs a conversion between versions with different schemas", async () => {
    const { code, out } = await review("widget.yaml", "-c", "beta.yaml", "--objects", "schemas.yaml");
    expect(out).to.include("converts the object to example.com/v1beta1");
    expect(code).not.to.equal(0);
  });

  it("converts the object for a validator with the conversion of the configuration", async () => {
    const { out } = await review("large-widget.yaml", "-c", "converting.yaml");
    expect(out).to.include('got {"size":9}');
    expect(out).not.to.include("would deny");
  });

  it("converts the object for match conditions and a mutator, and converts the change back", async () => {
    const { code, out } = await review("large-widget.yaml", "-c", "capping.yaml", "-o", "json");
    expect(code, out).to.equal(0);
    expect(out.replaceAll(/\s/g, "")).to.include('"patch":[{"op":"replace","path":"/spec/scale/replicas","value":5}]');
  });

  for (const flag of ["--old", "--objects"]) {
    it(`converts the object in ${flag} to the version of the manifest`, async () => {
      const up = await review("large-widget.yaml", flag, "small-beta-widget.yaml", "-c", "updating.yaml");
      expect(up.out).to.include('was example.com/v1 {"scale":{"replicas":2}}');
      const down = await review("small-beta-widget.yaml", flag, "large-widget.yaml", "-c", "updating.yaml");
      expect(down.out).to.include('was example.com/v1beta1 {"size":9}');
    });
  }

  it("changes only the apiVersion of the old object without a conversion", async () => {
    const { code, out } = await review("widget.yaml", "--old", "small-beta-widget.yaml", "-c", "only-updating.yaml");
    expect(out).to.include('was example.com/v1 {"size":2}');
    expect(code).to.equal(0);
  });

  it("lets a manifest leave a version that the conversion no longer knows", async () => {
    const { code, out } = await review("widget.yaml", "--old", "retired-widget.yaml", "-c", "updating.yaml");
    expect(out).to.include('was example.com/v0 {"size":2}');
    expect(code, out).to.equal(0);
  });

  it("fails if the old object can't be converted", async () => {
    const { code, out } = await review("small-beta-widget.yaml", "--old", "widget.yaml", "-c", "updating.yaml");
    expect(out).to.include("cannot convert the old object to example.com/v1beta1: v1beta1.fromHub failed");
    expect(code).to.equal(1);
  });

  it("names the function of a conversion that fails", async () => {
    const { code, out } = await review("widget.yaml", "-c", "converting.yaml");
    expect(out).to.include("v1beta1.fromHub failed");
    expect(code).not.to.equal(0);
  });

  it("fails if a conversion fails for a plugin in warn mode, as the API server does", async () => {
    const { code, out } = await review("widget.yaml", "-c", "converting-warning.yaml");
    expect(out).to.include("v1beta1.fromHub failed");
    expect(code).to.equal(1);
  });

  it("warns if a plugin in warn mode lacks a conversion", async () => {
    const { code, out } = await review("widget.yaml", "-c", "warning.yaml");
    expect(out).to.include("beta (enforcement: warn) cannot review this version");
    expect(code).to.equal(0);
  });

  it("does not blame a plugin for an object that was not converted", async () => {
    const { code, out } = await review("large-widget.yaml", "-c", "unconverted.yaml");
    expect(out).to.include("cannot review this version");
    expect(out).not.to.include("TypeError");
    expect(code).not.to.equal(0);
  });

  it("sets the defaults of the CustomResourceDefinition", async () => {
    const terminal = createTestTerminal({ cwd });
    await runGatewright(["review", "beta-widget.yaml", "-c", "beta.yaml", "--objects", "schemas.yaml"], terminal);
    expect(terminal.out(), terminal.err()).to.include('got {"size":1,"ports":[{"protocol":"TCP"}]}');
  });
});
