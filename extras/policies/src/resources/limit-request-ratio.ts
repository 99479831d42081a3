import { type DeepReadonly, definePlugin, type Kinds, parseQuantity } from "@gatewright/core";
import { listContainers } from "../containers.ts";
import { RESOURCE } from "./schemas.ts";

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
      // On a resize, tolerate the violations that the Pod already had.
      const oldViolations = oldObject === null ? [] : findRatioViolations(oldObject, maxLimitRequestRatio);
      const toleratedFields = new Set(oldViolations.map(({ field }) => field));
      for (const { field, message } of findRatioViolations(object, maxLimitRequestRatio)) {
        if (!toleratedFields.has(field)) deny(message, { field });
      }
    },
  },
});

function findRatioViolations(
  { spec }: DeepReadonly<Kinds["v1/pods"]>,
  maxRatios: Record<string, number>,
): { field: string; message: string }[] {
  return Object.entries(maxRatios).flatMap(([name, maxRatio]) => {
    // If the Pod has a Pod-level limit, check that instead of its containers.
    const hasPodLimit = spec.resources?.limits?.[name] !== undefined;
    const targets = hasPodLimit ? [{ path: "spec", container: spec }] : listContainers({ spec });
    return targets.flatMap(({ path, container: { resources } }) => {
      const limit = resources?.limits?.[name];
      const request = resources?.requests?.[name];
      // A missing or zero limit or request makes the ratio infinite.
      const actualRatio = (parseQuantity(limit) || Infinity) / (parseQuantity(request) ?? 0);
      // Round away floating-point errors before comparing.
      if (Number(actualRatio.toFixed(3)) <= maxRatio) return [];
      const message = `set at most ${maxRatio} times the request, which is ${request ?? "missing"}`;
      return [{ field: `${path}.resources.limits.${name}`, message }];
    });
  });
}
