import type { AdmissionRequest } from "@gatewright/core";
import { formatYaml } from "@gatewright/simulator/yaml";
import { connects, creates, deletes, evicts, updates } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { editRequest } from "./edit-request.ts";

const metadata = { name: "web", namespace: "shop" };
const containers = [{ name: "web", image: "nginx", env: [{ name: "A", value: "(removed)" }] }];
const pod = { apiVersion: "v1", kind: "Pod", metadata, spec: { containers } };

const edit = (request: AdmissionRequest, change: object) =>
  editRequest({ request, text: formatYaml({ ...(request.object ?? request.oldObject), ...change }) });

describe("editRequest({ request, text })", () => {
  const asRoot = { spec: { containers, securityContext: { runAsUser: "0" } } };

  it("rejects a field of the wrong type at its line", () => {
    const text = formatYaml({ ...pod, ...asRoot });
    const line = text.split("\n").findIndex((content) => content.includes("runAsUser")) + 1;
    expect(() => editRequest({ request: creates(pod), text }))
      .to.throw("spec.securityContext.runAsUser must be a number, not a string")
      .with.property("line", line);
  });

  it("rejects a wrong type in the object of a DELETE, and after a hidden value", () => {
    expect(() => edit(deletes(pod), asRoot)).to.throw("runAsUser must be a number");
    const hidden = creates({ ...pod, spec: { hostNetwork: "(removed)", containers } });
    expect(() => edit(hidden, { spec: { hostNetwork: "(removed)", ...asRoot.spec } })).to.throw("runAsUser must be");
  });

  it("rejects another kind or version than the request's", () => {
    expect(() => edit(creates(pod), { kind: "ConfigMap", spec: undefined })).to.throw(
      "line 2, column 7: a request for a Pod in v1 cannot contain a ConfigMap in v1",
    );
    expect(() => edit(creates(pod), { apiVersion: "example.com/v1" })).to.throw("line 1");
    expect(() => edit(evicts(pod), pod)).to.throw("cannot contain a Pod");
  });

  it("rejects metadata that isn't a map, and a Pod without containers", () => {
    expect(() => edit(creates(pod), { metadata: 5 })).to.throw("metadata must be a map");
    expect(() => edit(creates(pod), { spec: {} })).to.throw("spec.containers is required");
  });

  const recorded: Record<string, AdmissionRequest> = {
    "a Secret": creates({ apiVersion: "v1", kind: "Secret", metadata, data: { key: "(removed)" } }),
    "a DELETE of a collection": deletes(pod, { name: "" }),
    "a CONNECT": connects(pod, { subResource: "exec", options: { command: ["sh"] } }),
    "an Eviction": evicts(pod),
    "a status update": updates(pod, pod, { subResource: "status" }),
    "a custom resource": creates({ apiVersion: "example.com/v1", kind: "Widget", metadata, spec: { size: "1" } }),
    "a field of a newer Kubernetes": creates({ ...pod, spec: { containers, future: { a: 1 } } }),
    "a version that our Kubernetes lacks": creates({ apiVersion: "batch/v1beta1", kind: "CronJob", metadata }),
    "a shortened review": { ...creates(pod), object: { apiVersion: "v1", kind: "Pod", metadata: { name: "" } } },
    "a Pod that a mutator has yet to complete": creates({ ...pod, spec: {} }),
    "a text like a variable": creates({ ...pod, spec: { containers, hostname: ["$", "{HOST}"].join("") } }),
  };
  for (const [title, request] of Object.entries(recorded)) {
    it(`accepts ${title}, also after an edit`, () => {
      expect(edit(request, {})).to.deep.equal(request);
      const edited = edit(request, { added: 1 });
      expect(edited.object ?? edited.oldObject).to.have.property("added", 1);
      expect([edited.name, edited.namespace]).to.deep.equal([request.name, request.namespace]);
    });
  }

  it("sets the name and the namespace as the API server does", () => {
    const getNames = ({ name, namespace, object }: AdmissionRequest) => [name, namespace, object?.metadata?.namespace];
    const moved = { metadata: { name: "b", namespace: "other" } };
    const role = { apiVersion: "rbac.authorization.k8s.io/v1", kind: "ClusterRole", metadata: { name: "a" } };
    const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: "a" } };
    expect(getNames(edit(creates(pod), moved))).to.deep.equal(["b", "other", "other"]);
    expect(getNames(edit(creates(pod), { metadata: { name: "b" } }))).to.deep.equal(["b", "shop", "shop"]);
    expect(getNames(edit(creates(role), moved))).to.deep.equal(["b", undefined, undefined]);
    expect(getNames(edit(creates(namespace), moved))).to.deep.equal(["b", "b", undefined]);
  });
});
