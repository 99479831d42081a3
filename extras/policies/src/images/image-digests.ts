import { definePlugin } from "@gatewright/core";
import { listImagesToValidate, parseImage } from "./image.ts";

export default definePlugin({
  name: "image-digests",
  description: "Images have a digest, so that nobody can replace them",
  validate: {
    on: { "v1/pods": ["CREATE", "UPDATE"], "v1/pods/ephemeralcontainers": ["UPDATE"] },
    handle(request, { deny }) {
      for (const { image, field } of listImagesToValidate(request)) {
        if (parseImage(image).digest !== undefined) continue;
        deny(`${image} has no digest: use ${image}@sha256:…`, { field });
      }
    },
  },
});
