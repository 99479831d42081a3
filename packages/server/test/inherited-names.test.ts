// Plugins receive ordinary objects, so `labels[key]` finds an inherited function if the key is `constructor`.
import { generateKeyPairSync } from "node:crypto";
import type { KubernetesObject, Plugin } from "@gatewright/core";
import { admit, createFakeCluster, creates, deletes, updates } from "@gatewright/testing";
import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import { parse } from "yaml";
import { loadMocks, readRecipeFile, names as recipes } from "../../../examples/recipes/test/recipes.ts";
import { type Example, readPolicies } from "../../../extras/policies/test/policies.ts";

type Factory = (config?: object) => Plugin;

interface Scenario {
  settings: { config?: object | undefined; webhook?: object | undefined };
  cluster: KubernetesObject[];
  request: { object: KubernetesObject; oldObject?: KubernetesObject | undefined; isDeletion?: boolean; user?: string };
}

const INHERITED = Object.getOwnPropertyNames(Object.prototype);
const PARTS: (keyof Scenario)[] = ["settings", "cluster", "request"];
/** Fields in which users choose the keys or the values. */
const FREE_FORM = /^(?:config|name|namespace|user|key|image|labels|matchLabels|annotations|data|limits|fieldsV1)$/;

function listNames(value: unknown, isFreeForm = false): string[] {
  if (typeof value === "string") return isFreeForm ? [value] : [];
  if (Array.isArray(value)) return value.flatMap((item) => listNames(item, isFreeForm));
  return Object.entries(value ?? {}).flatMap(([key, member]) => [
    ...(isFreeForm ? [key] : []),
    ...listNames(member, isFreeForm || FREE_FORM.test(key)),
  ]);
}

function rename(scenario: Scenario, parts: typeof PARTS, from: string, to: string): Scenario {
  const renamed = { ...scenario };
  for (const part of parts) {
    renamed[part] = JSON.parse(JSON.stringify(scenario[part]).replaceAll(JSON.stringify(from), JSON.stringify(to)));
  }
  return renamed;
}

async function review(plugin: Factory, { settings, cluster, request }: Scenario): Promise<string> {
  const { object, oldObject, isDeletion, user = "alice" } = request;
  const configured = plugin(settings.config);
  const { allowed, status, patches, warnings, errors } = await admit(
    {
      "a.example.com": {
        ...settings.webhook,
        plugins: [{ plugin: configured, services: await loadMocks(configured) }],
      },
    },
    isDeletion
      ? deletes(object, { user })
      : oldObject
        ? updates(oldObject, object, { user })
        : creates(object, { user }),
    { cluster: createFakeCluster({ objects: cluster }) },
  );
  const causes = errors.map(({ cause }) => String(cause));
  return JSON.stringify({ allowed, message: causes.length > 0 ? causes : status?.message, patches, warnings });
}

/** Checks that renaming a key or a value to an inherited name has the same result as renaming it to a harmless one. */
async function assertNamesAreData(plugin: Factory, scenarios: Scenario[]): Promise<void> {
  // An invalid scenario would be rejected under both names, and so pass without running the plugin.
  for (const scenario of scenarios) await review(plugin, scenario);
  const targets = scenarios.flatMap((scenario) =>
    [...new Set(listNames(scenario))].map((from) => ({ scenario, from })),
  );
  const renamings = fc.record({
    target: fc.constantFrom(...targets),
    parts: fc.subarray(PARTS, { minLength: 1 }),
    name: fc.constantFrom(...INHERITED),
  });
  const property = fc.property(renamings, async ({ target: { scenario, from }, parts, name }) => {
    // Change only the last letter, so that both names match the same patterns and sort alike.
    const harmless = name.replace(/[a-z](?=_*$)/, "q");
    const reviewAs = (to: string) => review(plugin, rename(scenario, parts, from, to)).catch(String);
    // Some plugins report a name in lowercase.
    const expected = (await reviewAs(harmless))
      .replaceAll(harmless, name)
      .replaceAll(harmless.toLowerCase(), name.toLowerCase());
    expect(await reviewAs(name)).to.equal(expected);
  });
  // Always try `constructor`, the only inherited name that's also a valid DNS label.
  const examples = targets.map((target) => [{ target, parts: PARTS, name: "constructor" }] as never);
  await fc.assert(property, { examples, numRuns: examples.length + 20 });
}

function createNamespace(metadata: object = {}): KubernetesObject {
  // In a new namespace, the decision of namespace-quota would depend on the clock.
  const creationTimestamp = "2020-01-01T00:00:00Z";
  return { apiVersion: "v1", kind: "Namespace", metadata: { name: "example", creationTimestamp, ...metadata } };
}

function toScenarios(example: Example): Scenario[] {
  const { config, namespaceLabels: labels = {}, existing = [], allowed = [], denied = [], changed = [] } = example;
  const complete = (object: KubernetesObject): KubernetesObject => ({
    ...object,
    metadata: { ...(object.kind !== "Namespace" && { namespace: "example" }), ...object.metadata },
  });
  const cluster = [createNamespace({ labels }), ...existing.map(complete)];
  const applied = [...allowed, ...[...denied, ...changed].flatMap(({ apply }) => apply ?? [])].map((object) => ({
    object: complete(object),
    oldObject: cluster.find(({ kind, metadata }) => kind === object.kind && metadata.name === object.metadata.name),
  }));
  const deleted = denied.flatMap(({ delete: object }) =>
    object ? { object: complete(object), isDeletion: true } : [],
  );
  return [...applied, ...deleted].map((request) => ({ settings: { config }, cluster, request }));
}

async function load(path: string): Promise<Factory> {
  return (await import(`../../../${path}.ts`)).default;
}

const loadPlugin = (name: string) => load(`packages/plugin-${name}/src/index`);
const readRecipe = (name: string) => parse(readRecipeFile(`${name}.example.yaml`)) as Example;
const policies = await readPolicies();
const pod = {
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "web", namespace: "example", labels: { app: "shop" } },
  spec: { containers: [{ name: "main", image: "nginx" }] },
};

describe("handling of Object.prototype names, such as constructor", () => {
  for (const { name, plugin, example } of policies) {
    it(`treats them as data in the policy ${name}`, () => assertNamesAreData(plugin, toScenarios(example)));
  }

  for (const name of recipes) {
    it(`treats them as data in the recipe ${name}`, async () => {
      await assertNamesAreData(await load(`examples/recipes/src/${name}`), toScenarios(readRecipe(name)));
    });
  }

  it("treats them as data in required-labels, if the label is missing", async () => {
    const unlabeled = { ...pod, metadata: { name: "web" } };
    const example = { config: { labels: { team: ["*"] } }, allowed: [pod] };
    const scenarios = [example, { ...example, existing: [unlabeled] }].flatMap(toScenarios);
    await assertNamesAreData(await load("extras/policies/src/objects/required-labels"), scenarios);
  });

  it("treats them as data in team-limits, if the team has no limit", async () => {
    const scenarios = toScenarios({ ...readRecipe("team-limits"), namespaceLabels: { team: "search" } });
    await assertNamesAreData(await load("examples/recipes/src/team-limits"), scenarios);
  });

  it("treats them as data in run-as-nonroot and the selectors of its webhook", async () => {
    const selectors = [
      { matchLabels: { app: "shop" } },
      { matchExpressions: [{ key: "absent", operator: "Exists" }] },
      { matchExpressions: [{ key: "absent", operator: "DoesNotExist" }] },
    ];
    const cluster = [createNamespace({ labels: { app: "shop" } })];
    const scenarios = selectors
      .flatMap((selector) => [{ objectSelector: selector }, { namespaceSelector: selector }])
      .map((webhook) => ({ settings: { webhook }, cluster, request: { object: pod } }));
    await assertNamesAreData(await loadPlugin("run-as-nonroot"), scenarios);
  });

  it("treats them as data in namespace-quota", async () => {
    const config = { rules: [{ match: { labelSelector: "plan" }, quota: { pods: 1 } }] };
    const scenarios = [{ plan: "small" }, {}].flatMap((namespaceLabels) =>
      toScenarios({ config, namespaceLabels, allowed: [pod, createNamespace({ labels: { team: "shop" } })] }),
    );
    await assertNamesAreData(await loadPlugin("namespace-quota"), scenarios);
  });

  it("treats them as data in image-signatures", async () => {
    const keys = generateKeyPairSync("ec", { namedCurve: "P-256" });
    const signedBy = [{ publicKey: keys.publicKey.export({ type: "spki", format: "pem" }) }];
    const config = { rules: [{ images: ["127.0.0.1:1/shop"], signedBy }] };
    const plugin = await load("extras/plugin-image-signatures/src/index");
    await assertNamesAreData(plugin, toScenarios({ config, allowed: [pod] }));
  });

  it("treats them as data in etcd-leader-guard, for a Pod that isn't a member", async () => {
    const config = { clusters: [{ name: "main", namespace: "example", members: { "etcd-0": "http://127.0.0.1:1" } }] };
    await assertNamesAreData(await loadPlugin("etcd-leader-guard"), [
      { settings: { config }, cluster: [createNamespace(), pod], request: { object: pod, isDeletion: true } },
    ]);
  });

  const manage = (fieldsV1: object) => [{ manager: "gatewright-namespace-tenancy", operation: "Apply", fieldsV1 }];
  const changes = {
    "adds a protected label with an allowed value": { labels: { plan: "small" } },
    "adds a protected label with another value": { labels: { plan: "large" } },
    "forges managedFields": { managedFields: manage({ forged: {} }) },
  };
  for (const [title, change] of Object.entries(changes)) {
    it(`treats them as data in namespace-tenancy, if an owner ${title}`, async () => {
      const config = { allowedNames: ["*"], protectedKeys: ["plan"], allowedValues: { plan: ["small"] } };
      const annotations = { "tenancy.gatewright.dev/owners": '["alice"]' };
      const metadata = { labels: {}, annotations, managedFields: manage({ "f:metadata": {} }) };
      const oldObject = createNamespace(metadata);
      const request = { oldObject, object: createNamespace({ ...metadata, ...change }), user: "alice" };
      const cluster = [createNamespace({ name: "kube-system" }), oldObject];
      await assertNamesAreData(await loadPlugin("namespace-tenancy"), [{ settings: { config }, cluster, request }]);
    });
  }
});
