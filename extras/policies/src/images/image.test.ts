import { expect } from "chai";
import { describe, it } from "mocha";
import { parseImage } from "./image.ts";

describe("parseImage(image)", () => {
  const digest = `sha256:${"0".repeat(64)}`;
  const repositories: Record<string, string> = {
    nginx: "docker.io/library/nginx",
    "index.docker.io/bitnami/redis": "docker.io/bitnami/redis",
    "Registry-1.Docker.io.:0443/nginx": "docker.io/library/nginx",
    "QUAY.io:443/web": "quay.io/web",
    "quay.io.:05000/web": "quay.io:5000/web",
    "localhost/web": "localhost/web",
    "registry:5000/team/web": "registry:5000/team/web",
    // The name of a registry can have capital letters, but a path cannot.
    "EVIL/web": "EVIL/web",
  };
  for (const [image, repository] of Object.entries(repositories)) {
    it(`returns the repository ${repository} for ${image}`, () => {
      expect(parseImage(image)).to.include({ repository, tag: undefined, digest: undefined });
      expect(parseImage(`${image}:1.29@${digest}`)).to.include({ repository, tag: "1.29", digest });
    });
  }
});
