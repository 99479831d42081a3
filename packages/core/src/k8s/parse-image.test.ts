import { expect } from "chai";
import { describe, it } from "mocha";
import { parseImage } from "./parse-image.ts";

describe("parseImage(image)", () => {
  const digest = `sha256:${"0".repeat(64)}`;
  const names: Record<string, [registry: string, repository: string]> = {
    nginx: ["docker.io", "library/nginx"],
    "bitnami/redis": ["docker.io", "bitnami/redis"],
    "index.docker.io/bitnami/redis": ["docker.io", "bitnami/redis"],
    "registry.hub.docker.com/nginx": ["docker.io", "library/nginx"],
    "Registry-1.Docker.io.:0443/nginx": ["docker.io", "library/nginx"],
    "QUAY.io:443/web": ["quay.io", "web"],
    "quay.io:80/web": ["quay.io:80", "web"],
    "quay.io.:05000/web": ["quay.io:5000", "web"],
    "localhost/web": ["localhost", "web"],
    "registry:5000/team/web": ["registry:5000", "team/web"],
    "[::1]:5000/web": ["[::1]:5000", "web"],
    // The name of a registry can have capital letters, but a path cannot.
    "EVIL/web": ["EVIL", "web"],
    // Without a slash, a name with a dot is a repository.
    "quay.io": ["docker.io", "library/quay.io"],
  };
  for (const [name, [registry, repository]] of Object.entries(names)) {
    it(`finds ${repository} in ${registry} for ${name}`, () => {
      const versions = ["", ":1.29", `@${digest}`, `:1.29@${digest}`];
      expect(versions.map((version) => parseImage(name + version))).to.deep.equal([
        { registry, repository, tag: "latest", digest: undefined },
        { registry, repository, tag: "1.29", digest: undefined },
        { registry, repository, tag: undefined, digest },
        { registry, repository, tag: "1.29", digest },
      ]);
    });
  }

  it("parses a placeholder in a template", () => {
    expect(parseImage("quay.io/IMAGE:${TAG:-1.2}")).to.include({
      registry: "quay.io",
      repository: "IMAGE",
      tag: "${TAG:-1.2}",
    });
  });

  for (const image of [digest, "sha256:4bc6", "4bc60a1e", ""]) {
    it(`returns undefined for ${JSON.stringify(image).slice(0, 20)}`, () => {
      expect(parseImage(image)).to.equal(undefined);
    });
  }
});
