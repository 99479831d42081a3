import { type AdmissionRequest, clone, type KubernetesObject, type Plugin } from "@gatewright/core";
import { createFakeCluster, createPipeline, creates, deletes, type Pipeline, updates } from "@gatewright/testing";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { pod } from "../test/pod.ts";
import { readPolicies } from "../test/policies.ts";
import { service } from "../test/service.ts";
import podSecurity from "./pod-security/pod-security.ts";

const policies = await readPolicies();

/** Stands for nested lists. Converting it to a string or a number throws an error that the test can recognize. */
const UNCONVERTIBLE = [{ toString: null }];

const labels = { team: "shop", "gatewright.dev/protected": "true" };
const metadata = { name: "web", namespace: "default", labels, annotations: { "helm.sh/hook": "test" } };
const container = {
  lifecycle: { preStop: { sleep: { seconds: 1 }, exec: { command: ["sleep", "1"] } } },
  securityContext: { capabilities: { add: ["CHOWN"] }, procMount: "Default" },
};
const OBJECTS = [
  pod(container, { restartPolicy: "Always", terminationGracePeriodSeconds: 1, volumes: [{ name: "data" }] }),
  service({ type: "LoadBalancer", loadBalancerClass: "a", externalIPs: ["192.0.2.1"] }),
  service({ type: "NodePort", ports: { length: 1 } }),
  { apiVersion: "v1", kind: "Secret" },
  { apiVersion: "networking.k8s.io/v1", kind: "Ingress", spec: { rules: [{ host: "a.example.com" }] } },
  { apiVersion: "apps/v1", kind: "Deployment", spec: { replicas: 99, strategy: { rollingUpdate: { maxSurge: 1 } } } },
].map((object): KubernetesObject => ({ ...object, metadata }));

/** Returns a copy of a value for each of its fields, with `UNCONVERTIBLE` in that field. */
function forgeEachField(value: unknown): unknown[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, member]) =>
    [UNCONVERTIBLE, ...forgeEachField(member)].map((forged) => Object.assign(clone(value), { [key]: forged })),
  );
}

describe("the policies, with requests that no API server sends", () => {
  let pipeline: Pipeline;
  before(async () => {
    const plugins = policies.map(({ plugin, example }) => (plugin as (config?: object) => Plugin)(example.config));
    const webhooks = {
      "a.example.com": { podTemplates: "off", plugins },
      "b.example.com": { podTemplates: "off", plugins: [podSecurity({ level: "restricted", version: "v1.18" })] },
    } as const;
    pipeline = await createPipeline({ webhooks, cluster: createFakeCluster() });
  });
  after(() => pipeline.close());

  /** Skips `admit`, which rejects such requests as an API server does. */
  async function listErrors(request: AdmissionRequest, forged: object): Promise<string[]> {
    const reviewers = [...pipeline.reviewers.values()];
    const outcomes = await Promise.all(reviewers.map(({ review }) => review(clone({ ...request, ...forged }))));
    return outcomes.flatMap(({ errors }) => errors.map(({ plugin, cause }) => `${plugin}: ${String(cause)}`));
  }

  it("never converts a list to a string or a number", async () => {
    const errors = new Set<string>();
    for (const object of OBJECTS) {
      for (const forged of forgeEachField(object)) {
        const results = await Promise.all([
          listErrors(creates(object), { object: forged }),
          listErrors(updates(object, object), { object: forged }),
          listErrors(updates(object, object), { oldObject: forged }),
          listErrors(deletes(object), { oldObject: forged }),
        ]);
        for (const error of results.flat()) errors.add(error);
      }
    }
    expect([...errors].filter((error) => error.includes("Cannot convert object"))).to.deep.equal([]);
  });

  for (const [plugin, field, object] of [
    ["pod-security", "annotations", { ...pod(), metadata: { annotations: "abc" } }],
    ["pod-security", "a volume", pod({}, { volumes: ["abc"] })],
    ["default-resources", "requests", pod({}, { resources: { requests: "abc" } })],
    ["graceful-shutdown", "lifecycle", pod({ lifecycle: "abc" }, { restartPolicy: "Always" })],
  ] as const) {
    it(`fails in ${plugin} instead of expanding a string in place of ${field}`, async () => {
      expect((await listErrors(creates(pod()), { object })).join()).to.contain(`${plugin}: TypeError`);
    });
  }

  it("reads only those containers of a resized Pod that it still has", async () => {
    const oldObject = pod({}, { containers: [...pod().spec.containers, null] });
    expect(await listErrors(updates(pod(), pod(), { subResource: "resize" }), { oldObject })).to.deep.equal([]);
  });
});
