import { definePlugin } from "@gatewright/core";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { useTestBed } from "./test-fixture.ts";

/** Maximum content of a ConfigMap. kube-apiserver encodes each `<` with six bytes. */
const LARGEST = "<".repeat(2 ** 20);

const seen: string[] = [];
const on = {
  "v1/configmaps": ["CREATE", "UPDATE", "DELETE"],
  "v1/pods": ["CREATE", "UPDATE", "DELETE"],
} as const;
const recordRequests = definePlugin({
  name: "record-requests",
  validate: {
    on,
    sideEffects: "None",
    handle({ operation, object, oldObject }) {
      const { metadata } = object ?? oldObject ?? {};
      if (metadata?.name !== "kube-root-ca.crt") seen.push(`${operation} ${metadata?.name}`);
    },
  },
});

const podWithArguments = (count: number) => ({
  metadata: { name: "arguments" },
  spec: { containers: [{ name: "a", image: "a", args: Array.from({ length: count }, () => "") }] },
});

describe("the largest objects that Kubernetes stores, under a webhook with failurePolicy Fail", () => {
  const bed = useTestBed();
  before(async () => {
    await bed.serve([recordRequests()], { failurePolicy: "Fail" });
  });

  it("can be created, updated, and deleted with their namespace", async () => {
    const namespace = "large-objects";
    const namespacePath = `/api/v1/namespaces/${namespace}`;
    const { plane } = bed;
    expect((await plane.request("/api/v1/namespaces", { body: { metadata: { name: namespace } } })).status).to.equal(
      201,
    );
    const configMap = { metadata: { name: "largest" }, data: { text: LARGEST } };
    const created = await plane.request(`${namespacePath}/configmaps`, { body: configMap });
    expect(created.status, JSON.stringify(created.body).slice(0, 500)).to.equal(201);
    const changed = { ...configMap, data: { text: `>${LARGEST.slice(1)}` } };
    const updated = await plane.request(`${namespacePath}/configmaps/largest`, {
      method: "PUT",
      body: changed,
    });
    expect(updated.status, JSON.stringify(updated.body).slice(0, 500)).to.equal(200);
    await plane.request(namespacePath, { method: "DELETE" });
    await waitUntil(async () => (await plane.request(namespacePath)).status === 404, {
      what: "the namespace is deleted",
    });
    // The webhook is also called for Pods of other suites.
    const ours = seen.filter((line) => line.endsWith(" largest"));
    expect(ours).to.deep.equal(["CREATE largest", "UPDATE largest", "DELETE largest"]);
  });

  it("can have 250,000 values", async () => {
    const pods = `/api/v1/namespaces/${bed.namespace}/pods`;
    const created = await bed.plane.request(pods, { body: podWithArguments(250_000) });
    expect(created.status, JSON.stringify(created.body).slice(0, 500)).to.equal(201);
    const pod = created.body as { metadata: object };
    const updated = await bed.plane.request(`${pods}/arguments`, {
      method: "PUT",
      body: { ...pod, metadata: { ...pod.metadata, labels: { changed: "yes" } } },
    });
    expect(updated.status, JSON.stringify(updated.body).slice(0, 500)).to.equal(200);
    expect((await bed.plane.request(`${pods}/arguments`, { method: "DELETE" })).status).to.equal(200);
  });
});

const group = "large.example.com";
const definition = {
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: `trees.${group}` },
  spec: {
    group,
    scope: "Namespaced",
    names: { kind: "Tree", plural: "trees", singular: "tree" },
    versions: [
      {
        name: "v1",
        served: true,
        storage: true,
        schema: {
          openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true },
        },
      },
    ],
  },
};

describe("an object that is too complex to review, under a webhook with failurePolicy Ignore", () => {
  const bed = useTestBed();

  it("cannot be created or changed, and an existing one keeps its finalizers until it's repaired", async () => {
    const { plane } = bed;
    const definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    expect((await plane.request(definitions, { body: definition })).status).to.equal(201);
    const trees = `/apis/${group}/v1/namespaces/${bed.namespace}/trees`;
    await waitUntil(async () => (await plane.request(trees)).status === 200, {
      what: "the custom resource is served",
    });
    const finalizers = ["example.com/one", "example.com/two"];
    const deep = JSON.parse(`${'{"a":'.repeat(1_100)}1${"}".repeat(1_100)}`) as object;
    const create = (name: string) =>
      plane.request(trees, {
        body: {
          apiVersion: `${group}/v1`,
          kind: "Tree",
          metadata: { name, finalizers },
          deep,
        },
      });
    const deleted: string[] = [];
    const recordDeletions = definePlugin({
      name: "record-deletions",
      validate: {
        on: { [`${group}/v1/trees`]: ["CREATE", "UPDATE", "DELETE"] },
        handle({ operation, oldObject }) {
          if (operation === "DELETE") deleted.push(String(oldObject?.metadata?.name));
        },
      },
    });
    expect((await create("old")).status).to.equal(201);
    await bed.serve([recordDeletions()], { failurePolicy: "Ignore" });
    const { status, body } = await create("new");
    expect(status).to.equal(403);
    expect(body.message).to.include("too complex to review: it has more than 1000 levels");

    const patch = async (metadata: object, fields = {}) => {
      const contentType = "application/merge-patch+json";
      const change = { method: "PATCH", contentType, body: { metadata, ...fields } };
      return (await plane.request(`${trees}/old`, change)).status;
    };
    expect(await patch({ annotations: { changed: "yes" } })).to.equal(403);
    expect(await patch({ finalizers: finalizers.slice(1) })).to.equal(403);
    expect((await plane.request(`${trees}/old`, { method: "DELETE" })).status).to.equal(200);
    expect(deleted).to.include("old");
    expect(await patch({}, { deep: null })).to.equal(200);
    expect(await patch({ finalizers: null })).to.equal(200);
    expect((await plane.request(`${trees}/old`)).status).to.equal(404);
  });
});
