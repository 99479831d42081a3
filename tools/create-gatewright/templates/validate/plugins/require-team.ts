import { definePlugin, hasChanged } from "@gatewright/core";

/** Denies each Deployment without the label `team`. */
export default definePlugin({
  name: "require-team",
  validate: {
    on: { "apps/v1/deployments": ["CREATE", "UPDATE"] },
    handle(request, { deny }) {
      // Controllers must be able to update objects that predate this plugin.
      if (!hasChanged(request, ({ metadata }) => metadata.labels?.["team"])) return;
      if (!request.object.metadata.labels?.["team"]) {
        deny("the label is required", { field: "metadata.labels[team]" });
      }
    },
  },
});
