import { type DeepReadonly, definePlugin, type Kinds, parseQuantity } from "@gatewright/core";
import { type Container, listContainers } from "../containers.ts";
import { RESOURCE } from "./schemas.ts";

interface Config {
  readonly requests: readonly string[];
  readonly limits: readonly string[];
}

const RESOURCE_LIST = { type: "array", items: RESOURCE } as const;

export default definePlugin({
  name: "required-resources",
  description: "Containers have requests and limits, such as a memory limit",
  config: {
    type: "object",
    additionalProperties: false,
    properties: {
      requests: {
        ...RESOURCE_LIST,
        description: "Resources that need a request. Your list replaces the default.",
        default: ["cpu", "memory"],
      },
      limits: {
        ...RESOURCE_LIST,
        description: "Resources that need a limit. Your list replaces the default.",
        default: ["memory"],
      },
    },
  },
  checkConfig({ requests, limits }) {
    if (requests.length + limits.length > 0) return [];
    return [{ path: ["requests"], message: "must have a resource if limits is empty" }];
  },
  validate: {
    on: { "v1/pods": ["CREATE"], "v1/pods/resize": ["UPDATE"] },
    handle({ object, oldObject }, { config, deny }) {
      // On a resize, tolerate the fields that were already missing.
      const toleratedFields = new Set(oldObject && listMissingFields(oldObject, config));
      for (const field of listMissingFields(object, config)) {
        if (!toleratedFields.has(field)) deny("is required and must be greater than 0", { field });
      }
    },
  },
});

/** Lists the missing fields, such as `spec.containers[0].resources.limits.memory`. */
function listMissingFields(pod: DeepReadonly<Kinds["v1/pods"]>, config: Config): string[] {
  return (["requests", "limits"] as const).flatMap((kind) =>
    config[kind].flatMap((name) => {
      const hasValue = ({ resources }: Pick<Container, "resources">) =>
        (parseQuantity(resources?.[kind]?.[name]) ?? 0) > 0;
      // A Pod-level value covers all containers.
      if (hasValue(pod.spec)) return [];
      const missing = listContainers(pod).filter(({ container }) => !hasValue(container));
      return missing.map(({ path }) => `${path}.resources.${kind}.${name}`);
    }),
  );
}
