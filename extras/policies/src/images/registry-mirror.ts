import { definePlugin } from "@gatewright/core";
import { getFullName, getShortName, hasPathPrefix, listImagesToMutate, REGISTRY } from "./image.ts";

export default definePlugin({
  name: "registry-mirror",
  description: "Images are pulled from a mirror of their registry",
  config: {
    type: "object",
    additionalProperties: false,
    required: ["mirrors"],
    properties: {
      mirrors: {
        description: "The mirror of each registry, or of a path in it. The longest match applies.",
        type: "object",
        minProperties: 1,
        propertyNames: REGISTRY,
        additionalProperties: REGISTRY,
        examples: [{ "docker.io": "mirror.example.com/docker" }],
      },
    },
  },
  checkConfig({ mirrors }) {
    return Object.keys(mirrors).flatMap((registry) => {
      const mirror = Object.values(mirrors).find((path) => `${registry}/`.startsWith(`${path}/`));
      return mirror
        ? { path: ["mirrors"], message: `${registry} never applies, because it is in the mirror ${mirror}` }
        : [];
    });
  },
  mutate: {
    on: { "v1/pods": ["CREATE", "UPDATE"], "v1/pods/ephemeralcontainers": ["UPDATE"] },
    handle(request, { config: { mirrors } }) {
      for (const { image, setImage } of listImagesToMutate(request)) {
        const fullName = getFullName(image);
        if (fullName === undefined) continue;
        const containsImage = (registry: string) => hasPathPrefix(fullName, registry);
        // Stay idempotent: skip images that already point to a mirror.
        if (Object.values(mirrors).some(containsImage)) continue;
        // A key can also name a single image, including `docker.io/nginx` for `docker.io/library/nginx`.
        const exactMatch = [fullName, getShortName(fullName)].find((name) => Object.hasOwn(mirrors, name));
        // The matching paths are prefixes of each other, so the longest one sorts last.
        const registry = exactMatch ?? Object.keys(mirrors).filter(containsImage).toSorted().at(-1);
        if (registry === undefined) continue;
        const path = exactMatch ? "" : fullName.slice(registry.length);
        // Keep the tag and the digest as they were written, without an implied `latest`.
        const [version = ""] = /[:@].*/.exec(image.slice(image.lastIndexOf("/") + 1)) ?? [];
        setImage(`${mirrors[registry]}${path}${version}`);
      }
    },
  },
});
