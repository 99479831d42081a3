import { creates, PluginTester } from "@gatewright/testing";
import { pod } from "../../test/pod.ts";
import plugin from "./image-pull-secrets.ts";

const image = "registry.example.com/web:1.2";

PluginTester.run(plugin, {
  config: { secrets: { "registry.example.com": "credentials" } },
  allows: [
    { name: "a Pod with images of other registries", request: creates(pod()) },
    {
      name: "a Pod that already has the Secret",
      request: creates(pod({ image }, { imagePullSecrets: [{ name: "credentials" }] })),
    },
  ],
  patches: [
    {
      name: "a Pod with a private image, and a Secret of its own",
      request: creates(pod({ image }, { imagePullSecrets: [{ name: "own" }] })),
      object: pod({ image }, { imagePullSecrets: [{ name: "own" }, { name: "credentials" }] }),
    },
  ],
});
