import { randomBytes } from "node:crypto";

/** Helm encodes the compressed release in Base64, and a Secret can have 1 MiB of that. */
export const createRelease = () => ({
  type: "helm.sh/release.v1",
  data: { release: btoa(randomBytes(786_000).toString("base64")) },
});
