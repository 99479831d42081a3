/** Returns a Service with these fields in its `spec`. */
export function service(spec: object = {}) {
  return { apiVersion: "v1", kind: "Service", metadata: { name: "web" }, spec };
}
