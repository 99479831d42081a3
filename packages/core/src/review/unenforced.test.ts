import { expect } from "chai";
import { describe, it } from "mocha";
import { createRecordedCluster } from "../../test/recorded-cluster.ts";
import {
  type Handler,
  type PluginParts,
  plugin,
  podRequest,
  reviewWith,
  type TestRequest,
} from "../../test/reviews.ts";
import { definePlugin } from "../plugin/define-plugin.ts";
import { createPipeline } from "../server/pipeline.ts";

describe("a plugin with enforcement warn or audit", () => {
  it("gets each request as a dry run, unlike enforced plugins", async () => {
    for (const enforcement of ["enforce", "warn", "audit"] as const) {
      const seen: unknown[] = [];
      const look = ({ dryRun }: TestRequest) => void seen.push(dryRun);
      const plugins = [{ plugin: plugin("looks", { mutate: look, validate: look }), enforcement }];
      await reviewWith("mutate", plugins, { dryRun: false });
      await reviewWith("validate", plugins, { dryRun: false });
      // Without enforcement, the mutator runs again before the validator.
      expect(seen).to.deep.equal(enforcement === "enforce" ? [false, false] : [true, true, true]);
    }
  });

  it("warns with only the path of a change to a Secret", async () => {
    const generates = definePlugin({
      name: "generates",
      mutate: { on: { "v1/secrets": ["CREATE"] }, handle: ({ object }) => void (object.data = { key: "c2VjcmV0" }) },
    });
    const facts = { resource: { group: "", version: "v1", resource: "secrets" }, object: { metadata: {} } };
    const { warnings } = await reviewWith("mutate", [{ plugin: generates(), enforcement: "warn" }], facts);
    expect(warnings).to.deep.equal(["generates (not enforced) would change: add /data"]);
  });

  const wantsLabel: Handler = ({ object }, { deny }) => {
    if (object.metadata.labels["set"] !== "yes") deny("no label");
  };
  /** Returns the unenforced messages of the validating phase, whose request lacks the mutator's changes. */
  const messagesOf = async (parts: PluginParts) => {
    const plugins = [{ plugin: plugin("tried", parts), enforcement: "warn" } as const];
    return (await reviewWith("validate", plugins)).unenforced.map(({ message }) => message);
  };

  it("applies the changes of an alwaysApply hook without reporting them", async () => {
    const on = { "v1/pods": ["CREATE"] } as const;
    const handle = ({ object }: { object: { metadata: object } }): void => {
      object.metadata = { ...object.metadata, labels: { by: "alice" } };
    };
    const records = definePlugin({ name: "records", mutate: { on, alwaysApply: true, handle } });
    const outcome = await reviewWith("mutate", [{ plugin: records(), enforcement: "warn" }]);
    expect(outcome.patch).not.to.deep.equal([]);
    expect(outcome).to.deep.include({ warnings: [], unenforced: [] });
  });

  it("gives alwaysApply validators a dry run only under an exception, and doesn't enforce denials", async () => {
    const on = { "v1/pods": ["CREATE"] } as const;
    const sawDryRun: Record<string, unknown> = {};
    const records = definePlugin({
      name: "records",
      validate: [
        { on, handle: ({ dryRun }) => void (sawDryRun["plain"] = dryRun) },
        {
          on,
          alwaysApply: true,
          handle({ dryRun }, { deny }) {
            sawDryRun["alwaysApply"] = dryRun === true;
            deny("never");
          },
        },
      ],
    });
    for (const enforcement of ["warn", "audit"] as const) {
      const outcome = await reviewWith("validate", [{ plugin: records(), enforcement }]);
      expect(sawDryRun).to.deep.equal({ plain: true, alwaysApply: false });
      expect(outcome.kind).to.equal("allow");
      expect(outcome.unenforced.map(({ message }) => message)).to.deep.equal(["would deny: never"]);
    }
    // With an exception, even the alwaysApply hook gets a dry run.
    const exceptions = [{ namespace: "*", reason: "a test", until: "2999-01-01" }];
    await reviewWith("validate", [{ plugin: records(), exceptions }]);
    expect(sawDryRun).to.deep.equal({ plain: true, alwaysApply: true });
  });

  it("validates the object with the changes of its own mutator", async () => {
    const mutate: Handler = ({ object }) => void (object.metadata.labels["set"] = "yes");
    expect(await messagesOf({ mutate, validate: wantsLabel })).to.deep.equal([]);
    expect(await messagesOf({ validate: wantsLabel })).to.deep.equal(["would deny: no label"]);
  });

  it("does not run its validator after a denial or an error of its mutator", async () => {
    const denies: Handler = (_request, { deny }) => deny("never");
    const fails: Handler = () => {
      throw new Error("broken");
    };
    expect(await messagesOf({ mutate: denies, validate: wantsLabel })).to.deep.equal([]);
    expect(await messagesOf({ mutate: fails, validate: wantsLabel })).to.deep.equal([]);
  });

  it("does not repeat the warnings of a mutator that denies", async () => {
    const mutate: Handler = (_request, { deny, warn }) => {
      warn("careful");
      deny("never");
    };
    const plugins = [{ plugin: plugin("tried", { mutate, validate: wantsLabel }), enforcement: "warn" } as const];
    expect((await reviewWith("validate", plugins)).warnings).to.deep.equal([]);
  });

  it("cannot write to the cluster", async () => {
    const cluster = createRecordedCluster();
    const metadata = { name: "a", namespace: "default" };
    const writes = plugin("writes", {
      sideEffects: "NoneOnDryRun",
      writes: { "v1/configmaps": ["create"] },
      validate: (_request, context) =>
        context.cluster.create("v1/configmaps", { apiVersion: "v1", kind: "ConfigMap", metadata }),
    });
    const plugins = [{ plugin: writes, enforcement: "audit" } as const];
    const webhooks = { "pods.example.com": { plugins } };
    const { reviewers, close } = await createPipeline({ cluster, webhooks });
    const outcome = await reviewers.get("/validate/pods.example.com")?.review(podRequest());
    await close();
    expect(outcome?.kind).to.equal("allow");
    expect(outcome?.unenforced.map(({ error }) => error?.code)).to.deep.equal(["GW_DRY_RUN_WRITE"]);
    expect(cluster.calls).to.not.include("create v1/configmaps");
  });
});
