/** The JSON Schema of a Kubernetes label key. */
export const LABEL_KEY = {
  type: "string",
  pattern:
    "^([a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*/)?[A-Za-z0-9]([\\w.-]{0,61}[A-Za-z0-9])?$",
  errorMessage: "must be a label key",
} as const;

/** The JSON Schema of a single resource, such as `apps/v1/deployments`, without wildcards or a subresource. */
export const LABELLED_RESOURCE = {
  type: "string",
  pattern: "^(v1/[^*/]+|(?!v1/)[^*/]+/[^*/]+/[^*/]+)$",
  errorMessage: "must be a resource such as apps/v1/deployments, with no wildcard and no subresource",
} as const;
