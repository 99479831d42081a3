import { creates, PluginTester, updates } from "@gatewright/testing";
import { pod } from "../../test/pod.ts";
import plugin from "./registry-mirror.ts";

const mirrored = pod({ image: "mirror.example.com/docker/library/nginx:1.29" });

PluginTester.run(plugin, {
  config: {
    mirrors: {
      "docker.io": "mirror.example.com/docker",
      "docker.io/bitnami": "mirror.example.com/bitnami",
      "mirror.example.com": "eu.mirror.example.com",
    },
  },
  allows: [
    { name: "an image of the mirror", request: creates(mirrored) },
    creates(pod({ image: "quay.io/web" })),
    {
      name: "a label update on an existing Pod, without rewriting its image",
      request: updates(pod(), { ...pod(), metadata: { name: "web", labels: { team: "a" } } }),
    },
  ],
  patches: [
    {
      name: "another spelling of a registry",
      request: creates(pod({ image: "Registry-1.docker.io:443/library/nginx:1.29" })),
      object: mirrored,
    },
    {
      name: "an official image that is configured without the library/ prefix",
      config: { mirrors: { "docker.io/busybox": "a.io/box", "docker.io/library": "a.io/all" } },
      request: creates(pod({ image: "busybox:1" })),
      object: pod({ image: "a.io/box:1" }),
    },
    {
      name: "an image with a digest, using the longest matching path",
      request: creates(pod({ image: "bitnami/redis@sha256:0" })),
      object: pod({ image: "mirror.example.com/bitnami/redis@sha256:0" }),
    },
    {
      name: "an image in a volume",
      request: creates(pod({ image: "a.io/a" }, { volumes: [{ name: "a", image: { reference: "nginx" } }] })),
      object: pod(
        { image: "a.io/a" },
        { volumes: [{ name: "a", image: { reference: "mirror.example.com/docker/library/nginx" } }] },
      ),
    },
    {
      name: "the original manifest, applied again to the changed Pod",
      request: updates(mirrored, pod()),
      object: mirrored,
    },
  ],
  rejectsConfig: [
    { config: { mirrors: { "a.io": "b.io", "b.io/c": "d.io" } }, message: /never applies/ },
    { config: { mirrors: { nginx: "a.io" } }, pointer: "/mirrors/nginx", message: /a registry/ },
  ],
});
