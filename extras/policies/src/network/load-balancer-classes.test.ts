import { creates, PluginTester, updates } from "@gatewright/testing";
import { service } from "../../test/service.ts";
import plugin from "./load-balancer-classes.ts";

const loadBalancer = (loadBalancerClass?: string) =>
  service({ type: "LoadBalancer", ...(loadBalancerClass && { loadBalancerClass }) });
const field = "spec.loadBalancerClass";

PluginTester.run(plugin, {
  config: { classes: ["example.com/internal"] },
  allows: [
    creates(loadBalancer("example.com/internal")),
    { name: "a Service of the type ClusterIP", request: creates(service({ type: "ClusterIP" })) },
    {
      name: "a load balancer without a class, if the default is allowed",
      config: { classes: [], allowDefault: true },
      request: creates(loadBalancer()),
    },
    {
      name: "a class that matches a pattern",
      config: { classes: ["example.com/*"] },
      request: creates(loadBalancer("example.com/external")),
    },
    {
      name: "an update of a Service that predates the policy",
      request: updates(loadBalancer("a.com/b"), loadBalancer("a.com/b")),
    },
  ],
  denies: [
    {
      name: "a load balancer without a class",
      request: updates(service({ type: "ClusterIP" }), loadBalancer()),
      field,
      message: "a Service without a class is not allowed: use example.com/internal",
    },
    {
      name: "all load balancers, if there is no allowed class",
      config: { classes: [] },
      request: creates(loadBalancer("example.com/internal")),
      field,
      message: "example.com/internal is not allowed: use another type of Service",
    },
  ],
});
