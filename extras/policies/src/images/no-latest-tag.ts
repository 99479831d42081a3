import { definePlugin, parseImage } from "@gatewright/core";
import { isPinned, listImagesToValidate } from "./image.ts";

export default definePlugin({
  name: "no-latest-tag",
  description: "Images use a specific version instead of the latest tag",
  validate: {
    on: { "v1/pods": ["CREATE", "UPDATE"], "v1/pods/ephemeralcontainers": ["UPDATE"] },
    handle(request, { deny }) {
      for (const { image, field } of listImagesToValidate(request)) {
        const [tag] = (parseImage(image)?.tag ?? "latest").split(":", 1);
        if (tag !== "latest" || isPinned(image)) continue;
        deny(`${image} has no version: use a tag other than latest, or a digest`, { field });
      }
    },
  },
});
