import { fileURLToPath } from "node:url";
import type { PolicyRule } from "@gatewright/core";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import { describe, it } from "mocha";
import { parseAllDocuments } from "yaml";
import { expectSnapshot } from "../../test/snapshot.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";

const EVERYTHING = fileURLToPath(new URL("../../test/configurations/everything.yaml", import.meta.url));

const WIDGETS_CONFIG = `
import { defineConversion, definePlugin } from "${import.meta.resolve("@gatewright/core")}";
import { defineConfig } from "${import.meta.resolve("@gatewright/server")}";
const on = { "example.com/v1/widgets": ["CREATE", "UPDATE"] };
const defaultSize = definePlugin({ name: "default-size", mutate: { on, handle() {} } });
const secretExists = definePlugin({
  name: "secret-exists",
  reads: { "v1/secrets": { cache: false } },
  validate: { on, handle() {} },
});
const same = (object) => object;
export default defineConfig({
  webhooks: { "widgets.example.com": { plugins: [defaultSize(), secretExists()] } },
  conversions: [
    defineConversion({ resource: "example.com/widgets", kind: "Widget", hub: "v1", versions: { v2: { toHub: same, fromHub: same } } }),
  ],
  deployment: {},
});`;

// The match condition contains two YAML line breaks, `\n` and `\x85`, which could end the comment.
const SELECTORS_CONFIG = `
deployment: {}
events: true
webhooks:
  pods.example.com:
    failurePolicy: Ignore
    namespaceSelector: { matchLabels: { stage: live } }
    objectSelector: { matchExpressions: [{ key: skip, operator: DoesNotExist }] }
    matchConditions: [{ name: mine, expression: "request.name != 'a'\\n&& request.name != 'b\\x85kind: Secret'" }]
    plugins:
      - { plugin: "@gatewright/plugin-run-as-nonroot", podTemplates: deny }
      - { plugin: "@gatewright/policies/required-probes", enforcement: warn }
  tenancy.example.com:
    plugins:
      - plugin: "@gatewright/plugin-namespace-tenancy"
        config: { allowedNames: ["*"] }
      - { plugin: "@gatewright/plugin-namespace-quota", config: { rules: [{ quota: { pods: 50 } }] } }
`;

const RESTRICTED_READS_CONFIG = `
import { definePlugin } from "${import.meta.resolve("@gatewright/core")}";
import { defineConfig } from "${import.meta.resolve("@gatewright/server")}";
const validate = { on: { "v1/pods": ["CREATE"] }, handle() {} };
const keep = () => true;
const copier = definePlugin({
  name: "copier",
  reads: {
    "v1/secrets": { keep, namespaces: ["shop"], labelSelector: "shared=true" },
    "v1/configmaps": { keep, names: ["settings"] },
    "coordination.k8s.io/v1/leases": { keep, names: ["leader"] },
  },
  writes: { "v1/configmaps": ["create", "patch"] },
  validate,
});
const holder = definePlugin({
  name: "holder",
  reads: { "coordination.k8s.io/v1/leases": { keep, names: ["other"] } },
  policyRules: [{ apiGroups: ["coordination.k8s.io"], resources: ["leases"], verbs: ["get"], resourceNames: ["third"] }],
  validate,
});
export default defineConfig({ webhooks: { "pods.example.com": { plugins: [copier(), holder()] } }, deployment: {} });`;

/** Matches a line such as `#     get, list: configmaps named settings in shop`. */
const PERMISSION_LINE = /^# {5}([a-z, ]+): (.+?)(?: named (.+))? (?:cluster-wide|in (\S+))$/gm;

/** Returns one text for each permission of a rule. */
function expandRule(
  verbs: readonly string[],
  resources: readonly string[],
  names: readonly string[] = [""],
  where = "",
) {
  return verbs.flatMap((verb) =>
    resources.flatMap((resource) => names.map((name) => [verb, resource, name, where].join(" "))),
  );
}

describe("the header comment of the manifests", () => {
  const createFolder = useConfigFolders();

  async function run(files: Record<string, string>, ...args: string[]) {
    const terminal = createTestTerminal({ cwd: await createFolder(files) });
    const code = await runGatewright(["manifests", "--image", "a/b:1", ...args], terminal);
    const warnings = terminal.err().replace(/^These manifests don't include the Namespace.*/s, "");
    expect({ code, warnings }).to.deep.equal({ code: 0, warnings: "" });
    const out = terminal.out();
    return { out, comment: out.slice(0, out.indexOf("\n---\n") + 1) };
  }

  it("shows the requests, the conversion and the permissions for a custom resource in under 50 lines", async () => {
    const { comment } = await run({ "gatewright.config.mjs": WIDGETS_CONFIG });
    await expectSnapshot(new URL("snapshots/widgets-overview.txt", import.meta.url), comment);
    expect(comment.split("\n")).to.have.length.below(50);
  });

  it("shows a webhook's settings, selectors and match conditions, and keeps each condition on one line", async () => {
    const { comment } = await run({ "gatewright.yaml": SELECTORS_CONFIG });
    expect(comment)
      .to.match(/validating webhook pods.example.com, failurePolicy Ignore, .*required-probes \(not enforced\)/)
      .and.include("only namespaces with the label stage=live\n")
      .and.include("except objects with the label skip\n")
      .and.include("only if request.name != 'a' && request.name != 'b kind: Secret'\n")
      .and.include("except namespaces gatewright-system, kube-system, kube-node-lease (but a plugin must receive")
      // The generated condition is described in words, instead of with its CEL expression.
      .and.not.include("authorizer.");
  });

  it("lists the permissions by plugin, with the restrictions that RBAC can't enforce", async () => {
    const { comment } = await run({ "gatewright.config.mjs": RESTRICTED_READS_CONFIG });
    expect(
      comment.slice(comment.indexOf("#   plugin copier"), comment.indexOf("#   tls.secret")).split("\n"),
    ).to.deep.equal([
      "#   plugin copier",
      "#     get, list, watch, patch: configmaps named settings cluster-wide",
      "#     get, list, watch: leases named leader cluster-wide",
      "#     create: configmaps cluster-wide",
      "#     get, list, watch: secrets in shop",
      "#     RBAC can't restrict access by label: this covers v1/secrets with any labels, not only shared=true",
      "#     RBAC can't restrict create by name: this covers new v1/configmaps with any name, not only settings",
      "#   plugin holder",
      "#     get, list, watch: leases named other cluster-wide",
      "#     get: leases named third cluster-wide",
      "#   context.can: any plugin can check a user's permissions",
      "#     create: subjectaccessreviews cluster-wide",
      "",
    ]);
  });

  for (const [title, files, args] of [
    ["a custom resource", { "gatewright.config.mjs": WIDGETS_CONFIG }, []],
    ["several plugins and events", { "gatewright.yaml": SELECTORS_CONFIG }, []],
    ["reads in single namespaces", { "gatewright.config.mjs": RESTRICTED_READS_CONFIG }, []],
    ["Leases in another namespace", {}, ["-c", EVERYTHING]],
  ] as const) {
    it(`lists exactly the permissions of the roles for ${title}`, async () => {
      const { out, comment } = await run(files, ...args);
      const granted = parseAllDocuments(out)
        .map((document) => document.toJS() as { metadata: { namespace?: string }; rules?: PolicyRule[] })
        .flatMap(({ metadata, rules = [] }) =>
          rules.flatMap((rule) => expandRule(rule.verbs, rule.resources, rule.resourceNames, metadata.namespace)),
        );
      const lines = comment.matchAll(PERMISSION_LINE);
      // Strip API groups such as `.apps` from the resources, because `granted` doesn't have them.
      const listed = [...lines].flatMap(([, verbs = "", resources = "", names, namespace]) =>
        expandRule(verbs.split(", "), resources.replaceAll(/\.[^,]+/g, "").split(", "), names?.split(", "), namespace),
      );
      // Guard against comparing two empty or truncated lists.
      expect(granted).to.have.length.above(20);
      expect([...new Set(listed)]).to.have.members([...new Set(granted)]);
      // This is the fallback heading for a permission that the overview can't attribute to a plugin or feature.
      expect(comment).to.not.include("all plugins");
    });
  }
});
