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
