import { definePlugin, type LabelSelector, type Logger, matchesLabelSelector } from "@gatewright/core";
import { admit, createPipeline, creates, type Pipeline, updates } from "@gatewright/testing";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { belongsTo, configMap, createCluster, namespace } from "../../test/objects.ts";
import namespaceTenancy from "../index.ts";
import { ROLE_BINDINGS } from "../reads.ts";

const ENFORCE = "pod-security.kubernetes.io/enforce";
const NAME_LABEL = "kubernetes.io/metadata.name";

type Operator = NonNullable<LabelSelector["matchExpressions"]>[number]["operator"];

const select = (key: string, operator: Operator, ...values: string[]) => ({
  matchExpressions: [{ key, operator, ...(values.length > 0 && { values }) }],
});
const toLabels = (level: string | undefined) => (level === undefined ? {} : { [ENFORCE]: level });
const owned = (labels: object) => namespace("team-a", belongsTo(["alice"]), { labels });
const podPolicy = definePlugin({ name: "pod-policy", validate: { on: { "v1/pods": ["CREATE"] }, handle() {} } });

describe("namespace-tenancy beside a webhook with a namespaceSelector", () => {
  const resources: { close(): Promise<void> }[] = [];
  afterEach(async () => {
    for (const resource of resources.splice(0)) await resource.close();
  });

  async function start(namespaceSelector: LabelSelector, config: Partial<Parameters<typeof namespaceTenancy>[0]> = {}) {
    const cluster = createCluster();
    const webhooks = {
      "tenancy.example.com": { plugins: [namespaceTenancy({ allowedNames: ["*"], ...config })] },
      "pods.example.com": { plugins: [podPolicy()], namespaceSelector },
    };
    const pipeline = await createPipeline({ webhooks, cluster, reconcile: false });
    resources.push(pipeline, cluster);
    return { pipeline, cluster };
  }

  /** Returns the Pod Security levels that alice can set, which must be the same in new and existing namespaces. */
  async function listSettableLevels(pipeline: Pipeline): Promise<string[]> {
    const settable: string[] = [];
    for (const level of ["privileged", "baseline", "restricted"]) {
      const created = await admit(pipeline, creates(owned(toLabels(level))));
      const updated = await admit(pipeline, updates(owned({}), owned(toLabels(level))));
      expect(updated.allowed, level).to.equal(created.allowed);
      if (created.allowed) settable.push(level);
    }
    return settable;
  }

  const bothLevels = { allowedValues: { [ENFORCE]: ["baseline", "restricted"] } };
  for (const [description, selector, settableByDefault, settableOfBoth] of [
    ["without the label", select(ENFORCE, "DoesNotExist"), [], []],
    ["with the label", select(ENFORCE, "Exists"), ["restricted"], ["baseline", "restricted"]],
    ["that aren't restricted", select(ENFORCE, "NotIn", "restricted"), [], ["baseline"]],
    ["that aren't privileged", select(ENFORCE, "NotIn", "privileged"), ["restricted"], ["baseline", "restricted"]],
    ["that are privileged", select(ENFORCE, "In", "privileged"), ["restricted"], ["baseline", "restricted"]],
    ["that are baseline", select(ENFORCE, "In", "baseline"), ["restricted"], ["baseline"]],
    ["by matchLabels", { matchLabels: { [ENFORCE]: "restricted" } }, ["restricted"], ["restricted"]],
    ["by another label", select("plan", "DoesNotExist"), ["restricted"], ["baseline", "restricted"]],
  ] as const) {
    it(`allows only values that can't bypass a webhook for namespaces ${description}`, async () => {
      expect(await listSettableLevels((await start(selector)).pipeline)).to.deep.equal(settableByDefault);
      const { pipeline } = await start(selector, bothLevels);
      expect(await listSettableLevels(pipeline)).to.deep.equal(settableOfBoth);

      const levels = [undefined, "privileged", "baseline", "restricted"].map(toLabels);
      for (const before of levels.filter((labels) => matchesLabelSelector(selector, labels))) {
        for (const after of levels.filter((labels) => !matchesLabelSelector(selector, labels))) {
          const { status } = await admit(pipeline, updates(owned(before), owned(after)));
          expect(status?.message, JSON.stringify([before, after])).to.include("this key is protected");
        }
      }
    });
  }

  it("denies a value that would bypass a webhook once an administrator adds another label", async () => {
    const { pipeline } = await start({ matchLabels: { stage: "prod" }, ...select(ENFORCE, "DoesNotExist") });
    expect(await listSettableLevels(pipeline)).to.deep.equal([]);
  });

  async function startWithTiers(allowedTiers: string[]) {
    const warnings: unknown[] = [];
    const log: Logger = {
      debug() {},
      info() {},
      error() {},
      child: () => log,
      warn: (fields) => warnings.push(fields),
    };
    const cluster = createCluster();
    const webhooks = {
      "tenancy.example.com": {
        plugins: [namespaceTenancy({ allowedNames: ["*"], allowedValues: { tier: allowedTiers } })],
      },
      "dev.example.com": { plugins: [podPolicy()], namespaceSelector: { matchLabels: { tier: "dev" } } },
      "prod.example.com": { plugins: [podPolicy()], namespaceSelector: select("tier", "In", "prod") },
    };
    const pipeline = await createPipeline({ webhooks, cluster, reconcile: false, log });
    resources.push(pipeline, cluster);
    return { pipeline, warnings };
  }

  it("logs the allowed values that tenants can't use at startup", async () => {
    expect((await startWithTiers(["dev", "prod"])).warnings).to.deep.equal([
      { label: "tier", value: "dev", bypassedWebhooks: ["prod.example.com"] },
      { label: "tier", value: "prod", bypassedWebhooks: ["dev.example.com"] },
    ]);
    expect((await startWithTiers(["prod"])).warnings).to.deep.equal([]);
  });

  it("names the webhook that an allowed value would bypass", async () => {
    const { pipeline } = await startWithTiers(["dev", "prod"]);
    for (const request of [creates(owned({ tier: "dev" })), updates(owned({}), owned({ tier: "dev" }))]) {
      expect((await admit(pipeline, request)).status?.message).to.match(
        /this key is protected, and although this value is in allowedValues, it would bypass webhook prod.example.com$/,
      );
    }
  });

  it("names the webhooks that select namespaces by a protected label", async () => {
    const { pipeline } = await startWithTiers(["prod"]);
    for (const request of [creates(owned({ tier: "test" })), updates(owned({ tier: "prod" }), owned({}))]) {
      expect((await admit(pipeline, request)).status?.message).to.match(
        /this key is protected, and is in the namespaceSelector of webhook dev.example.com, prod.example.com$/,
      );
    }
  });

  it("allows an annotation with the key of a selected label", async () => {
    const { pipeline } = await start(select(ENFORCE, "DoesNotExist"));
    const annotated = namespace("team-a", { ...belongsTo(["alice"]), [ENFORCE]: "restricted" });
    expect((await admit(pipeline, updates(owned({}), annotated))).allowed).to.equal(true);
  });

  it("doesn't let tenants or provisioners create a namespace that the webhook excludes", async () => {
    const { pipeline } = await start(select(NAME_LABEL, "NotIn", "cert-manager"), { provisioners: ["portal"] });
    for (const user of ["alice", "portal"]) {
      const { status } = await admit(pipeline, creates(namespace("cert-manager", belongsTo(["alice"])), { user }));
      expect(status?.message, user).to.include("its name is reserved");
    }
    expect((await admit(pipeline, creates(namespace("team-a")))).allowed).to.equal(true);
  });

  it("lets tenants create a namespace that the webhook selects by name", async () => {
    const { pipeline } = await start(select(NAME_LABEL, "In", "team-a"));
    expect((await admit(pipeline, creates(namespace("team-a")))).allowed).to.equal(true);
  });

  for (const [name, description] of [
    ["team-a", "an administrator has excluded from the webhook"],
    ["internal", "is named after a DNS suffix"],
  ] as const) {
    it(`keeps protecting a tenant's namespace that ${description}`, async () => {
      const { pipeline, cluster } = await start(select(NAME_LABEL, "NotIn", "team-a"));
      const options = { fieldManager: "test" };
      const before = await cluster.create("v1/namespaces", namespace(name), options);
      const after = { ...before, metadata: { ...before.metadata, annotations: belongsTo(["alice"]) } };
      expect((await admit(pipeline, updates(before, after, { groups: ["system:masters"] }))).allowed).to.equal(true);
      await cluster.update("v1/namespaces", after, options);
      await pipeline.reconcile();
      expect((await cluster.list(ROLE_BINDINGS, { namespace: name })).items).to.have.length(1);
      const { status } = await admit(pipeline, creates(configMap(name), { user: "mallory" }));
      expect(status?.message).to.include("is not a member");
    });
  }
});
