import { definePlugin } from "@gatewright/core";
import { getFullName, isInRegistry, listImagesToValidate, REGISTRY } from "./image.ts";

export default definePlugin({
  name: "allowed-registries",
  description: "Images come from allowed registries",
  config: {
    type: "object",
    additionalProperties: false,
    required: ["registries"],
    properties: {
      registries: {
        description: "Registries, or paths in them. Images without a registry are in `docker.io`.",
        type: "array",
        minItems: 1,
        items: REGISTRY,
        examples: [["registry.example.com", "docker.io/library"]],
      },
    },
  },
  validate: {
    on: { "v1/pods": ["CREATE", "UPDATE"], "v1/pods/ephemeralcontainers": ["UPDATE"] },
    handle(request, { config: { registries }, deny }) {
      for (const { image, field } of listImagesToValidate(request)) {
        const name = getFullName(image);
        if (name !== undefined && registries.some((registry) => isInRegistry(name, registry))) continue;
        deny(`${name ?? image} is not allowed: use an image from ${registries.join(", ")}`, { field });
      }
    },
  },
});
