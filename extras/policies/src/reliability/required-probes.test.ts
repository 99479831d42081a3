import { creates, PluginTester } from "@gatewright/testing";
import { pod } from "../../test/pod.ts";
import plugin from "./required-probes.ts";

// The plugin skips Pods with any other restart policy, such as those of Jobs.
const restartPolicy = "Always";
const probe = { httpGet: { port: 80 } };
const sidecar = { name: "proxy", image: "proxy:1" };

PluginTester.run(plugin, {
  allows: [
    {
      name: "a container with only a readiness probe, by default",
      request: creates(pod({ readinessProbe: probe }, { restartPolicy })),
    },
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
      name: "a Pod whose containers lack one and two probes, with a message for each missing probe",
      config: { probes: ["readinessProbe", "livenessProbe"] },
      request: creates(
        pod({}, { restartPolicy, containers: [{ name: "web", image: "web:1", readinessProbe: probe }, sidecar] }),
      ),
      messages: [
        { field: "spec.containers[0].livenessProbe", message: /^the container web needs/ },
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
