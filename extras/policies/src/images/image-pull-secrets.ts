import { definePlugin } from "@gatewright/core";
import { getFullName, isInRegistry, listImagesToMutate, REGISTRY } from "./image.ts";

export default definePlugin({
  name: "image-pull-secrets",
  description: "Pods get the pull secrets of the registries that they use",
  config: {
    type: "object",
    additionalProperties: false,
    required: ["secrets"],
    properties: {
      secrets: {
        description: "The name of the Secret for each registry, or for a path in it.",
        type: "object",
        minProperties: 1,
        propertyNames: REGISTRY,
        additionalProperties: {
          type: "string",
          pattern: "^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$",
          errorMessage: "must be the name of a Secret, without a namespace",
        },
        examples: [{ "registry.example.com": "registry-credentials" }],
      },
    },
  },
  mutate: {
    on: { "v1/pods": ["CREATE"] },
    handle(request, { config: { secrets } }) {
      const { spec } = request.object;
      const fullNames = listImagesToMutate(request).flatMap(({ image }) => getFullName(image) ?? []);
      for (const [registry, name] of Object.entries(secrets)) {
        const isUsed = fullNames.some((fullName) => isInRegistry(fullName, registry));
        if (!isUsed || spec.imagePullSecrets?.some((secret) => secret.name === name)) continue;
        spec.imagePullSecrets = [...(spec.imagePullSecrets ?? []), { name }];
      }
    },
  },
});
