import { createFakeCluster, deletes, PluginTester, updates } from "@gatewright/testing";
import plugin from "./protect-argo-cd.ts";

const configMap = (currency: string, metadata = {}) => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: {
    name: "settings",
    annotations: { "argocd.argoproj.io/tracking-id": "shop:/ConfigMap:default/settings" },
    ...metadata,
  },
  data: { currency },
});
const managed = (group: string, kind: string) => ({
  apiVersion: group === "" ? "v1" : `${group}/v1`,
  kind,
  metadata: {
    name: "settings",
    namespace: "default",
    annotations: { "argocd.argoproj.io/tracking-id": `shop:${group}/${kind}:default/settings` },
  },
});
const [stored, changed] = [configMap("EUR"), configMap("USD")];
const missingOwner = { apiVersion: "v1", kind: "Secret", name: "missing", uid: "1" };
const withRollback = { ...stored.metadata.annotations, "deprecated.deployment.rollback.to": "1" };
const message = "the Argo CD application shop manages settings: change it in Git";

const withReplicas = (kind: string, replicas: number) => ({ ...managed("apps", kind), spec: { replicas } });
const scales = (kind: string, options = {}) =>
  updates(withReplicas(kind, 1), withReplicas(kind, 2), { subResource: "scale", ...options });
const workloads = ["Deployment", "StatefulSet"].map((kind) => managed("apps", kind));

PluginTester.run(plugin, {
  cluster: () => createFakeCluster({ objects: workloads }),
  allows: [
    { name: "an emergency", request: updates(stored, changed, { groups: ["on-call"] }) },
    {
      name: "a change by Argo CD",
      request: updates(stored, changed, { serviceAccount: "argocd:argocd-application-controller" }),
    },
    { name: "scaling in an emergency", request: scales("Deployment", { groups: ["on-call"] }) },
    { name: "scaling by KEDA", request: scales("Deployment", { serviceAccount: "keda:keda-operator" }) },
    { name: "a finalizer", request: updates(stored, configMap("EUR", { finalizers: ["a.b/c"] })) },
    {
      name: "the deletion of a copy with the original's tracking ID",
      request: deletes(configMap("EUR", { name: "copy" })),
    },
  ],
  denies: [
    { request: updates(stored, changed), message },
    { request: deletes(stored), message },
    { request: deletes(managed("apps", "Deployment")), message },
    { request: deletes(managed("apps", "StatefulSet")), message },
    { request: deletes(managed("", "Service")), message },
    { request: scales("Deployment"), message },
    { request: scales("StatefulSet"), message },
    { name: "a label", request: updates(stored, configMap("EUR", { labels: { a: "b" } })), message },
    {
      name: "the annotation that makes the Deployment controller roll back",
      request: updates(stored, configMap("EUR", { annotations: withRollback })),
      message,
    },
    {
      name: "an owner reference, which makes the garbage collector delete the object",
      request: updates(stored, configMap("EUR", { ownerReferences: [missingOwner] })),
      message,
    },
    {
      name: "the removal of the annotation",
      request: updates(stored, configMap("EUR", { annotations: {} })),
      message,
    },
  ],
});
