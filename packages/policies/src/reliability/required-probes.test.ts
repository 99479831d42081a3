import { creates, PluginTester } from "@gatewright/testing";
import { pod } from "../../test/pod.ts";
import plugin from "./required-probes.ts";

const restartPolicy = "Always";
const probe = { httpGet: { port: 80 } };
const sidecar = { name: "proxy", image: "proxy:1" };

PluginTester.run(plugin, {
  allows: [
    creates(pod({ readinessProbe: probe }, { restartPolicy })),
    {
      name: "a container with both required probes",
      config: { probes: ["readinessProbe", "livenessProbe"] },
      request: creates(pod({ readinessProbe: probe, livenessProbe: probe }, { restartPolicy })),
    },
    {
      name: "an ignored sidecar",
      config: { ignoredContainers: ["pro*"] },
      request: creates(pod({}, { restartPolicy, containers: [sidecar] })),
    },
  ],
  denies: [
    {
      name: "a container without probes beside a container with a probe",
      config: { probes: ["readinessProbe", "livenessProbe"] },
      request: creates(pod({}, { restartPolicy, containers: [{ ...sidecar, readinessProbe: probe }, sidecar] })),
      messages: [
        { field: "spec.containers[0].livenessProbe", message: /^the container proxy needs/ },
        { field: "spec.containers[1].readinessProbe", message: /^the container proxy needs/ },
        { field: "spec.containers[1].livenessProbe", message: /^the container proxy needs/ },
      ],
    },
  ],
  rejectsConfig: ["istio-.*", "/^istio/", "Istio-Proxy", ""].map((name) => ({
    config: { ignoredContainers: [name] },
    pointer: "/ignoredContainers/0",
    message: "must be a container name or a wildcard pattern such as istio-*",
  })),
});
