import { definePlugin } from "@gatewright/core";
import { toText } from "../shapes.ts";

/** Kubernetes' own components: the control plane, the kubelets, and the service accounts in kube-system. */
const SYSTEM_USER =
  /^system:(?:apiserver|kube-controller-manager|kube-scheduler|node:.+|serviceaccount:kube-system:.+)$/;

/**
 * These stay allowed: controllers write the Events of cluster-scoped objects to the default namespace, controllers that
 * already run there need Leases, and access reviews are never stored.
 */
const EXEMPT_RESOURCES = ["events", "leases", "localsubjectaccessreviews"];

/** Matches the Secret of a Helm upgrade or rollback, but not that of a new installation, which ends with `.v1`. */
const HELM_UPGRADE = /^sh[.]helm[.]release[.]v1[.].+[.]v([2-9]|[1-9][0-9]+)$/;
/** Matches the Helm hooks that run for an existing release. Helm creates their objects anew each time. */
const HELM_HOOK = /\b(?:pre|post)-(?:upgrade|rollback|delete)\b/;

export default definePlugin({
  name: "no-default-namespace",
  description: "Prevents accidental creation of objects in the default namespace",
  validate: {
    on: { "*/*/*": ["CREATE"] },
    scope: "Namespaced",
    handle({ namespace, object, resource, userInfo }, { deny }) {
      if (namespace !== "default" || SYSTEM_USER.test(userInfo.username ?? "")) return;
      if (EXEMPT_RESOURCES.includes(resource.resource)) return;
      // Allow dependents, because objects that predate the policy still need their Pods, certificates and the like.
      if (object.metadata.ownerReferences?.length) return;
      // Helm stores each revision in a new Secret, so releases that predate the policy need this to be upgraded.
      if (object.kind === "Secret" && HELM_UPGRADE.test(toText(object.metadata.name ?? ""))) return;
      if (HELM_HOOK.test(toText(object.metadata.annotations?.["helm.sh/hook"] ?? ""))) return;
      deny("objects are not allowed in the default namespace: set another metadata.namespace, or use --namespace");
    },
  },
});
