import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";

const TEMPLATE = fileURLToPath(new URL("../templates/package/", import.meta.url));
const CORE = fileURLToPath(new URL("../../../packages/core", import.meta.url));
const getFolder = (name: string) => dirname(fileURLToPath(import.meta.resolve(`${name}/package.json`)));

const KINDS = `declare module "@gatewright/core" {
  interface Kinds { "office.example.com/v1/reminders": Reminder }
}`;

/** Returns a type for the same resource, with another field in each package. */
const reminder = (field: string) => `import type { KubernetesObject } from "@gatewright/core";
export interface Reminder extends KubernetesObject { spec: { ${field}: string } }`;

const plugin = (field: string) => `import { definePlugin } from "@gatewright/core";
export default definePlugin({
  name: "${field}",
  mutate: {
    on: { "office.example.com/v1/reminders": ["CREATE"] },
    handle({ object }) { if (object.spec) object.spec.${field} = "0 * * * *"; },
  },
});`;

/** Exports values without type annotations, so the compiler has to name their types in the declarations. */
const INFERRED = `import * as core from "@gatewright/core";
declare function members<T>(): { [Key in keyof T]: T[Key] };
type On = { "v1/pods": ["CREATE", "UPDATE"]; "v1/pods/exec": ["CONNECT"]; "example.com/v1/widgets": ["CREATE"] };
export const denials = (outcome: core.Outcome) => outcome.denials;
export const validated = (request: core.ValidateRequest<On>) => request.operation === "CREATE" && request;
export const mutated = (request: core.MutateRequest<On>) => ({ ...request });
export const resource = core.builtinResources[0];
export const selector = core.parseLabelSelector("a=b");
export const all = {
  outcome: members<core.Outcome>(),
  request: members<core.AdmissionRequest>(),
  status: members<core.AdmissionStatus>(),
  context: members<core.ReviewContext>(),
  cluster: members<core.Cluster<{ "v1/pods": string }>>(),
  connection: members<Omit<core.ClusterConnection, "watch">>(),
  log: members<core.Logger>(),
  metrics: members<core.PluginMetrics>(),
  factory: members<core.PluginFactory>(),
  definition: members<core.Plugin["definition"]>(),
  hook: members<core.ValidateHook<On>>(),
  read: members<core.ReadSelection<"v1/pods", string>>(),
  converter: members<core.VersionConverter>(),
  description: members<core.ServerDescription>(),
  endpoint: members<core.WebhookEndpoint>(),
  webhooks: members<Omit<core.Webhooks, "koaMiddleware">>(),
  options: members<Omit<core.ServerOptions, "onStart" | "middleware">>(),
};`;

describe("types of a package from --template package", () => {
  let root: string;
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), "published-types-"));
    mkdirSync(join(root, "node_modules/@gatewright"), { recursive: true });
    // Copy our packages, as npm does. The compiler names a linked package only if it's a direct dependency.
    for (const path of ["core", "kubernetes-types"].flatMap((name) => [`${name}/package.json`, `${name}/dist`])) {
      cpSync(join(CORE, "..", path), join(root, "node_modules/@gatewright", path), { recursive: true });
    }
    const dependencies = join(root, "node_modules/@gatewright/core/node_modules");
    mkdirSync(dependencies);
    for (const name of readdirSync(join(CORE, "node_modules")).filter((entry) => entry !== "@gatewright")) {
      symlinkSync(join(CORE, "node_modules", name), join(dependencies, name));
    }
    symlinkSync(dirname(getFolder("@types/node")), join(root, "node_modules/@types"));
  });
  afterEach(() => rmSync(root, { recursive: true }));

  /** Compiles a package with the template's settings, and returns the errors. */
  function compile(folder: string, files: Record<string, string>): string {
    mkdirSync(join(folder, "plugins"), { recursive: true });
    cpSync(join(TEMPLATE, "tsconfig.json"), join(folder, "tsconfig.json"));
    const exports = { "./*": { types: "./dist/*.d.ts", default: "./dist/*.js" } };
    writeFileSync(join(folder, "package.json"), JSON.stringify({ type: "module", exports }));
    for (const [name, text] of Object.entries(files)) {
      writeFileSync(join(folder, "plugins", name), text);
    }
    const compiler = join(getFolder("typescript"), "bin/tsc");
    return spawnSync(process.execPath, [compiler], { cwd: folder, encoding: "utf8" }).stdout;
  }

  it("can be inferred from the values that Gatewright provides", () => {
    const folder = join(root, "user");
    expect(compile(folder, { "inferred.ts": INFERRED })).to.equal("");
    expect(readFileSync(join(folder, "dist/inferred.d.ts"), "utf8")).not.to.match(
      /import\("(?:\.|@gatewright\/core\/)/,
    );
  });

  it("do not collide with the kinds of other packages if each package declares its own in a .d.ts file", () => {
    for (const name of ["first", "second"]) {
      const errors = compile(join(root, "node_modules", name), {
        "reminder.ts": reminder(name),
        "kinds.d.ts": `import type { Reminder } from "./reminder.ts";\n${KINDS}`,
        "plugin.ts": plugin(name),
      });
      expect(errors).to.equal("");
    }
    const imports = 'import first from "first/plugin";\nimport second from "second/plugin";';
    const used = "export const all = [first(), second()];";
    const own = [imports, reminder("third"), KINDS, used, plugin("third")].join("\n");
    expect(compile(join(root, "user"), { "plugin.ts": own })).to.equal("");
  });
});
