import type { DeepReadonly, Kinds } from "@gatewright/core";

type Pod = DeepReadonly<Kinds["v1/pods"]>;
/** A regular, init or ephemeral container. Ephemeral containers have no `resources` or probes. */
export type Container = NonNullable<Pod["spec"]["containers"]>[number];

/** A container with its path in the Pod, such as `spec.initContainers[0]`. */
export interface ContainerWithPath {
  readonly path: string;
  readonly container: Container;
}

/** Lists the containers of a Pod, with its init containers and ephemeral containers. */
export function listContainers({ spec }: Pick<Pod, "spec">): ContainerWithPath[] {
  return (["initContainers", "containers", "ephemeralContainers"] as const).flatMap((key) =>
    (spec[key] ?? []).map((container, index) => ({
      path: `spec.${key}[${index}]`,
      container,
    })),
  );
}

/** The JSON Schema of the name of a container's resource, such as `memory`, in a policy's configuration. */
export const RESOURCE = {
  type: "string",
  pattern: "^(cpu|memory|ephemeral-storage|hugepages-\\w+|[a-z0-9.-]+/[\\w.-]+)$",
  errorMessage: "must be a resource such as cpu, memory or example.com/gpu",
} as const;

/** The JSON Schema of quantities by resource, such as `{ memory: 128Mi }`. */
export const QUANTITIES = {
  type: "object",
  propertyNames: RESOURCE,
  additionalProperties: { type: "string", errorMessage: 'must be a string, such as 128Mi or "1"' },
} as const;
