import { clone, type KubernetesObject, type Plugin } from "@gatewright/core";
import { createFakeCluster, createPipeline, creates, updates } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import customResource from "../src/custom-resource.ts";
import namePattern from "../src/name-pattern.ts";
import protectArgoCd from "../src/protect-argo-cd.ts";
import reserveHosts from "../src/reserve-hosts.ts";
import uniqueValues from "../src/unique-values.ts";

/**
 * Converting nested lists to a string or a number copies their text once per level, and the watchdog can't interrupt
 * that. Converting this list throws an error that the test can recognize.
 */
const UNCONVERTIBLE = [{ toString: null }];

const annotations = {
  "argocd.argoproj.io/tracking-id": "shop:/Service:default/web",
  "external-dns.alpha.kubernetes.io/hostname": "a.example.com",
};
const metadata = { name: "web", namespace: "default", annotations };
const service = { apiVersion: "v1", kind: "Service", metadata };
const CASES: [Plugin, KubernetesObject][] = [
  [
    customResource(),
    { apiVersion: "example.com/v1", kind: "Database", metadata, spec: { tier: "production", replicas: 1 } },
  ],
  [namePattern(), { apiVersion: "v1", kind: "Namespace", metadata: { name: "web" } }],
  [protectArgoCd(), service],
  [reserveHosts(), { apiVersion: "networking.k8s.io/v1", kind: "Ingress", metadata, spec: { rules: [{ host: "a" }] } }],
  [uniqueValues(), service],
];

/** Returns a copy of a value for each of its fields, with `UNCONVERTIBLE` in that field. */
function forgeEachField(value: unknown): unknown[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, member]) =>
    [UNCONVERTIBLE, ...forgeEachField(member)].map((forged) => Object.assign(clone(value), { [key]: forged })),
  );
}

describe("recipes, with requests that no API server sends", () => {
  for (const [plugin, object] of CASES) {
    it(`never converts a list to a string or a number in ${plugin.definition.name}`, async () => {
      const webhooks = { "a.example.com": { plugins: [plugin] } };
      const pipeline = await createPipeline({ webhooks, cluster: createFakeCluster(), reconcile: false });
      const requests = forgeEachField(object).flatMap((forged) => [
        Object.assign(creates(object), { object: forged }),
        Object.assign(updates(object, object), { oldObject: forged }),
      ]);
      const reviews = [...pipeline.reviewers.values()].flatMap(({ review }) =>
        requests.map((request) => review(request)),
      );
      const outcomes = await Promise.all(reviews);
      await pipeline.close();
      const errors = outcomes.flatMap((outcome) => outcome.errors.map(({ cause }) => String(cause)));
      expect(errors.filter((error) => error.includes("Cannot convert object"))).to.deep.equal([]);
    });
  }
});
