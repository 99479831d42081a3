import { creates, PluginTester, updates } from "@gatewright/testing";
import { pod } from "../../test/pod.ts";
import plugin from "./limit-request-ratio.ts";

const cpu = (request?: string, limit?: string) => ({
  resources: {
    ...(request && { requests: { cpu: request } }),
    ...(limit && { limits: { cpu: limit } }),
  },
});
const field = "spec.containers[0].resources.limits.cpu";

PluginTester.run(plugin, {
  config: { maxLimitRequestRatio: { cpu: 3 } },
  allows: [
    creates(pod(cpu("300m", "0.9"))),
    {
      name: "a resized Pod that is older than the policy",
      request: updates(pod(cpu("100m", "1")), pod(cpu("200m", "1")), { subResource: "resize" }),
    },
  ],
  denies: [
    {
      name: "a container without a limit",
      request: creates(pod(cpu("300m"))),
      field,
      message: /^set at most/,
    },
    {
      name: "a container without a request and a limit",
      request: creates(pod()),
      field,
      message: "set at most 3 times the request, which is missing",
    },
    {
      name: "a higher limit of a running container",
      request: updates(pod(cpu("1", "1")), pod(cpu("1", "4")), { subResource: "resize" }),
      field,
      message: "set at most 3 times the request, which is 1",
    },
  ],
});
