import type { KubernetesObject } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { bareInstallation, fullInstallation, plainInstallation } from "../../test/installations.ts";
import { createManifests } from "../manifests/manifests.ts";
import { objectLabels } from "../manifests/objects/metadata.ts";
import { describe as describeObject, findTool, getResource, MANIFEST_RESOURCES, selectOwn } from "./own-objects.ts";

const server = { name: "hook", namespace: "hooks" };
const create = (kind: string, name: string, namespace?: string, fields = {}): KubernetesObject => ({
  apiVersion: "v1",
  kind,
  metadata: { name, namespace, labels: objectLabels(server) },
  ...fields,
});
const boundTo = (namespace: string, name = "hook") => ({ subjects: [{ kind: "ServiceAccount", name, namespace }] });

describe("the server's own objects", () => {
  it("have exactly the kinds that the manifests can have", () => {
    const objects = createManifests(fullInstallation).filter(({ kind }) => kind !== "Namespace");
    expect([...new Set(objects.map(({ kind }) => kind))]).to.have.members(Object.keys(MANIFEST_RESOURCES));
    for (const object of objects) expect(getResource(object)).to.match(new RegExp(`^${object.apiVersion}/[a-z]+$`));
  });

  it("include every object of the manifests, except the Namespace", () => {
    for (const installation of [fullInstallation, plainInstallation, bareInstallation]) {
      const objects = createManifests(installation) as KubernetesObject[];
      expect(selectOwn(objects, installation)).to.deep.equal(objects.filter(({ kind }) => kind !== "Namespace"));
    }
  });

  it("include a ConfigMap with kustomize's hash", () => {
    expect(selectOwn([create("ConfigMap", "hook-config-g2hkmt4bcd", "hooks")], server)).to.have.length(1);
  });

  it("exclude objects with copied labels, and objects with other labels", () => {
    const labels = { ...objectLabels(server), "app.kubernetes.io/managed-by": "Helm" };
    const objects = [
      create("Service", "hook-metrics", "hooks"),
      create("Service", "hook-rollout", "hooks"),
      create("ConfigMap", "hook", "hooks"),
      create("ConfigMap", "hook-config-production", "hooks"),
      { ...create("Service", "hook"), metadata: { name: "hook", namespace: "hooks", labels } },
    ];
    expect(selectOwn(objects, server)).to.deep.equal([]);
  });

  it("exclude a binding that names another namespace or only users, and its role", () => {
    const objects = [
      create("ClusterRole", "hook"),
      create("ClusterRoleBinding", "hook", undefined, boundTo("other")),
      create("Role", "hook", "team"),
      create("RoleBinding", "hook", "team", boundTo("team", "app")),
      create("Role", "hook", "copy"),
      create("RoleBinding", "hook", "copy", { subjects: [{ kind: "User", name: "amy" }] }),
      create("Role", "hook", "shared"),
      create("RoleBinding", "hook", "shared", boundTo("hooks")),
    ];
    expect(selectOwn(objects, server).map(describeObject)).to.deep.equal([
      "Role shared/hook",
      "RoleBinding shared/hook",
    ]);
  });
});

describe("findTool", () => {
  it("recognizes the marks of Helm, Argo CD and Flux", () => {
    const find = (metadata: object) => findTool({ ...create("Deployment", ""), metadata: { name: "a", ...metadata } });
    expect(find({ annotations: { "meta.helm.sh/release-name": "a" } })).to.match(/^Helm manages/);
    expect(find({ annotations: { "argocd.argoproj.io/tracking-id": "a" } })).to.match(/^Argo CD manages/);
    expect(find({ labels: { "kustomize.toolkit.fluxcd.io/name": "a" } })).to.match(/^Flux manages/);
    expect(find({ annotations: { "kustomize.toolkit.fluxcd.io/prune": "disabled" } })).to.equal(undefined);
  });
});
