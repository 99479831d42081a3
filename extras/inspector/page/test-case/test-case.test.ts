import { runInThisContext } from "node:vm";
import { type AdmissionRequest, createWebhooks, definePlugin } from "@gatewright/core";
import { recordReviews } from "@gatewright/inspector";
import * as testing from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import type { RecordedReview } from "../../src/protocol/recorded-review.ts";
import { deniedPod } from "../../test/sample-reviews.ts";
import { createTestCases } from "./test-case.ts";

const { connects, creates, deletes, updates, PluginTester } = testing;

/** Runs the copied code as a user's test would. Returns each case with the plugin and list that its comment names. */
function evaluate(code: string) {
  const names = Object.keys(testing).join(", ");
  const create = runInThisContext(`({ ${names} }) => [${code}]`) as (all: object) => { request: AdmissionRequest }[];
  const comments = [...code.matchAll(/the list "(\w+)" in the test of the plugin (\S+)/g)];
  return create(testing).map((testCase, index) => {
    const [, list = "", plugin] = comments[index] ?? [];
    return { list, plugin, testCase };
  });
}

const pod = (spec: object = {}) => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "web", namespace: "team-a" },
  spec: { containers: [], ...spec },
});

const workload = ({ spec }: ReturnType<typeof pod>) => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "web", namespace: "team-a" },
  spec: { template: { spec } },
});
const largePod = pod({ containers: [{ name: "a" }, { name: "b" }] });

const on = { "v1/pods": ["CREATE", "UPDATE", "DELETE"] } as const;
const limits = definePlugin({
  name: "limits",
  config: {
    type: "object",
    properties: {
      containers: { type: "integer" },
      message: { type: "string", default: "too many" },
    },
    required: ["containers"],
    additionalProperties: false,
  },
  validate: {
    on,
    handle({ object, oldObject }, { config, deny }) {
      const { containers, hostname } = (object ?? oldObject).spec;
      if (hostname === "error") throw new Error("no (valid) hostname");
      // Controllers must be able to change the metadata of existing objects.
      const isSame = object !== null && containers?.length === oldObject?.spec.containers?.length;
      if (!isSame && (containers ?? []).length > config.containers) {
        deny(config.message, { field: "spec" });
      }
    },
  },
});
const owner = definePlugin({
  name: "owner",
  reads: { "v1/namespaces": ({ metadata }) => ({ owner: metadata.labels?.["owner"] }) },
  validate: {
    on,
    async handle({ namespace, operation }, { cluster, can, deny, warn }) {
      const found = await cluster.get("v1/namespaces", namespace);
      if ((await cluster.list("v1/namespaces")).length !== 3) throw new Error("not three");
      if (found?.owner !== "jane") throw new Error("not found");
      if (!(await can({ verb: "get", resource: "v1/secrets", namespace }))) throw new Error("may not");
      if (operation === "CREATE") {
        deny("one");
        deny("two", { field: "metadata" });
      } else if (operation === "UPDATE") warn("a warning");
    },
  },
});
const priority = definePlugin({
  name: "priority",
  config: {
    type: "object",
    properties: { name: { type: "string" } },
    required: ["name"],
    additionalProperties: false,
  },
  mutate: {
    on: { "v1/pods": ["CREATE"] },
    handle({ object }, { config }) {
      object.spec.priorityClassName ??= config.name;
    },
  },
});
const label = definePlugin({
  name: "label",
  reads: { "v1/configmaps": () => true },
  mutate: {
    on: { "v1/pods": ["CREATE"] },
    async handle({ object: { metadata, spec }, namespace }, { cluster, warn }) {
      if ((await cluster.list("v1/configmaps", { namespace })).length !== 1) throw new Error("none");
      if (spec.hostname) warn("a hostname");
      if (spec.priorityClassName === "low") (metadata.labels ??= {})["priority"] = "low";
    },
  },
});

const both = definePlugin({
  name: "both",
  reads: { "v1/namespaces": ({ metadata }) => metadata.name },
  mutate: {
    on: { "v1/pods": ["CREATE"] },
    handle({ object: { spec } }, { warn, audit }) {
      spec.subdomain ??= "shop";
      warn("from the mutator\nin two lines");
      audit("mutated", "yes");
    },
  },
  validate: {
    on: { "v1/pods": ["CREATE"] },
    async handle({ object: { spec }, namespace }, { cluster, deny, audit }) {
      audit("namespace", String(await cluster.get("v1/namespaces", namespace)));
      if (!spec.subdomain) deny("not mutated");
      if (spec.hostNetwork) deny("spec.hostNetwork is set", { field: "spec.hostNetwork" });
      if (spec.priorityClassName === "low") deny("spec.priorityClassName is low", { field: "spec.priorityClassName" });
    },
  },
});
let callCount = 0;
/** Does what the Pod's hostname says. */
const moody = definePlugin({
  name: "moody",
  reads: { "v1/secrets": () => "a secret" },
  writes: { "v1/configmaps": ["delete"] },
  mutate: {
    on: { "v1/pods": ["CREATE"] },
    sideEffects: "NoneOnDryRun",
    async handle({ object: { spec }, dryRun, namespace }, { cluster, deny, warn }) {
      const [variable] = spec.containers?.[0]?.env ?? [];
      if (spec.hostname === "retry") deny("not active yet", { retryAfterSeconds: 2 });
      if (spec.hostname === "count") deny(`call ${callCount++}`);
      if (spec.hostname === "fetch") throw new Error("fetch failed", { cause: new Error("refused") });
      if (spec.hostname === "secret") await cluster.list("v1/secrets");
      if (spec.hostname === "write" && !dryRun) await cluster.delete("v1/configmaps", "b", { namespace });
      if (spec.hostname === "depends" && variable?.value === "debug-1") deny("no debugging");
      if (spec.hostname === "quotes") deny(`A/B (${variable?.value}) is\nwrong`);
      if (spec.hostname === "sets" && variable) {
        variable.value = "info-1";
        warn("now info-1");
      }
    },
  },
});
const moodyPod = (hostname: string) =>
  creates(pod({ hostname, containers: [{ name: "a", env: [{ name: "LEVEL", value: "debug-1" }] }] }));
const owners = [{ apiVersion: "apps/v1", kind: "Deployment", name: "web", uid: "1", controller: true }];
const replicaSet = { ...workload(pod()), kind: "ReplicaSet", metadata: { name: "web", ownerReferences: owners } };

/** A name, a path, a request, and its expected case or a part of the reason why there is none. */
const otherScenarios: [string, string, AdmissionRequest, string | RegExp][] = [
  ["the mutation of an allowed Pod", "/mutate/both.example.com", creates(pod()), "both patches"],
  ["the mutation of a denied Pod", "/mutate/both.example.com", creates(pod({ hostNetwork: true })), "both denies"],
  ["the validation of a mutated Pod", "/check", creates(pod({ subdomain: "a" })), "both allows"],
  ["the validation of a Pod without the mutation", "/check", creates(pod({ hostname: "a" })), "both patches"],
  ["a Pod template that other plugins mutate", "/check", creates(workload(pod())), "both denies"],
  [
    "a Pod in kube-system",
    "/mutate/both.example.com",
    creates({ ...pod(), metadata: { name: "web", namespace: "kube-system" } }),
    "both patches",
  ],
  ["a Deployment's ReplicaSet", "/check", creates(replicaSet), /no plugin reviewed/],
  ["a large Pod", "/check", creates(pod({ hostname: "x".repeat(1_000_000) })), /without its objects/],
  ...Object.entries({
    retry: /asked the client to retry/,
    count: /a replay gives another result/,
    fetch: /outside its own code/,
    secret: /read from the cluster is hidden/,
    write: /wrote to the cluster/,
    depends: /a value is hidden/,
    quotes: "moody denies",
    sets: "moody patches",
    nothing: "moody allows",
  }).map(([hostname, expected]): (typeof otherScenarios)[number] => [
    `a plugin's behavior: ${hostname}`,
    "/mutate/moody.example.com",
    moodyPod(hostname),
    expected,
  ]),
];

/** The requests to record. Each expected case is a plugin, and the list of its suite that the case belongs in. */
const scenarios = [
  {
    name: "a CREATE that two plugins deny",
    path: "/validate/pods.example.com",
    request: creates(largePod),
    expectedCases: ["limits denies", "owner denies"],
  },
  {
    name: "an UPDATE that one plugin denies and another warns about",
    path: "/validate/pods.example.com",
    request: updates(pod(), largePod),
    expectedCases: ["limits denies", "owner allows"],
  },
  {
    name: "a DELETE that one plugin denies",
    path: "/validate/pods.example.com",
    request: deletes(largePod),
    expectedCases: ["limits denies"],
  },
  {
    name: "a DELETE without findings",
    path: "/validate/pods.example.com",
    request: deletes(pod()),
    expectedCases: ["limits allows"],
  },
  {
    name: "a DELETE for which a plugin throws",
    path: "/validate/pods.example.com",
    request: deletes(pod({ hostname: "error" })),
    expectedCases: ["limits errors"],
  },
  {
    name: "a Pod that two mutators change",
    path: "/mutate/pods.example.com",
    request: creates(pod()),
    expectedCases: ["priority patches", "label patches"],
  },
  {
    name: "a Pod that no mutator changes",
    path: "/mutate/pods.example.com",
    request: creates(pod({ priorityClassName: "high" })),
    expectedCases: ["priority allows"],
  },
  {
    name: "a Pod that the second mutator only warns about",
    path: "/mutate/pods.example.com",
    request: creates(pod({ priorityClassName: "high", hostname: "web" })),
    expectedCases: ["label allows"],
  },
  {
    name: "a new Pod template that two plugins deny",
    path: "/validate/pods.example.com",
    request: creates(workload(largePod)),
    expectedCases: ["limits denies", "owner denies"],
  },
  {
    name: "a changed Pod template that one plugin denies",
    path: "/validate/pods.example.com",
    request: updates(workload(largePod), workload(pod())),
    expectedCases: ["owner denies"],
  },
  {
    name: "an unenforced denial",
    path: "/validate/unenforced.example.com",
    request: creates(largePod),
    expectedCases: ["limits denies"],
  },
  {
    name: "an unenforced error",
    path: "/validate/unenforced.example.com",
    request: creates(pod({ hostname: "error" })),
    expectedCases: ["limits errors"],
  },
  {
    name: "an unenforced patch",
    path: "/mutate/unenforced.example.com",
    request: creates(pod()),
    expectedCases: ["priority patches"],
  },
  ...otherScenarios.map(([name, path, request, expected]) => ({ name, path, request, expectedCases: [expected] })),
];

// The reviews are recorded while this file loads, because the suites at its end are generated from them.
const recorded: RecordedReview[] = [];
const namespace = { metadata: { name: "team-a", labels: { owner: "jane" } } };
const webhooks = await createWebhooks(
  recordReviews(
    {
      webhooks: {
        "pods.example.com": {
          podTemplates: "warn",
          plugins: [limits({ containers: 1 }), owner(), priority({ name: "low" }), label()],
        },
        "both.example.com": {
          podTemplates: "deny",
          paths: { mutate: "/mutate/both.example.com", validate: "/check" },
          disableDefaultExclusions: ["kube-system"],
          plugins: [both()],
        },
        "moody.example.com": { plugins: [moody()] },
        "unenforced.example.com": {
          enforcement: "warn",
          plugins: [limits({ containers: 0 }), priority({ name: "new" }), label()],
        },
      },
      cluster: () =>
        testing.createFakeCluster({
          can: () => true,
          objects: [
            { apiVersion: "v1", kind: "Namespace", ...namespace },
            { apiVersion: "v1", kind: "Secret", metadata: { name: "a", namespace: "team-a" } },
            { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a", namespace: "team-a" } },
          ],
        }),
      log: "silent" as const,
    },
    (review) => recorded.push(review),
  ),
);
async function send(path: string, request: AdmissionRequest): Promise<RecordedReview> {
  await webhooks.review(path, request);
  return JSON.parse(JSON.stringify(recorded.pop())) as RecordedReview;
}
const copies: { name: string; cases: ReturnType<typeof evaluate>; reasons: readonly string[] }[] = [];
for (const { name, path, request } of scenarios) {
  const review = await send(path, request);
  const { code, reasons } = await createTestCases(review, (to, sent) => send(to, { ...sent, dryRun: true }));
  copies.push({ name, cases: evaluate(code), reasons });
}
await webhooks.close();

describe("createTestCases(review, send)", () => {
  const requests = {
    "a CREATE by a user with groups": creates(pod(), { user: "jane", groups: ["developers"] }),
    "an UPDATE of a subresource": updates(pod(), pod({ a: 1 }), { subResource: "status" }),
    "a DELETE with options": deletes(pod(), { options: { gracePeriodSeconds: 0 } }),
    "a CONNECT": connects(pod(), { subResource: "exec", options: { command: ["sh"] } }),
    "a dry run": creates(pod(), { dryRun: true }),
    "a cluster-scoped object": creates({ apiVersion: "v1", kind: "Node", metadata: { name: "n" } }),
    "a custom resource": creates(
      { apiVersion: "example.com/v1", kind: "Policy", metadata: { name: "p" } },
      { resource: "policies", namespace: "" },
    ),
  };
  it("returns code that creates the recorded request", async () => {
    for (const [name, request] of Object.entries(requests)) {
      const review = deniedPod({ request });
      const copy = evaluate((await createTestCases(review, async () => review)).code)[0]?.testCase.request;
      expect({ ...copy, uid: request.uid }, name).to.deep.equal(request);
    }
  });

  for (const [index, { name, cases, reasons }] of copies.entries()) {
    it(`returns the cases, or the reason why there are none, for ${name}`, () => {
      const expected = scenarios[index]?.expectedCases ?? [];
      const caseNames = cases.map(({ plugin, list }) => `${plugin} ${list}`);
      expect(caseNames, reasons.join()).to.deep.equal(expected.filter((item) => typeof item === "string"));
      expect(reasons.join()).to.match(expected.find((item) => item instanceof RegExp) ?? /^$/);
    });
  }
});

// These suites fail if a copied case does not pass with its plugin.
for (const [name, plugin] of Object.entries({ limits, owner, priority, label, both, moody })) {
  const cases = copies.flatMap((copy) => copy.cases).filter((testCase) => testCase.plugin === name);
  const suite: Record<string, object[]> = {};
  for (const { list, testCase } of cases) (suite[list] ??= []).push(testCase);
  const acceptedFindings = {
    limits: { eviction: "The plugin only provides a denied DELETE to copy." },
    owner: { "no pair": "The plugin denies every new object." },
  }[name];
  PluginTester.run(`copied test cases of ${name}`, plugin as never, { ...suite, acceptedFindings } as never);
}
