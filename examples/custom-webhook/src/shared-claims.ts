import { definePlugin } from "@gatewright/core";
import { CoreV1Api, KubeConfig, loadYaml, type V1Pod } from "@kubernetes/client-node";

/** Warns if a new Pod mounts a PersistentVolumeClaim that another Pod is using, which can keep it from starting. */
export default definePlugin({
  name: "shared-claims",
  // Gatewright can't see the calls of another client, so declare the RBAC permissions that they need.
  policyRules: [{ apiGroups: [""], resources: ["pods"], verbs: ["list"] }],
  setup() {
    const kubeConfig = new KubeConfig();
    kubeConfig.loadFromDefault();
    return { api: kubeConfig.makeApiClient(CoreV1Api) };
  },
  validate: {
    on: { "v1/pods": ["CREATE"] },
    async handle({ object, namespace }, { state: { api }, warn, log }) {
      // A handler gets the API server's JSON, while a V1Pod has Date objects for timestamps. loadYaml converts it.
      const pod = loadYaml<V1Pod>(JSON.stringify(object));
      if (getClaims(pod).length === 0) return;
      try {
        const { items } = await api.listNamespacedPod({ namespace });
        for (const claim of findSharedClaims(pod, items)) warn(`another Pod is using the claim "${claim}"`);
      } catch (error) {
        // An uncaught error would reject the Pod, which is too much for a missing warning.
        log.warn({ err: error }, "failed to list Pods");
      }
    },
  },
});

/** Returns the claims of `pod` that any of `others` is still using. */
export function findSharedClaims(pod: V1Pod, others: V1Pod[]): string[] {
  const unfinished = others.filter(({ status }) => status?.phase !== "Succeeded" && status?.phase !== "Failed");
  // A StatefulSet's simulated Pod has the name and the claims of the running Pod that it will replace.
  const name = pod.metadata?.name;
  const used = new Set(
    unfinished.filter(({ metadata }) => name === undefined || metadata?.name !== name).flatMap(getClaims),
  );
  return getClaims(pod).filter((claim) => used.has(claim));
}

function getClaims({ spec }: V1Pod): string[] {
  return (spec?.volumes ?? []).flatMap((volume) => volume.persistentVolumeClaim?.claimName ?? []);
}
