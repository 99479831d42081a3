import { expect } from "chai";
import { describe, it } from "mocha";
import type { ConfigurationError } from "../diagnostics/errors.ts";
import { SYSTEM_CONTROLLERS } from "../k8s/system-controllers.ts";
import { definePlugin } from "../plugin/define-plugin.ts";
import { loadWebhooks } from "./load-webhooks.ts";
import { type WebhookOptions, withPlugins } from "./options.ts";

type Settings = Partial<Record<"webhook" | "entry" | "hook" | "read", object>>;

async function findIssues({ webhook, entry, hook, read }: Settings): Promise<string> {
  const plugin = definePlugin({
    name: "rules",
    validate: { on: { "v1/pods": ["CREATE"] }, handle() {}, ...hook },
    reads: { "v1/secrets": { keep: () => true, ...read } },
  })();
  return loadWebhooks({ "a.example.com": { ...webhook, plugins: [{ plugin, ...entry }] } }).then(
    () => "",
    ({ issues }: ConfigurationError) => issues.map(({ message }) => message).join("\n"),
  );
}

const NAME = "kubernetes.io/metadata.name";
const labels = (matchLabels: object) => ({ webhook: { namespaceSelector: { matchLabels } } });
const when = (expression: string) => ({
  webhook: { matchConditions: [{ name: "a", expression }] },
});
const except = (fields: object) => ({
  entry: { exceptions: [{ namespace: "shop", reason: "old", until: "2999-01-01", ...fields }] },
});
const nodes = { hook: { on: { "v1/nodes": ["UPDATE"] } } };
const byLabel = { webhook: { objectSelector: { matchLabels: { a: "b" } } } };
const absent = {
  matchLabels: { a: "b" },
  matchExpressions: [{ key: "a", operator: "DoesNotExist" }],
};

describe("settings that can never match", () => {
  const rejected: [Settings, string][] = [
    [labels({ team: "a-*" }), 'never "a-*"'],
    [labels({ [NAME]: "Shop" }), 'never "Shop"'],
    [labels({ "a b": "c" }), "not a valid label key"],
    [{ webhook: { objectSelector: absent } }, "contradict"],
    [{ ...byLabel, hook: { on: { "v1/pods/exec": ["CONNECT"] } } }, "have no labels"],
    [{ ...byLabel, hook: { on: { "apps/v1/deployments/scale": ["UPDATE"] } } }, "have no labels"],
    [{ ...byLabel, hook: { on: { "v1/pods/eviction": ["CREATE"] } } }, "have no labels"],
    [{ ...byLabel, hook: { on: { "v1/pods/binding": ["CREATE"] } } }, "have no labels"],
    [{ ...byLabel, hook: { on: { "v1/serviceaccounts/token": ["CREATE"] } } }, "have no labels"],
    [when("false"), "never true"],
    [when("request.operation == 'create'"), "never 'create'"],
    [when('request.resource.resource in ["pods", "Service"]'), 'never "Service"'],
    [when("request.namespace == 'team-*'"), "never 'team-*'"],
    [when("has(namespaceObject.metadata)"), "always null"],
    [when("request.dryRun ?namespaceObject != null : false"), "always null"],
    [when("// Don't skip teams\n'team' in namespaceObject.metadata.labels && request.name != 'a'"), "always null"],
    [when("request.name != 'https://a' && namespaceObject != null"), "always null"],
    [when("request.name != r'\\' && namespaceObject.metadata.name != 'a'"), "always null"],
    [except({ name: undefined }), "is undefined"],
    [{ webhook: except({ name: undefined }).entry }, "is undefined"],
    [except({ namespace: "legacy-" }), "no namespace"],
    [except({ name: "web-[0-9]" }), "only * is a wildcard"],
    [except({ until: "2999-02-30" }), "date"],
    [{ ...except({}), ...labels({ [NAME]: "other" }) }, "excludes this namespace"],
    [{ ...except({}), ...nodes }, "no objects in namespaces"],
    [{ entry: { podTemplates: "deny" }, ...nodes }, "has no effect"],
    [{ webhook: { podTemplates: "deny" }, ...nodes }, "no plugin of this webhook validates the creation of Pods"],
    [{ webhook: { podTemplates: "warn" }, hook: { on: { "v1/pods": ["UPDATE"] } } }, "the creation of Pods"],
    [{ webhook: { reinvocationPolicy: "Never" } }, "no plugin of this webhook changes objects"],
    [{ webhook: except({}).entry, ...nodes }, "no plugin of this webhook reviews objects in namespaces"],
    [{ ...labels({ team: "a" }), ...nodes }, "no plugin of this webhook reviews Namespaces"],
    [{ hook: { scope: "Cluster" } }, "has the scope"],
    [{ hook: { on: { "v1/pods": ["CREATE", "CONNECT"] } } }, "only subresources"],
    [{ hook: { exemptUsernames: ["system:serviceaccount:shop:*"] } }, "full username"],
    [{ hook: { exemptUsernames: ["system:masters"] } }, "full username"],
    [{ hook: { objectLabel: "protected=true" } }, "key of a label"],
    [{ hook: { objectLabel: () => "" } }, "key of a label"],
    [{ hook: { objectLabel: "a".repeat(64) } }, "key of a label"],
    [{ hook: { objectLabel: ["a"] } }, "key of a label"],
    [{ hook: { objectLabel: "a", on: { "v1/pods/exec": ["CONNECT"] } } }, "a hook without objectLabel"],
    [{ hook: { objectLabel: "a", on: { "v1/pods/eviction": ["CREATE"] } } }, "a hook without objectLabel"],
    [{ hook: { objectLabel: "a", on: { "v1/pods/*": ["*"] } } }, "a hook without objectLabel"],
    [{ hook: { objectLabel: "a", on: { "example.com/v1/widgets/scale": ["UPDATE"] } } }, "a hook without objectLabel"],
    [{ hook: { mustReceive: { namespaces: ["team-*"] } } }, "without wildcards"],
    [{ hook: { mustReceive: { resources: ["leases"] } } }, "on does not select it"],
    [{ hook: { on: { "apps/v1/*": ["CREATE"] }, mustReceive: { resources: ["leases"] } } }, "on does not select it"],
    [{ read: { namespaces: ["team-*"] } }, "without wildcards"],
    [{ read: { names: ["tls-*"] } }, "without wildcards"],
    [{ read: { labelSelector: "a=b,a=c" } }, "contradict"],
  ];
  for (const [settings, message] of rejected) {
    it(`rejects ${JSON.stringify(settings)}`, async () => {
      expect(await findIssues(settings)).to.include(message);
    });
  }

  for (const settings of [
    { ...except({ namespace: "legacy-", until: "2020-01-01" }), ...nodes },
    except({ namespace: "*-old", name: "system:*" }),
    except({}),
    except({ name: undefined, until: "2020-01-01" }),
    when("has(object.spec.namespaceObject) || object.?namespaceObject.hasValue() || has(object.\n  namespaceObject)"),
    when(`request.name in ['namespaceObject', "\\" namespaceObject", """a " namespaceObject"""]`),
    when("// namespaceObject is null here\nobject.items.all(namespaceObjects, namespaceObjects != null)"),
    labels({ "example.com/Team": "" }),
    { webhook: { podTemplates: "off", reinvocationPolicy: "IfNeeded", namespaceSelector: {} }, ...nodes },
    { webhook: except({ until: "2020-01-01" }).entry, ...nodes },
    { ...labels({ team: "a" }), hook: { on: { "v1/namespaces/status": ["UPDATE"] } } },
    when("request.operation in ['CREATE', 'UPDATE'] && request.kind.kind != 'Pod'"),
    { hook: { objectLabel: "example.com/A_b", on: { "*/*/*": ["*"], "v1/pods/status": ["UPDATE"] } } },
    { hook: { exemptUsernames: ["system:serviceaccount:shop:deployer", "system:node:a"] } },
    { hook: { on: { "v1/namespaces/status": ["UPDATE"] }, mustReceive: { resources: ["namespaces"] } } },
    { hook: { on: { "*/*/*": ["CREATE"] }, mustReceive: { resources: ["leases"] } } },
    { read: { labelSelector: "a,a!=b,c in (d, e),c notin (d)" } },
  ]) {
    it(`accepts ${JSON.stringify(settings)}`, async () => {
      expect(await findIssues(settings)).to.equal("");
    });
  }
});

describe("a setting of a webhook that only one of its plugins uses", () => {
  const pods = definePlugin({ name: "pods", validate: { on: { "v1/pods": ["CREATE"] }, handle() {} } })();
  const other = definePlugin({ name: "nodes", validate: { on: { "v1/nodes": ["UPDATE"] }, handle() {} } })();
  const webhook = { podTemplates: "deny", plugins: [other, pods] } as const;
  const listPointers = (options: WebhookOptions) =>
    loadWebhooks({ "a.example.com": options }).then(
      () => [],
      ({ issues }: ConfigurationError) => issues.map(({ pointer }) => pointer),
    );

  it("is accepted, even if a command selects only the other plugin", async () => {
    expect(await listPointers(webhook)).to.deep.equal([]);
    expect(await listPointers(withPlugins(webhook, [other]))).to.deep.equal([]);
  });

  it("is not reported if the plugin that uses it is invalid", async () => {
    const plugins = [other, { plugin: pods, timeoutSeconds: 0 }];
    expect(await listPointers({ ...webhook, plugins })).to.deep.equal([
      "/webhooks/a.example.com/plugins/1/timeoutSeconds",
    ]);
  });

  it("is rejected if the plugin that uses it isn't configured at all", async () => {
    const pointers = await listPointers(withPlugins({ ...webhook, plugins: [other] }, [other]));
    expect(pointers).to.deep.equal(["/webhooks/a.example.com/podTemplates"]);
  });
});

describe("podTemplates for a plugin that exempts controllers", () => {
  const pods = { on: { "v1/pods": ["CREATE"] }, handle() {} } as const;
  const exempting = { ...pods, exemptUsernames: SYSTEM_CONTROLLERS };
  const listIssues = (hooks: object[], webhook: object, entry?: object) => {
    const plugin = definePlugin({ name: "rules", validate: hooks as never })();
    return loadWebhooks({ "a.example.com": { ...webhook, plugins: [{ plugin, ...entry }] } }).then(
      () => "",
      ({ issues }: ConfigurationError) => issues.map(({ pointer, message }) => `${pointer}: ${message}`).join("\n"),
    );
  };
  const deny = { podTemplates: "deny" };

  it("is rejected, whether it's inherited or not", async () => {
    expect(await listIssues([exempting], deny)).to.match(/plugins\/0: .*exemptUsernames.*podTemplates: off/);
    expect(await listIssues([exempting], {}, { podTemplates: "warn" })).to.include("plugins/0/podTemplates: ");
  });

  it("is rejected if the other hooks validate only updates", async () => {
    const updates = { ...pods, on: { "v1/pods": ["UPDATE"], "apps/v1/deployments": ["UPDATE"] } };
    expect(await listIssues([exempting, updates], deny)).to.include("podTemplates has no effect");
  });

  it("can be turned off for that plugin", async () => {
    expect(await listIssues([exempting], deny, { podTemplates: "off" })).to.equal("");
  });

  for (const [reason, hooks] of Object.entries({
    "another hook validates all Pods": [exempting, pods],
    "another hook validates Deployments": [exempting, { ...pods, on: { "apps/v1/deployments": ["CREATE"] } }],
    "the hook validates all resources, like tenancy's": [{ ...exempting, on: { "*/*/*/*": ["*"] } }],
    "one controller isn't exempt": [
      { ...pods, exemptUsernames: SYSTEM_CONTROLLERS.filter((name) => !name.endsWith(":job-controller")) },
    ],
  })) {
    it(`is accepted if ${reason}`, async () => {
      expect(await listIssues(hooks, deny)).to.equal("");
    });
  }
});
