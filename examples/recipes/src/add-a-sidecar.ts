import { definePlugin } from "@gatewright/core";

const NAME = "log-shipper";

export default definePlugin({
  name: "add-a-sidecar",
  config: {
    type: "object",
    additionalProperties: false,
    required: ["image"],
    properties: { image: { type: "string" } },
  },
  mutate: {
    // An update cannot add a container.
    on: { "v1/pods": ["CREATE"] },
    handle({ object: { metadata, spec } }, { config }) {
      if (metadata.labels?.["example.com/ship-logs"] !== "true") return;
      // The API server can call a mutator twice, and users create copies of Pods.
      const all = [...(spec.initContainers ?? []), ...(spec.containers ?? [])];
      if (all.some(({ name }) => name === NAME)) return;
      spec.initContainers ??= [];
      spec.initContainers.unshift({
        name: NAME,
        image: config.image,
        restartPolicy: "Always",
        // A ResourceQuota can require resources, and Pod Security this securityContext.
        resources: {
          requests: { cpu: "10m", memory: "64Mi" },
          limits: { cpu: "200m", memory: "64Mi" },
        },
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
