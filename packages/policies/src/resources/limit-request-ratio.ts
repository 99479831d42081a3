import { type DeepReadonly, definePlugin, type Kinds, parseQuantity } from "@gatewright/core";
import { listContainers, RESOURCE } from "../containers.ts";

export default definePlugin({
  name: "limit-request-ratio",
  description: "Container limits stay within a maximum ratio of their requests",
  config: {
    type: "object",
    additionalProperties: false,
    required: ["maxLimitRequestRatio"],
    properties: {
      maxLimitRequestRatio: {
        description: "The maximum limit-to-request ratio for each resource. Containers must set both.",
        type: "object",
        minProperties: 1,
        propertyNames: RESOURCE,
        additionalProperties: { type: "number", minimum: 1 },
        examples: [{ memory: 2 }],
      },
    },
  },
  validate: {
    on: { "v1/pods": ["CREATE"], "v1/pods/resize": ["UPDATE"] },
    handle({ object, oldObject }, { config: { maxLimitRequestRatio }, deny }) {
      const exceeded = oldObject === null ? [] : listExceeded(oldObject, maxLimitRequestRatio);
      const old = new Set(exceeded.map(({ field }) => field));
      for (const { field, message } of listExceeded(object, maxLimitRequestRatio)) {
        if (!old.has(field)) deny(message, { field });
      }
    },
  },
});

function listExceeded({ spec }: DeepReadonly<Kinds["v1/pods"]>, ratios: Record<string, number>) {
  return Object.entries(ratios).flatMap(([name, ratio]) => {
    // A Pod can also have limits for all its containers together.
    const isForPod = spec.resources?.limits?.[name] !== undefined;
    const all = isForPod ? [{ path: "spec", container: spec }] : listContainers({ spec });
    return all.flatMap(({ path, container: { resources } }) => {
      const [limit, request] = [resources?.limits?.[name], resources?.requests?.[name]];
      const actual = (parseQuantity(limit) || Infinity) / (parseQuantity(request) ?? 0);
      // Numbers such as 0.9 / 0.3 are not exact.
      if (Number(actual.toFixed(3)) <= ratio) return [];
      const message = `set at most ${ratio} times the request, which is ${request ?? "missing"}`;
      return [{ field: `${path}.resources.limits.${name}`, message }];
    });
  });
}
