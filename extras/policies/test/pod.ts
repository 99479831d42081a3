/** Returns a Pod with one container. The arguments are merged into the container and the `spec`. */
export function pod(container: object = {}, spec: object = {}, annotations?: object) {
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "web", ...(annotations && { annotations }) },
    spec: { containers: [{ name: "web", image: "nginx:1.29", ...container }], ...spec },
  };
}
