import { creates, PluginTester, updates } from "@gatewright/testing";
import { service } from "../../test/service.ts";
import plugin from "./no-node-ports.ts";

const nodePort = service({ type: "NodePort" });
const loadBalancer = service({ type: "LoadBalancer" });
const config = { allowLoadBalancers: false };
const field = "spec.allocateLoadBalancerNodePorts";
const message = "must be false, and no port can have a nodePort";

PluginTester.run(plugin, {
  allows: [
    creates(service({ type: "ClusterIP" })),
    { name: "a load balancer, by default", request: creates(loadBalancer) },
    {
      name: "a load balancer without node ports",
      config,
      request: creates(service({ type: "LoadBalancer", allocateLoadBalancerNodePorts: false })),
    },
    {
      name: "an update of a Service that predates the policy",
      request: updates(nodePort, service({ type: "NodePort", selector: { app: "web" } })),
    },
  ],
  denies: [
    {
      name: "another port in a Service that predates the policy",
      request: updates(
        nodePort,
        service({ type: "NodePort", ports: [80, 22].map((port) => ({ name: `p${port}`, port })) }),
      ),
      message: /^NodePort is not allowed/,
    },
    {
      name: "an update to NodePort",
      request: updates(service({ type: "ClusterIP" }), nodePort),
      field: "spec.type",
      message: "NodePort is not allowed: use ClusterIP with an Ingress",
    },
    {
      name: "a load balancer with node ports",
      config,
      request: creates(loadBalancer),
      field,
      message,
    },
    {
      name: "a load balancer with a chosen node port",
      request: creates(
        service({
          type: "LoadBalancer",
          allocateLoadBalancerNodePorts: false,
          ports: [{ port: 80, nodePort: 30080 }],
        }),
      ),
      config,
      field,
      message,
    },
  ],
});
