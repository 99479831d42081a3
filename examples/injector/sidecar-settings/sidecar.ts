import { definePlugin } from "@gatewright/core";

const SETTINGS = "sidecar-settings";

export default definePlugin({
  name: "sidecar",
  reads: {
    "v1/configmaps": {
      ownNamespace: true,
      names: [SETTINGS],
      keep: ({ data }) => ({ image: data?.["image"]?.trim() ?? "" }),
    },
  },
  mutate: {
    on: { "v1/pods": ["CREATE"] },
    async handle({ object: { metadata, spec } }, { cluster, deny }) {
      if (metadata.labels?.["example.com/ship-logs"] !== "true" || spec.os?.name === "windows") return;
      const containers = [...(spec.initContainers ?? []), ...(spec.containers ?? [])];
      if (containers.some(({ name }) => name === "log-shipper")) return;

      const { namespace } = cluster;
      const settings = await cluster.get("v1/configmaps", SETTINGS, { namespace });
      if (!settings?.image) return deny(`set "image" in the ConfigMap ${namespace}/${SETTINGS}`);

      const hasPodResources = Boolean(spec.resources?.requests ?? spec.resources?.limits);
      spec.initContainers ??= [];
      spec.initContainers.unshift({
        name: "log-shipper",
        image: settings.image,
        restartPolicy: "Always",
        resources: hasPodResources ? {} : { limits: { cpu: "100m", memory: "64Mi" } },
        securityContext: {
          runAsNonRoot: true,
          runAsUser: 65532,
          allowPrivilegeEscalation: false,
          capabilities: { drop: ["ALL"] },
          seccompProfile: { type: "RuntimeDefault" },
        },
      });
    },
  },
});
