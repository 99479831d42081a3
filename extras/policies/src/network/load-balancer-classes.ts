import { definePlugin, hasChanged, matchesGlob } from "@gatewright/core";
import { toText } from "../shapes.ts";

export default definePlugin({
  name: "load-balancer-classes",
  description: "Services use only allowed load balancer classes",
  config: {
    type: "object",
    additionalProperties: false,
    required: ["classes"],
    properties: {
      classes: {
        description:
          "Allowed values of `loadBalancerClass`. A `*` matches any characters. " +
          "An empty list allows no load balancers.",
        type: "array",
        items: {
          type: "string",
          pattern: "^([a-z0-9*.-]+/)?[\\w*.-]+$",
          errorMessage: "must be a class name, optionally with * wildcards",
        },
        examples: [["example.com/internal"]],
      },
      allowDefault: {
        description: "Allows load balancers without a class, which the cloud provider creates.",
        type: "boolean",
        default: false,
      },
    },
  },
  validate: {
    on: { "v1/services": ["CREATE", "UPDATE"] },
    handle(request, { config, deny }) {
      const { object } = request;
      // The class is immutable, so check it only when a Service becomes a load balancer.
      if (object.spec?.type !== "LoadBalancer" || !hasChanged(request, ({ spec }) => spec?.type)) return;
      const { loadBalancerClass: className } = object.spec;
      const isAllowed =
        className === undefined
          ? config.allowDefault
          : config.classes.some((pattern) => matchesGlob(pattern, className ?? ""));
      if (isAllowed) return;
      const alternatives = config.classes.join(", ") || "another type of Service";
      deny(`${toText(className ?? "a Service without a class")} is not allowed: use ${alternatives}`, {
        field: "spec.loadBalancerClass",
      });
    },
  },
});
