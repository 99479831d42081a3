import { clone, definePlugin } from "@gatewright/core";

const SIDECAR_NAME = "log-shipper";
// Keep the requests equal to the limits, or a Guaranteed Pod becomes Burstable.
const RESOURCES = { requests: { cpu: "100m", memory: "64Mi" }, limits: { cpu: "100m", memory: "64Mi" } };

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
      // The API server rejects a Windows Pod with the Linux-only `securityContext` below.
      if (spec.os?.name === "windows") return;
      // Stay idempotent: the API server may reinvoke a mutator, and users copy Pods.
      const containers = [...(spec.initContainers ?? []), ...(spec.containers ?? [])];
      if (containers.some(({ name }) => name === SIDECAR_NAME)) return;
      const hasPodResources = Boolean(spec.resources?.requests ?? spec.resources?.limits);
      spec.initContainers ??= [];
      spec.initContainers.unshift({
        name: SIDECAR_NAME,
        image: config.image,
        // This makes the init container a native sidecar.
        restartPolicy: "Always",
        // A ResourceQuota can require resources. If the Pod sets its own, the sidecar has to fit into those.
        resources: hasPodResources ? {} : clone(RESOURCES),
        // Pod Security can require these settings.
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
