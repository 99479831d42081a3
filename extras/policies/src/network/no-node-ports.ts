import { type DeepReadonly, definePlugin, hasChanged, type Kinds } from "@gatewright/core";

type Service = DeepReadonly<Kinds["v1/services"]>;

function hasForbiddenNodePorts({ spec }: Service, { allowLoadBalancers }: { allowLoadBalancers: boolean }): boolean {
  if (spec?.type !== "LoadBalancer") return spec?.type === "NodePort";
  const isAllocated = spec.allocateLoadBalancerNodePorts !== false;
  return !allowLoadBalancers && (isAllocated || (spec.ports ?? []).some(({ nodePort }) => nodePort));
}

export default definePlugin({
  name: "no-node-ports",
  description: "Services cannot open node ports",
  config: {
    type: "object",
    additionalProperties: false,
    properties: {
      allowLoadBalancers: {
        description: "Allows node ports for load balancers. Most load balancers need them.",
        type: "boolean",
        default: true,
      },
    },
  },
  validate: {
    on: { "v1/services": ["CREATE", "UPDATE"] },
    handle(request, { config, deny }) {
      const { object } = request;
      if (!hasForbiddenNodePorts(object, config)) return;
      // A Service that already had node ports can still be updated.
      if (!hasChanged(request, (service) => hasForbiddenNodePorts(service, config))) return;
      if (object.spec?.type === "NodePort") {
        deny("NodePort is not allowed: use ClusterIP with an Ingress", { field: "spec.type" });
      } else {
        deny("must be false, and no port can have a nodePort", {
          field: "spec.allocateLoadBalancerNodePorts",
        });
      }
    },
  },
});
