import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import type { PatchOperation } from "../json/json-patch.ts";
import type { RunningPlugin } from "../webhook/running-plugin.ts";
import type { PluginError } from "./handler/plugin-error.ts";
import type { PluginResult } from "./handler/plugin-result.ts";
import { combineResults } from "./outcome.ts";

type Enforcement = RunningPlugin["enforcement"];

const operation: PatchOperation = { op: "add", path: "/spec/x", value: { y: 1 } };

function result(
  name: string,
  parts: Partial<PluginResult> = {},
  { enforcement = "enforce", broken = false }: { enforcement?: Enforcement; broken?: boolean } = {},
): PluginResult {
  const plugin = { name, enforcement } as RunningPlugin;
  const error: PluginError = { plugin: name, code: "GW_PLUGIN_ERROR", cause: new Error(name) };
  const none = { denials: [], warnings: [], annotations: new Map(), changes: [] };
  return { ...none, ...parts, plugin, ...(broken && { error }) };
}

const combine = (...results: PluginResult[]) => combineResults(results, "mutate");
const denying = (message: string) => ({ denials: [{ message }] });

describe("combineResults(results, phase): Outcome", () => {
  it("returns the denials, errors and patch of enforced plugins in order, and prefers a denial to an error", async () => {
    const pluginSpec = fc.record({
      denialCount: fc.nat({ max: 2 }),
      broken: fc.boolean(),
      enforcement: fc.constantFrom<Enforcement>("enforce", "warn", "audit"),
    });
    const countFindings = ({ denials, changes, error }: PluginResult) =>
      denials.length + changes.length + (error ? 1 : 0);
    await fc.assert(
      fc.property(fc.array(pluginSpec, { maxLength: 6 }), fc.boolean(), (pluginSpecs, patched) => {
        const results = pluginSpecs.map(({ denialCount, broken, enforcement }, index) => {
          const denials = Array.from({ length: denialCount }, (_, n) => ({ message: `${index}.${n}` }));
          return result(`p${index}`, { denials, changes: patched ? [operation] : [] }, { broken, enforcement });
        });
        const outcome = combineResults(results, "mutate");

        const enforced = results.filter(({ plugin }) => plugin.enforcement === "enforce");
        const denials = enforced.flatMap((pluginResult) => pluginResult.denials);
        const errors = enforced.flatMap(({ error }) => error ?? []);
        const kind = denials.length > 0 ? "deny" : errors.length > 0 ? "error" : "allow";
        expect(outcome.kind).to.equal(kind);
        expect(outcome.denials.map(({ message }) => message)).to.deep.equal(denials.map(({ message }) => message));
        expect(outcome.errors).to.deep.equal(errors);
        const patch = kind === "allow" ? enforced.flatMap(({ changes }) => changes) : [];
        expect(outcome.patch).to.deep.equal(patch);

        // The findings of all other plugins are reported separately.
        const unenforcedCounts = results.filter(({ plugin }) => plugin.enforcement !== "enforce").map(countFindings);
        expect(outcome.unenforced).to.have.length(unenforcedCounts.reduce((sum, n) => sum + n, 0));
      }),
    );
  });

  it("returns the annotations of all plugins, and warnings except those of plugins in audit mode", () => {
    const findings = { warnings: ["careful"], annotations: new Map([["team", "a"]]) };
    const outcome = combine(
      result("a", findings, { enforcement: "audit" }),
      result("b", { warnings: ["and"] }),
      result("c", { warnings: ["so"] }, { enforcement: "warn" }),
    );
    expect(outcome).to.deep.include({ kind: "allow", warnings: ["and", "so"] });
    expect([...outcome.auditAnnotations]).to.deep.equal([
      ["team", "a"],
      ["a", "would warn: careful"],
    ]);
  });

  it("attributes warnings to their plugins, except those of plugins in audit mode", () => {
    const { warnedBy } = combine(
      result("a", { warnings: ["one"] }),
      result("b", { warnings: ["two"] }, { enforcement: "warn" }),
      result("c", { warnings: ["three"] }, { enforcement: "audit" }),
    );
    expect(warnedBy).to.deep.equal([
      { plugin: "a", message: "one" },
      { plugin: "b", message: "two" },
    ]);
  });

  it("lists each plugin's changes even after a denial, but then names no plugin in changedBy", () => {
    const patch = [operation];
    const results = [result("a", { changes: patch }), result("b", { changes: patch }, { enforcement: "warn" })];
    const changes = ["a", "b"].map((plugin) => ({ plugin, patch }));
    expect(combine(...results, result("c"))).to.deep.include({ changes, changedBy: ["a"] });
    expect(combine(...results, result("c", denying("no")))).to.deep.include({ changes, changedBy: [] });
  });

  it("reports the denials, changes and error of a plugin in warn mode as warnings, results and an annotation", () => {
    const first = result(
      "one",
      { denials: [{ message: "no" }, { message: "nor that" }] },
      {
        enforcement: "warn",
        broken: true,
      },
    );
    const changes = [operation, { op: "remove" as const, path: "/metadata" }];
    const outcome = combine({ ...first, changes });
    expect(outcome.kind).to.equal("allow");
    expect(outcome.warnings).to.deep.equal([
      "one (not enforced) would deny: no",
      "one (not enforced) would deny: nor that",
      'one (not enforced) would change: add /spec/x {"y":1}; remove /metadata',
      "one (not enforced) failed; the plugin is not enforced, so its error is ignored",
    ]);
    expect(outcome.unenforced).to.deep.equal([
      { plugin: "one", enforcement: "warn", kind: "denial", message: "would deny: no" },
      { plugin: "one", enforcement: "warn", kind: "denial", message: "would deny: nor that" },
      {
        plugin: "one",
        enforcement: "warn",
        kind: "change",
        // This message is also written to the log, so it must not contain values of the object.
        message: "would change: add /spec/x; remove /metadata",
      },
      {
        plugin: "one",
        enforcement: "warn",
        kind: "error",
        message: "failed; the plugin is not enforced, so its error is ignored",
        error: first.error,
      },
    ]);
    expect([...outcome.auditAnnotations]).to.deep.equal([
      ["one", outcome.unenforced.map(({ message }) => message).join("; ")],
    ]);
  });

  it("shortens long values in the warnings", () => {
    const first = result("one", {}, { enforcement: "warn" });
    const long: PatchOperation = { op: "replace", path: "/data", value: "x".repeat(10_000) };
    const { warnings } = combine({ ...first, changes: [long] });
    expect(warnings[0]).to.match(/^one \(not enforced\) would change: replace \/data "x{118}…$/);
  });

  it("renames audit annotations of several plugins with the same key", () => {
    const annotated = (name: string, key: string, value: string, enforcement?: Enforcement) =>
      result(name, { annotations: new Map([[key, value]]) }, enforcement && { enforcement });
    const long = "x".repeat(63);
    const outcome = combine(
      annotated("a", "team", "1"),
      annotated("b", "team", "1"),
      annotated("c", "team", "2"),
      annotated("d", "c.team", "3"),
      annotated(long, "team", "4"),
      annotated(long, "team", "5"),
      annotated(`${"x".repeat(61)}--x`, "team", "6"),
      result("team", denying("x"), { enforcement: "audit" }),
    );
    const values = [...outcome.auditAnnotations.values()];
    expect(values).to.have.members(["1", "2", "3", "4", "5", "6", "would deny: x"]);
    expect(outcome.auditAnnotations.get("team")).to.equal("1");
    expect(outcome.auditAnnotations.get("c.team")).to.equal("2");
    for (const key of outcome.auditAnnotations.keys()) {
      expect(key).to.match(/^[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$/);
    }
  });
});
