import {
  type DeepReadonly,
  definePlugin,
  hasChanged,
  type KubernetesObject,
  SYSTEM_CONTROLLERS,
  type UserInfo,
} from "@gatewright/core";

/** Argo CD sets this annotation to `APPLICATION:GROUP/KIND:NAMESPACE/NAME`. */
const TRACKING_ID = "argocd.argoproj.io/tracking-id";
const ARGO_CD_USERNAME = "system:serviceaccount:argocd:argocd-application-controller";
/** KEDA scales from and to zero itself. Its namespace depends on how it was installed. */
const AUTOSCALER_USERNAMES = ["keda", "kube-system", "openshift-keda"].map(
  (namespace) => `system:serviceaccount:${namespace}:keda-operator`,
);

/** Returns the protected fields. Controllers change the status, finalizers and other annotations. */
function getProtectedFields(object: DeepReadonly<KubernetesObject>) {
  const { labels, annotations, ownerReferences } = object.metadata;
  // Exempt controllers act on these two fields for any user: the garbage collector deletes an object
  // whose owners are gone, and the Deployment controller rolls back to any matching ReplicaSet.
  const triggers = [ownerReferences, annotations?.["deprecated.deployment.rollback.to"]];
  const metadata = { labels, id: annotations?.[TRACKING_ID], triggers };
  return { ...object, metadata, status: undefined };
}

/** Returns why the user must not change the object, or undefined if they may. */
function getDenial({ kind, metadata }: DeepReadonly<KubernetesObject>, user: DeepReadonly<UserInfo>) {
  if (user.groups?.includes("on-call")) return undefined;
  const { name = "", namespace = "", annotations } = metadata;
  const id = annotations?.[TRACKING_ID];
  // A forged request can have nested lists here, which are very expensive to convert to text.
  if ([kind, namespace, name].some((text) => typeof text !== "string")) throw new TypeError("expected a string");
  // Like Argo CD, ignore a copied object that still has the original's tracking ID.
  if (!id?.endsWith(`/${kind}:${namespace}/${name}`)) return undefined;
  const [application = ""] = id.split(":");
  return `the Argo CD application ${application} manages ${name}: change it in Git`;
}

export default definePlugin({
  name: "protect-argo-cd",
  reads: { "apps/v1/deployments": { cache: false }, "apps/v1/statefulsets": { cache: false } },
  validate: [
    {
      on: {
        "apps/v1/deployments": ["UPDATE", "DELETE"],
        "apps/v1/statefulsets": ["UPDATE", "DELETE"],
        "v1/services": ["UPDATE", "DELETE"],
        "v1/configmaps": ["UPDATE", "DELETE"],
      },
      exemptUsernames: [ARGO_CD_USERNAME, ...SYSTEM_CONTROLLERS],
      handle(request, { deny }) {
        const denial = getDenial(request.oldObject, request.userInfo);
        if (denial !== undefined && hasChanged(request, getProtectedFields)) deny(denial);
      },
    },
    {
      on: { "apps/v1/deployments/scale": ["UPDATE"], "apps/v1/statefulsets/scale": ["UPDATE"] },
      exemptUsernames: [ARGO_CD_USERNAME, ...AUTOSCALER_USERNAMES, ...SYSTEM_CONTROLLERS],
      async handle(request, { cluster, deny }) {
        if (!hasChanged(request, ({ spec }) => spec.replicas ?? 0)) return;
        // `kubectl scale` sends a Scale object, which lacks the workload's annotations.
        const { resource, name, namespace, userInfo } = request;
        const key = resource.resource === "deployments" ? "apps/v1/deployments" : "apps/v1/statefulsets";
        const workload = await cluster.get(key, name, { namespace });
        const denial = workload && getDenial(workload, userInfo);
        if (denial !== undefined) deny(denial);
      },
    },
  ],
});
