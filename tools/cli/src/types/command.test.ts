import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { compileProject } from "../../test/compile-project.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";
import { builtinTypes } from "./builtin-types.ts";

const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");
const CRDS = read("../../test/reminders.yaml");

const PLUGIN = `
import { defineConversion, definePlugin, type Kinds, type KubernetesObject, type ObjectMeta, type Unvalidated } from "@gatewright/core";
import type { ReminderV1, ReminderV1alpha1, ReminderV1Spec, ReminderV2beta1 } from "./kinds.ts";
import { same } from "./same.ts";
// @ts-expect-error: a description is only a comment
import { escaped } from "./kinds.ts";

declare const spec: Required<ReminderV1Spec>;
same<"Allow" | 'For"bid'>()(spec.policy);
same<string | number>()(spec.port);
declare const stored: ReminderV1;
same<string>()(stored.spec.schedule);
same<number>()(stored.spec.replicas);
same<(string | number)[]>()(spec.ports);
same<string | null>()(spec.note);
same<Record<string, number>>()(spec.limits);
same<unknown>()(spec.anything);
same<{ host?: string }>()(spec.to);
same<boolean>()(spec["odd: name"]);
same<{ debug?: boolean; [key: string]: unknown }>()(spec.values);
same<{ apiVersion: string; kind: string; metadata?: ObjectMeta; [key: string]: unknown }>()(spec.resource);
same<NonNullable<Kinds["apps/v1/deployments"]["spec"]["selector"]>>()(spec.selector);
export const objects = (...all: [ReminderV1, ReminderV2beta1, ReminderV1alpha1]): KubernetesObject[] => all;
same<{ metadata?: { name: string }; spec?: string }>()(spec.template);

const convert = { toHub: () => ({ spec: undefined }), fromHub: () => ({}) };
const resource = "office.example.com/reminders";
defineConversion({ resource, kind: "Reminder", hub: "v1", versions: { v2beta1: convert, v1alpha1: convert } });
// @ts-expect-error: objects can be stored in a version that is not served
defineConversion({ resource, kind: "Reminder", hub: "v1", versions: { v2beta1: convert } });

definePlugin({
  name: "unserved",
  // @ts-expect-error: no request has a version that is not served
  validate: { on: { "office.example.com/v1alpha1/reminders": ["CREATE"] }, handle: ({ object }) => void object },
});

export default definePlugin({
  name: "typed",
  mutate: [
    {
      on: { "office.example.com/v1/reminders": ["CREATE", "UPDATE"] },
      handle({ object, namespace }) {
        same<string>()(namespace);
        same<ObjectMeta>()(object.metadata);
        // @ts-expect-error: the API server checks the schema after the mutators
        object.spec.schedule;
        if (object.spec === undefined) return;
        same<string | undefined>()(object.spec.schedule);
        same<boolean | undefined>()(object.spec["odd: name"]);
        // @ts-expect-error: a new object has no status, despite the default
        object.status.replicas;
      },
    },
    {
      on: { "office.example.com/*/reminders": ["CREATE"] },
      handle: ({ object }) => same<Unvalidated<ReminderV1> | Unvalidated<ReminderV2beta1>>()(object),
    },
    {
      on: { "office.example.com/v1/reminders/scale": ["UPDATE"] },
      handle({ object, operation, namespace }) {
        same<"Scale">()(object.kind);
        same<"UPDATE">()(operation);
        same<string>()(namespace);
      },
    },
    {
      on: { "office.example.com/v1/calendars": ["CREATE"] },
      handle: ({ namespace }) => same<string | undefined>()(namespace),
    },
  ],
});`;

describe("gatewright types", () => {
  let cwd: string;
  beforeEach(() => {
    cwd = mkdtempSync(join(tmpdir(), "gatewright-types-"));
    writeFileSync(join(cwd, "crd.yaml"), CRDS);
  });
  afterEach(() => rmSync(cwd, { recursive: true }));

  async function run(args: string, stdin = "") {
    const terminal = createTestTerminal({ cwd, stdin });
    const code = await runGatewright(["types", ...args.split(" ")], terminal);
    return { code, out: terminal.out(), err: terminal.err() };
  }

  it("writes types that compile with only @gatewright/core", async () => {
    const { out } = await run("crd.yaml");
    expect(out).to.include("/** Sends a message on a schedule. */").and.include("selector?: LabelSelector;");
    expect(out.match(/A repeated type/g)).to.have.length(1);
    const files = {
      "kinds.ts": out,
      "plugin.ts": PLUGIN,
      "same.ts": read("../../../../packages/core/test/types/type-equality.ts"),
      "builtin.ts": `import type { Kinds } from "@gatewright/core";\nexport type All = [${Object.values(builtinTypes).join()}];`,
    };
    expect(compileProject(files)).to.equal("");
  });

  it("writes the same text for a file, a folder and standard input, in any order", async () => {
    writeFileSync(join(cwd, "other.yaml"), "{ apiVersion: v1, kind: Namespace }");
    const { out } = await run("crd.yaml");
    expect((await run(". crd.yaml")).out).to.equal(out);
    expect((await run("-", CRDS.split("---\n").toReversed().join("---\n"))).out).to.equal(out);
  });

  it("adds the group to the names if two groups have the same kind", async () => {
    const { out } = await run("crd.yaml -", CRDS.replaceAll("office.example.com", "other.io"));
    expect(out).to.include("interface OtherIoReminderV1 ").and.include("interface OfficeExampleComReminderV1 ");
  });

  it("fails with --check if the file is missing or out of date, and does not write the file", async () => {
    const check = "crd.yaml --out src/kinds.ts --check";
    expect(await run(check)).to.include({
      code: 1,
      err: "src/kinds.ts does not exist: run this command without --check\n",
    });
    expect(await run("crd.yaml --out src/kinds.ts")).to.include({ code: 0, out: "" });
    expect(await run(check)).to.include({ code: 0 });
    writeFileSync(join(cwd, "crd.yaml"), CRDS.replace("Allow", "Permit"));
    expect(await run(check)).to.include({
      code: 1,
      err: "src/kinds.ts is out of date: run this command without --check\n",
    });
    expect(readFileSync(join(cwd, "src/kinds.ts"), "utf8")).not.to.include("Permit");
    expect(await run("crd.yaml --out src/kinds.ts")).to.include({ code: 0 });
    expect(await run(check)).to.include({ code: 0 });
  });

  it("does not replace a file that it did not write", async () => {
    expect(await run("crd.yaml --out crd.yaml")).to.include({ code: 1 });
    expect(readFileSync(join(cwd, "crd.yaml"), "utf8")).to.equal(CRDS);
  });

  const cases: [args: string, stdin: string, message: string][] = [
    ["crd.yaml -", "{ apiVersion: v1, kind: Pod }", "standard input has no CustomResourceDefinition, only Pod"],
    ["-", "a: [", "-:1:"],
    ["missing.yaml", "", "missing.yaml cannot be read"],
    ["crd.yaml --check", "", "add --out"],
    ["crd.yaml --context a", "", "need --cluster"],
    ["crd.yaml -", CRDS.replace("Allow", "Permit"), "different definitions of reminders.office.example.com"],
    ["-", CRDS.replace("k8s.io/v1", "k8s.io/v1beta1"), "apiVersion must be apiextensions.k8s.io/v1"],
    ["-", CRDS.replace("kind: Reminder", 'kind: "A; run()"'), "spec.names.kind must be a name"],
    ["-", CRDS.replace("type: boolean", 'type: "A; run()"'), "odd: name.type must be one of"],
    ["-", CRDS.replace("openAPIV3Schema", "other"), "spec.versions.0.schema.openAPIV3Schema must be a schema"],
  ];
  for (const [args, stdin, message] of cases) {
    it(`rejects invalid input with "${message}"`, async () => {
      const result = await run(args, stdin);
      expect(result).to.include({ code: 2, out: "" });
      expect(result.err).to.include(message);
    });
  }
});
