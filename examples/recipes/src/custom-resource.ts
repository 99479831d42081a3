import { definePlugin, type KubernetesObject } from "@gatewright/core";

// Only the fields that the plugin reads. A field is optional unless the CRD requires it.
interface Database extends KubernetesObject {
  spec?: { tier?: string; replicas?: number };
}

declare module "@gatewright/core" {
  interface Kinds {
    "example.com/v1/databases": Database;
  }
}

export default definePlugin({
  name: "custom-resource",
  validate: {
    on: { "example.com/v1/databases": ["CREATE", "UPDATE"] },
    handle({ object, oldObject }, { deny }) {
      const { tier, replicas = 1 } = object.spec ?? {};
      const { tier: oldTier, replicas: oldReplicas = 1 } = oldObject?.spec ?? {};
      if (tier !== "production") return;
      // The operator must be able to update older Databases, for example to remove its finalizer.
      const minimum = oldTier === tier && typeof oldReplicas === "number" ? Math.min(oldReplicas, 3) : 3;
      if (typeof replicas === "number" && replicas >= minimum) return;
      deny("a production database needs at least 3 replicas", { field: "spec.replicas" });
    },
  },
});
