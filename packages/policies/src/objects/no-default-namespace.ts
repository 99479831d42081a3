import { definePlugin } from "@gatewright/core";

const KUBERNETES =
  /^system:(?:apiserver|kube-controller-manager|kube-scheduler|node:.+|serviceaccount:kube-system:.+)$/;

/**
 * Controllers write the events of cluster-scoped objects into this namespace. Older controllers in the namespace still
 * need Leases. The API server does not store the reviews.
 */
const IGNORED = ["events", "leases", "localsubjectaccessreviews"];

/** The Secret that Helm creates for an upgrade or a rollback. The one of the installation ends with `.v1`. */
const HELM_UPGRADE = /^sh[.]helm[.]release[.]v1[.].+[.]v([2-9]|[1-9][0-9]+)$/;

export default definePlugin({
  name: "no-default-namespace",
  description: "Users cannot create objects in the default namespace",
  validate: {
    on: { "*/*/*": ["CREATE"] },
    scope: "Namespaced",
    handle({ namespace, object, resource, userInfo }, { deny }) {
      if (namespace !== "default" || KUBERNETES.test(userInfo.username ?? "")) return;
      if (IGNORED.includes(resource.resource)) return;
      // Objects that predate the policy still need their Pods, certificates and the like.
      if (object.metadata.ownerReferences?.length) return;
      if (object.kind === "Secret" && HELM_UPGRADE.test(object.metadata.name ?? "")) return;
      deny("objects are not allowed in the default namespace: set another metadata.namespace, or use --namespace");
    },
  },
});
