import { creates, PluginTester } from "@gatewright/testing";
import { pod } from "../../test/pod.ts";
import plugin from "./image-digests.ts";

PluginTester.run(plugin, {
  allows: [creates(pod({ image: `nginx:1.29@sha256:${"0".repeat(64)}` }))],
  denies: [
    {
      request: creates(pod({ image: "nginx:1.29" })),
      field: "spec.containers[0].image",
      message: "nginx:1.29 has no digest: use nginx:1.29@sha256:…",
    },
  ],
});
