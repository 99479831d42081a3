import { runInThisContext } from "node:vm";
import { type AdmissionRequest, createWebhooks, definePlugin } from "@gatewright/core";
import { recordReviews } from "@gatewright/inspector";
import * as testing from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import type { RecordedReview } from "../src/recorded-review.ts";
import { deniedPod } from "../test/sample-reviews.ts";
import { toTestCases } from "./test-case.ts";

const { connects, creates, deletes, updates, PluginTester } = testing;

/** Runs the copied code as a user's test would. Returns each case with the plugin and list that its comment names. */
function evaluate(review: RecordedReview) {
  const code = toTestCases(review);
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
            { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a", namespace: "team-a" } },
          ],
        }),
      log: "silent" as const,
    },
    (review) => recorded.push(review),
  ),
);
for (const { path, request } of scenarios) await webhooks.review(path, request);
await webhooks.close();

describe("toTestCases(review)", () => {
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
  it("returns code that creates the recorded request", () => {
    for (const [name, request] of Object.entries(requests)) {
      const copy = evaluate(deniedPod({ request }))[0]?.testCase.request;
      expect({ ...copy, uid: request.uid }, name).to.deep.equal(request);
    }
  });

  it("returns a case for each plugin that denied, changed, warned or failed, otherwise for the first one", () => {
    const actual = recorded.map((review, index) => ({
      name: scenarios[index]?.name,
      cases: evaluate(review).map(({ plugin, list }) => `${plugin} ${list}`),
    }));
    expect(actual).to.deep.equal(scenarios.map(({ name, expectedCases }) => ({ name, cases: expectedCases })));
  });
});

// These suites fail if a copied case does not pass with its plugin.
for (const [name, plugin] of Object.entries({ limits, owner, priority, label })) {
  const cases = recorded.flatMap((review) => evaluate(review)).filter((testCase) => testCase.plugin === name);
  const suite: Record<string, object[]> = {};
  for (const { list, testCase } of cases) (suite[list] ??= []).push(testCase);
  const acceptedFindings = {
    limits: { eviction: "The plugin only provides a denied DELETE to copy." },
    owner: { "no pair": "The plugin denies every new object." },
  }[name];
  PluginTester.run(`copied test cases of ${name}`, plugin as never, { ...suite, acceptedFindings } as never);
}
