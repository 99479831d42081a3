import { definePlugin, SYSTEM_CONTROLLERS } from "@gatewright/core";

// Anchor the pattern so that it must match the whole name.
const PATTERN = /^[a-z][a-z0-9]*-(dev|staging|prod)(-[a-z0-9]+)?$/;

export default definePlugin({
  name: "name-pattern",
  validate: {
    // Names are immutable, so existing namespaces keep working.
    on: { "v1/namespaces": ["CREATE"] },
    exemptUsernames: SYSTEM_CONTROLLERS,
    handle({ object }, { deny }) {
      const { name } = object.metadata;
      if (typeof name === "string" && PATTERN.test(name)) return;
      deny("must be TEAM-dev, TEAM-staging or TEAM-prod, with an optional suffix: shop-dev-2", {
        field: "metadata.name",
      });
    },
  },
});
