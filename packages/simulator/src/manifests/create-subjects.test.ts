import { asArray, getPath } from "@gatewright/core/k8s";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createGivenCluster } from "../cluster/given-cluster.ts";
import { parseManifests } from "../yaml/parse-manifests.ts";
import { createSubjects } from "./create-subjects.ts";

function toRequest(object: object) {
  const options = { objects: [{ object }], given: [], namespace: "shop" };
  return createSubjects(options, createGivenCluster("gatewright", "default"), [])[0]?.request;
}

describe("createSubjects", () => {
  it("treats an empty namespace as unset, as kubectl does", () => {
    const metadata = { name: "a", namespace: "" };
    expect(toRequest({ apiVersion: "v1", kind: "ConfigMap", metadata })).to.include({ namespace: "shop" });
    expect(toRequest({ apiVersion: "example.com/v1", kind: "ClusterIssuer", metadata })).not.to.have.any.keys(
      "namespace",
    );
  });

  it("rejects a namespace that isn't a string, instead of using the default", () => {
    const objects = parseManifests("a.yaml", "apiVersion: v1\nkind: Secret\nmetadata:\n  name: a\n  namespace: 1");
    const options = { objects, given: [], namespace: "shop" };
    const [subject] = createSubjects(options, createGivenCluster("gatewright", "default"), []);
    expect(subject?.validationError?.message).to.equal("metadata.namespace must be a string, not a number");
    expect(subject?.validationError?.place?.line).to.equal(5);
  });

  it("keeps a stored key named constructor in an update", () => {
    const object = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a", namespace: "shop" }, data: {} };
    const data = Object.fromEntries(Object.getOwnPropertyNames(Object.prototype).map((key) => [key, "kept"]));
    const options = { objects: [{ object }], given: [{ object: { ...object, data } }], namespace: "shop" };
    const [subject] = createSubjects(options, createGivenCluster("gatewright", "default"), []);
    expect(subject?.request.object).to.deep.include({ data });
  });

  it("gives both Pods of an update the Pod-level requests that the API server has stored", () => {
    const limits = { memory: "1Gi" };
    const spec = { resources: { limits }, containers: [{ name: "a", image: "a" }] };
    const objects = [{ object: { apiVersion: "v1", kind: "Pod", metadata: { name: "a" }, spec } }];
    const options = { objects, given: objects, namespace: "shop" };
    const [subject] = createSubjects(options, createGivenCluster("gatewright", "default"), []);
    for (const key of ["object", "oldObject"]) {
      expect(getPath(subject?.request, key, "spec", "resources"), key).to.deep.equal({ limits, requests: limits });
    }
  });

  function update(type: object, stored: object[], applied: object[], metadata: object = {}) {
    const toSource = (containers: object[], fields: object) => ({
      object: { ...type, metadata: { name: "a", namespace: "shop", ...fields }, spec: { containers } },
    });
    const options = { objects: [toSource(applied, {})], given: [toSource(stored, metadata)], namespace: "shop" };
    const [subject] = createSubjects(options, createGivenCluster("gatewright", "default"), []);
    return asArray(getPath(subject?.request.object, "spec", "containers"));
  }

  it("replaces a custom resource's list in an update, but keeps the defaults of its items", () => {
    const stored = [{ name: "a", size: "default" }, { name: "b" }];
    const containers = update({ apiVersion: "example.com/v1", kind: "Widget" }, stored, [{ name: "a" }]);
    expect(containers).to.deep.equal([{ name: "a", size: "default" }]);
  });

  it("keeps a container that the manifest lacks, unless Helm, Flux or Argo CD may have applied it", () => {
    const count = (metadata: object) =>
      update({ apiVersion: "v1", kind: "Pod" }, [{ name: "a" }, { name: "b" }], [{ name: "a" }], metadata).length;
    const annotations = { "meta.helm.sh/release-name": "a" };
    const labels = { "kustomize.toolkit.fluxcd.io/name": "a" };
    const argo = { "argocd.argoproj.io/tracking-id": "a" };
    const recorded = { ...argo, "kubectl.kubernetes.io/last-applied-configuration": "{}" };
    const objects = [{}, { annotations: recorded }, { annotations }, { labels }, { annotations: argo }];
    expect(objects.map(count)).to.deep.equal([2, 2, 1, 1, 1]);
  });

  it("locates a field in the manifest although another client's container comes first", () => {
    const toPod = (...names: string[]) =>
      `apiVersion: v1\nkind: Pod\nmetadata: { name: a }\nspec:\n  containers:\n${names.map((name) => `  - { name: ${name}, image: a }\n`).join("")}`;
    const objects = parseManifests("a.yaml", toPod("a", "b"));
    const options = { objects, given: parseManifests("b.yaml", toPod("proxy", "a", "b")), namespace: "shop" };
    const [subject] = createSubjects(options, createGivenCluster("gatewright", "default"), []);
    const places = [0, 1, 2].map((index) => subject?.locate(`/spec/containers/${index}/image`));
    expect(places.map((place) => `${place?.line}:${place?.column}`)).to.deep.equal(["6:3", "6:23", "7:23"]);
  });

  it("resolves the resource if the version has an unusual name", () => {
    const request = toRequest({ apiVersion: "example.com/v1api20200601", kind: "Widget", metadata: { name: "a" } });
    expect(request?.resource).to.eql({ group: "example.com", version: "v1api20200601", resource: "widgets" });
  });
});
