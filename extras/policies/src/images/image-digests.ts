import { definePlugin } from "@gatewright/core";
import { isPinned, listImagesToValidate } from "./image.ts";

export default definePlugin({
  name: "image-digests",
  description: "Images have a digest, so that nobody can replace them",
  validate: {
    on: { "v1/pods": ["CREATE", "UPDATE"], "v1/pods/ephemeralcontainers": ["UPDATE"] },
    handle(request, { deny }) {
      for (const { image, field } of listImagesToValidate(request)) {
        if (isPinned(image)) continue;
        deny(`${image} has no digest: use ${image}@sha256:…`, { field });
      }
    },
  },
});
