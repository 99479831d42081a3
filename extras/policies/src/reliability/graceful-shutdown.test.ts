import { creates, PluginTester } from "@gatewright/testing";
import { pod } from "../../test/pod.ts";
import plugin from "./graceful-shutdown.ts";

const spec = { restartPolicy: "Always", terminationGracePeriodSeconds: 60 };
const sleep = (seconds: number) => ({ preStop: { sleep: { seconds } } });
const own = { name: "db", lifecycle: { preStop: { exec: { command: ["/stop"] } } } };
const sidecar = { name: "proxy", image: "proxy:1" };
const command = ["sh", "-c", "sleep  1m && nginx -s quit; sleep 30s"];
const sleeping = { ...sidecar, lifecycle: { preStop: { exec: { command } } } };
const containers = [own, sidecar].map((container) => ({ ...container, lifecycle: sleep(5) }));
const annotations = { "gatewright.dev/graceful-shutdown": "5s" };

PluginTester.run(plugin, {
  allows: [
    { name: "a container with a preStop of its own", request: creates(pod(own, spec)) },
    { name: "the Pod of a Job", request: creates(pod({}, { restartPolicy: "Never" })) },
    {
      name: "a Pod with a grace period of 0",
      request: creates(pod({}, { ...spec, terminationGracePeriodSeconds: 0 })),
    },
  ],
  patches: [
    {
      name: "containers with and without preStop",
      request: creates(pod({}, { ...spec, containers: [own, sidecar] })),
      object: pod(
        {},
        {
          ...spec,
          terminationGracePeriodSeconds: 65,
          containers: [own, { ...sidecar, lifecycle: sleep(5) }],
        },
        annotations,
      ),
    },
    {
      name: "a Pod in which another container already has an identical hook",
      request: creates(pod({}, { ...spec, containers: [{ ...own, lifecycle: sleep(5) }, sidecar] })),
      object: pod({}, { ...spec, terminationGracePeriodSeconds: 65, containers }, annotations),
    },
    {
      name: "a container beside a sidecar that sleeps for longer than the grace period",
      request: creates(pod({}, { ...spec, initContainers: [sleeping] })),
      object: pod(
        { lifecycle: sleep(5) },
        // The sidecar sleeps for 90 seconds, and the policy adds 5.
        { ...spec, terminationGracePeriodSeconds: 95, initContainers: [sleeping] },
        annotations,
      ),
    },
    {
      name: "a sidecar that another webhook added after the first call",
      request: creates(pod({}, { ...spec, containers: [{ ...own, lifecycle: sleep(5) }, sidecar] }, annotations)),
      object: pod({}, { ...spec, containers }, annotations),
    },
  ],
});
