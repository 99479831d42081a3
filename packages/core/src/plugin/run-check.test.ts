import { expect } from "chai";
import { describe, it } from "mocha";
import { ConfigurationError } from "../diagnostics/errors.ts";
import { loadWebhooks } from "../webhook/load-webhooks.ts";
import { definePlugin } from "./define-plugin.ts";

const PLUGIN = "/webhooks/a.example.com/plugins/0";

for (const method of ["checkConfig", "checkConflicts"] as const) {
  describe(`${method} of a plugin`, () => {
    async function getIssues(check: () => unknown) {
      const plugin = definePlugin({
        name: "limits",
        config: { type: "object", additionalProperties: false },
        [method]: check,
        validate: { on: { "v1/pods": ["CREATE"] }, handle() {} },
      });
      try {
        await loadWebhooks({ "a.example.com": { plugins: [plugin({})] } });
        return [];
      } catch (error) {
        if (error instanceof ConfigurationError) return error.issues;
        throw error;
      }
    }

    it("accepts the configuration with an empty list", async () => {
      expect(await getIssues(() => [])).to.deep.equal([]);
    });

    it("reports each error at its path", async () => {
      const issues = [
        { path: ["rules", 0, "count/jobs: ~"], message: "has\n/two: lines" },
        { path: [], message: "is empty" },
      ];
      expect(await getIssues(() => issues)).to.deep.equal([
        { code: "GW_CONFIG_INVALID", pointer: `${PLUGIN}/config/rules/0/count~1jobs: ~0`, message: "has\n/two: lines" },
        { code: "GW_CONFIG_INVALID", pointer: `${PLUGIN}/config`, message: "is empty" },
      ]);
    });

    it("reports a thrown error", async () => {
      const message = `plugin "limits": ${method}() threw an error: no such zone`;
      const check = () => {
        throw new RangeError("no such zone");
      };
      expect(await getIssues(check)).to.deep.equal([
        { code: "GW_CONFIG_INVALID", pointer: `${PLUGIN}/config`, message },
      ]);
    });

    for (const [name, check, advice] of [
      ["nothing", () => {}, "must return a list"],
      ["a string", () => "is empty", "must return a list"],
      ["false", () => false, "must return a list"],
      ["one issue without a list", () => ({ path: [], message: "is empty" }), "must return a list"],
      ["a list of strings", () => ["is empty"], "must return a list"],
      ["a string as a path", () => [{ path: "/rules", message: "is empty" }], "must return a list"],
      ["an issue without a message", () => [{ path: [] }], "must return a list"],
      ["a promise", async () => [], "must not be async"],
      ["a rejected promise", () => Promise.reject(new Error("late")), "must not be async"],
    ] as const) {
      it(`rejects the plugin if it returns ${name}`, async () => {
        const [issue, ...others] = await getIssues(check);
        expect(issue).to.include({ code: "GW_PLUGIN_INVALID", pointer: PLUGIN });
        expect(issue?.message).to.include(`plugin "limits": ${method}() ${advice}`);
        expect(others).to.deep.equal([]);
      });
    }
  });
}
