import { creates, PluginTester, updates } from "@gatewright/testing";
import { pod } from "../../test/pod.ts";
import plugin from "./required-resources.ts";

const resources = { requests: { cpu: "100m", memory: "64Mi" }, limits: { memory: "64Mi" } };
const withLimit = (memory: string) => pod({ resources: { ...resources, limits: { memory } } });
const field = "spec.containers[0].resources.limits.memory";
const message = "is required and must be greater than 0";

PluginTester.run(plugin, {
  allows: [
    creates(pod({ resources })),
    {
      name: "a new CPU request of a Pod that is older than the policy",
      request: updates(pod(), pod({ resources: { requests: { cpu: "1" } } }), {
        subResource: "resize",
      }),
    },
    {
      name: "a container without limits, if the configuration requires none",
      config: { requests: ["cpu"], limits: [] },
      request: creates(pod({ resources: { requests: { cpu: "1" } } })),
    },
  ],
  denies: [
    {
      name: "a container and an init container without requests and limits",
      config: { requests: ["cpu"] },
      request: creates(pod({}, { initContainers: [{ name: "setup" }] })),
      messages: ["initContainers", "containers"]
        .flatMap((key) => [`spec.${key}[0].resources.requests.cpu`])
        .concat(["initContainers", "containers"].map((key) => `spec.${key}[0].resources.limits.memory`))
        .map((path) => ({ field: path, message })),
    },
    {
      name: "the limit 0, which means no limit",
      request: creates(withLimit("0")),
      field,
      message,
    },
    {
      name: "the limit 0 for a running container",
      request: updates(withLimit("64Mi"), withLimit("0"), { subResource: "resize" }),
      field,
      message,
    },
  ],
});
