import { definePlugin } from "@gatewright/core";

/** Denies Deployments with one replica, which is the default. */
export default definePlugin({
  name: "replica-policy",
  validate: {
    on: { "apps/v1/deployments": ["CREATE", "UPDATE"] },
    handle({ object }, { deny }) {
      if (object.spec?.replicas === 1) deny("one replica is too few", { field: "spec.replicas" });
    },
  },
});
