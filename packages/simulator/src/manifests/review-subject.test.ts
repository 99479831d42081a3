import { expect } from "chai";
import { describe, it } from "mocha";
import { createAdmissionChain } from "../chain/admission-chain.ts";
import { createGivenCluster } from "../cluster/given-cluster.ts";
import { createSubjects } from "./create-subjects.ts";
import { reviewSubjects } from "./review-subject.ts";

/** Reviews the first manifest, without any plugins. */
async function reviewFirst(manifests: object[], stored: object[] = []) {
  const [objects = [], given = []] = [manifests, stored].map((list) => list.map((object) => ({ object })));
  const cluster = createGivenCluster("gatewright", "default");
  const subjects = createSubjects({ objects, given, namespace: "shop" }, cluster, []);
  for await (const [, review] of reviewSubjects(subjects, { chain: createAdmissionChain([], []), cluster, given }))
    return review;
  throw new Error("nothing was reviewed");
}

describe("reviewSubjects(subjects, options)", () => {
  const claim = { apiVersion: "v1", kind: "PersistentVolumeClaim", metadata: { name: "a" }, spec: {} };
  const annotations = { "storageclass.kubernetes.io/is-default-class": "true" };
  const defaultClass = (name: string, creationTimestamp?: string) => ({
    apiVersion: "storage.k8s.io/v1",
    kind: "StorageClass",
    metadata: { name, annotations, ...(creationTimestamp && { creationTimestamp }) },
  });

  it("applies the ServiceAccount in the input to a workload's Pods, instead of the stored one", async () => {
    const spec = { template: { spec: { containers: [{ name: "a", image: "a:1" }] } } };
    const job = { apiVersion: "batch/v1", kind: "Job", metadata: { name: "a" }, spec };
    const account = { apiVersion: "v1", kind: "ServiceAccount", metadata: { name: "default" } };
    const getPodSpec = async (...manifests: object[]) =>
      (await reviewFirst([job, ...manifests], [account])).pods?.object?.["spec"];
    expect(await getPodSpec()).to.have.property("volumes");
    expect(await getPodSpec({ ...account, automountServiceAccountToken: false })).not.to.have.property("volumes");
  });

  it("chooses the newest of several default classes, and then the first by name", async () => {
    const [older, newer] = ["2024-01-01T00:00:00Z", "2025-01-01T00:00:00Z"];
    const stored = [defaultClass("a", older), defaultClass("c", newer), defaultClass("b", newer)];
    expect((await reviewFirst([claim], stored)).object).to.have.nested.property("spec.storageClassName", "b");
    const { object } = await reviewFirst([claim, defaultClass("d")], stored);
    expect(object).to.have.nested.property("spec.storageClassName", "d");
  });

  it("doesn't set the default class of a claim that already exists", async () => {
    const stored = { ...claim, metadata: { name: "a", namespace: "shop", uid: "1" } };
    const { object } = await reviewFirst([claim, defaultClass("a")], [stored]);
    expect(object).not.to.have.nested.property("spec.storageClassName");
  });
});
