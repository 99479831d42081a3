import { type DeepReadonly, definePlugin, type Kinds } from "@gatewright/core";

type Service = DeepReadonly<Kinds["v1/services"]>;

function countForbiddenNodePorts({ spec }: Service, { allowLoadBalancers }: { allowLoadBalancers: boolean }): number {
  const ports = spec?.ports ?? [];
  const isForbidden = spec?.type === "NodePort" || (spec?.type === "LoadBalancer" && !allowLoadBalancers);
  if (!isForbidden) return 0;
  const isAllocated = spec.type === "NodePort" || spec.allocateLoadBalancerNodePorts !== false;
  const count = ports.filter(({ nodePort }) => isAllocated || nodePort).length;
  return isAllocated ? Math.max(count, 1) : count;
}

export default definePlugin({
  name: "no-node-ports",
  description: "Denies NodePort Services, but by default allows node ports for load balancers",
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
    handle({ object, oldObject }, { config, deny }) {
      // A Service that already had node ports can still be updated, as long as it opens no more.
      const toleratedCount = oldObject === null ? 0 : countForbiddenNodePorts(oldObject, config);
      if (countForbiddenNodePorts(object, config) <= toleratedCount) return;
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
