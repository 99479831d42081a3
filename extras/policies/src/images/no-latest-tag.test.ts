import { creates, PluginTester } from "@gatewright/testing";
import { pod } from "../../test/pod.ts";
import plugin from "./no-latest-tag.ts";

const field = "spec.containers[0].image";

PluginTester.run(plugin, {
  allows: [
    creates(pod({ image: "registry.example.com:5000/web:1.2" })),
    {
      name: "the latest tag if the image is pinned by digest",
      request: creates(pod({ image: `nginx:latest@sha256:${"0".repeat(64)}` })),
    },
  ],
  denies: [
    {
      name: "the latest tag",
      request: creates(pod({ image: "nginx:latest" })),
      field,
      message: "nginx:latest has no version: use a tag other than latest, or a digest",
    },
  ],
});
