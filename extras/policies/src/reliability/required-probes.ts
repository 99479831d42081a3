import { definePlugin, matchesGlob } from "@gatewright/core";
import { toText } from "../shapes.ts";

export default definePlugin({
  name: "required-probes",
  description: "Containers have the required probes",
  config: {
    type: "object",
    additionalProperties: false,
    properties: {
      probes: {
        description: "The probes that each container needs. Your list replaces the default.",
        type: "array",
        minItems: 1,
        items: { enum: ["readinessProbe", "livenessProbe", "startupProbe"] },
        default: ["readinessProbe"],
      },
      ignoredContainers: {
        description: "Containers that need no probes, such as `istio-*`. A `*` matches any characters.",
        type: "array",
        items: {
          type: "string",
          pattern: "^[a-z0-9*-]+$",
          errorMessage: "must be a container name or a wildcard pattern such as istio-*",
        },
        default: [],
      },
    },
  },
  checkConfig({ ignoredContainers }) {
    if (!ignoredContainers.some((pattern) => /^\*+$/.test(pattern))) return [];
    return [{ path: ["ignoredContainers"], message: "must not match all containers" }];
  },
  validate: {
    on: { "v1/pods": ["CREATE"] },
    handle({ object: { spec } }, { config, deny }) {
      // Job Pods, identified by their restart policy, don't need probes.
      if (spec.restartPolicy !== "Always") return;
      for (const [index, container] of (spec.containers ?? []).entries()) {
        if (config.ignoredContainers.some((pattern) => matchesGlob(pattern, container.name))) continue;
        for (const probe of config.probes.filter((name) => container[name] === undefined)) {
          const field = `spec.containers[${index}].${probe}`;
          deny(`the container ${toText(container.name)} needs this probe`, { field });
        }
      }
    },
  },
});
