import { admit, creates, PluginTester, updates } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { pod } from "../../test/pod.ts";
import plugin from "./allowed-registries.ts";

const allowed = pod({ image: "registry.example.com/web" });
const field = "spec.containers[0].image";

PluginTester.run(plugin, {
  config: { registries: ["registry.example.com", "docker.io/library"] },
  allows: [
    creates(allowed),
    {
      name: "an official image that is configured without the library/ prefix",
      config: { registries: ["docker.io/nginx"] },
      request: creates(pod({ image: "nginx:1.29" })),
    },
  ],
  denies: [
    {
      name: "an image id prefix",
      request: creates(pod({ image: "ba2a85c9cd9a" })),
      field,
      message: /^ba2a85c9cd9a is not allowed/,
    },
    {
      name: "a registry whose name begins with the name of an allowed registry",
      request: creates(pod({ image: "registry.example.com.evil.com/web" })),
      field,
      message:
        "registry.example.com.evil.com/web is not allowed: use an image from registry.example.com, docker.io/library",
    },
    ...["registry.example.com:80/web", "REGISTRY:5000/web", "localhost:443/web"].map((image) => ({
      name: `another spelling of an allowed registry, ${image}`,
      config: { registries: ["registry.example.com", "registry:5000", "localhost"] },
      request: creates(pod({ image })),
      field,
      message: /is not allowed/,
    })),
    {
      name: "a new image of a running Pod",
      request: updates(allowed, pod({ image: "bitnami/redis" })),
      field,
      message: /^docker\.io\/bitnami\/redis is not allowed/,
    },
    {
      name: "a debug container",
      request: updates(
        allowed,
        pod({ image: "registry.example.com/web" }, { ephemeralContainers: [{ name: "debug", image: "evil.com/a" }] }),
        { subResource: "ephemeralcontainers" },
      ),
      field: "spec.ephemeralContainers[0].image",
      message: /^evil\.com\/a is not allowed/,
    },
    {
      name: "an image in a volume",
      request: creates(pod({}, { volumes: [{ name: "a", image: { reference: "evil.com/a" } }] })),
      field: "spec.volumes[0].image.reference",
      message: /^evil\.com\/a is not allowed/,
    },
  ],
  rejectsConfig: [
    {
      name: "a path without its registry",
      config: { registries: ["bitnami"] },
      message: /^must be a registry, or a path in it, such as docker.io\/library/,
      pointer: "/registries/0",
    },
    ...[
      { name: "a wildcard", registry: "*.example.com" },
      { name: "an image with a tag", registry: "nginx:1.29" },
      { name: "an image whose tag looks like a port", registry: "redis:8" },
      { name: "the default port 443", registry: "quay.io:443" },
      { name: "an alias of docker.io", registry: "registry-1.docker.io/a" },
      { name: "a path with a .. segment", registry: "a.io/.." },
    ].map(({ name, registry }) => ({ name, config: { registries: [registry] }, message: /must be a registry/ })),
  ],
});

// Istio replaces the placeholder when a Pod is created, so the policy skips it in Pod templates, but not in Pods.
describe("allowed-registries with Istio's `image: auto` placeholder", () => {
  it("denies a Pod that still has the placeholder, even in a dry run", async () => {
    const webhooks = { "a.example.com": { plugins: [plugin({ registries: ["quay.io"] })] } };
    const request = creates(pod({ image: "auto" }));
    expect((await admit(webhooks, request)).status?.message).to.contain("docker.io/library/auto is not allowed");
    expect((await admit(webhooks, { ...request, dryRun: true })).allowed).to.equal(false);
  });
});
