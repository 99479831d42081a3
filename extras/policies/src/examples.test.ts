import type { KubernetesObject, Plugin } from "@gatewright/core";
import { admit, createFakeCluster, creates, deletes, updates } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { getPodTemplates, type Policy, readPolicies } from "../test/policies.ts";

const policies = await readPolicies();

/** Returns a function that reviews requests in a namespace with the existing objects of an example. */
function createReviewer({ plugin, example }: Policy) {
  const { config, existing = [], namespaceLabels: labels = {} } = example;
  const namespace = "example";
  const namespaceObject = { apiVersion: "v1", kind: "Namespace", metadata: { name: namespace, labels } };
  const complete = (object: KubernetesObject): KubernetesObject => ({
    ...object,
    metadata: { ...(object.kind !== "Namespace" && { namespace }), ...object.metadata },
  });
  const before = existing.map(complete);
  const configured = (plugin as (config?: object) => Plugin)(config);
  return async (object: KubernetesObject, isDeletion = false) => {
    const completed = complete(object);
    const { kind, metadata } = completed;
    const old = before.find((candidate) => candidate.kind === kind && candidate.metadata?.name === metadata?.name);
    const request = isDeletion ? deletes(completed) : old === undefined ? creates(completed) : updates(old, completed);
    const cluster = createFakeCluster({ objects: [namespaceObject, ...before] });
    const podTemplates = await getPodTemplates(configured);
    return admit({ "a.example.com": { podTemplates, plugins: [configured] } }, request, { cluster });
  };
}

describe("examples of the policies", () => {
  for (const policy of policies) {
    it(`returns the documented responses for ${policy.name}`, async () => {
      const review = createReviewer(policy);
      const { allowed = [], denied = [], changed = [] } = policy.example;
      for (const object of allowed) {
        const { status } = await review(object);
        expect(status?.message, object.metadata?.name).to.equal(undefined);
      }
      for (const { apply, delete: deleted, message } of denied) {
        const { status } = await review(apply ?? deleted ?? expect.fail(), apply === undefined);
        expect(status?.message).to.match(/^admission webhook "a.example.com" denied the request: /);
        expect(status?.message).to.contain(message);
      }
      for (const { apply, to } of changed) {
        expect((await review(apply)).object).to.containSubset(to);
      }
    });
  }
});
