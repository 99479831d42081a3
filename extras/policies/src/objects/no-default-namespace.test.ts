import { creates, PluginTester } from "@gatewright/testing";
import { pod } from "../../test/pod.ts";
import plugin from "./no-default-namespace.ts";

const owner = { apiVersion: "apps/v1", kind: "ReplicaSet", name: "web", uid: "1" };
const event = { apiVersion: "v1", kind: "Event", metadata: { name: "node-1.1" } };
const lease = { apiVersion: "coordination.k8s.io/v1", kind: "Lease", metadata: { name: "web" } };
const review = {
  apiVersion: "authorization.k8s.io/v1",
  kind: "LocalSubjectAccessReview",
  metadata: { name: "alice" },
};
const release = (version: number) => ({
  apiVersion: "v1",
  kind: "Secret",
  metadata: { name: `sh.helm.release.v1.web.v${version}` },
});
const hook = (events: string) => ({ ...pod(), metadata: { name: "migrate", annotations: { "helm.sh/hook": events } } });
const endpoints = { apiVersion: "v1", kind: "Endpoints", metadata: { name: "kubernetes" } };

PluginTester.run(plugin, {
  acceptedFindings: {
    "update metadata.annotations.helm.sh/hook": "The policy only prevents accidental creations.",
    "status metadata.annotations": "The policy only prevents accidental creations.",
  },
  allows: [
    { name: "the hook of a Helm upgrade", request: creates(hook("pre-install,pre-upgrade")) },
    creates(pod(), { namespace: "shop" }),
    creates(endpoints, { user: "system:apiserver" }),
    creates(event, { serviceAccount: "cert-manager:cert-manager" }),
    { request: creates(lease, { serviceAccount: "default:web" }), webhook: { disableDefaultExclusions: ["leases"] } },
    { request: creates(review, { user: "alice" }), webhook: { disableDefaultExclusions: ["reviews"] } },
    {
      name: "a Pod that is owned by a ReplicaSet",
      request: creates({ ...pod(), metadata: { name: "web", ownerReferences: [owner] } }),
    },
  ],
  denies: [
    { name: "the hook of a new Helm release", request: creates(hook("pre-install")), message: /^objects are not/ },
    {
      name: "a new Helm release",
      request: creates(release(1)),
      message: /^objects are not allowed/,
    },
    { request: creates(pod(), { namespace: "default" }), message: /^objects are not allowed/ },
    {
      name: "the user system:admin of K3s",
      request: creates(pod(), { namespace: "default", user: "system:admin" }),
      message: /^objects are not allowed/,
    },
  ],
});
