import { expect } from "chai";
import { describe, it } from "mocha";
import { toVerifiableImage } from "./images.ts";
import { keepLogins, selectLogins } from "./pull-secrets.ts";

const registries = ["a.test", "a.test:5000", "a.test.example", "eu.a.test", "docker.io"];

/** Returns the values of `auth` that the plugin tries for an image, with one pull secret for each config. */
function select(image: string, ...configs: object[]): string[] {
  const logins = configs.flatMap((config) => {
    const data = { ".dockerconfigjson": btoa(JSON.stringify(config)) };
    const type = "kubernetes.io/dockerconfigjson";
    return keepLogins({ apiVersion: "v1", kind: "Secret", metadata: {}, type, data }, registries) ?? [];
  });
  return selectLogins(logins, toVerifiableImage(image)!);
}

describe("the logins of pull secrets", () => {
  const auth = btoa(`robot:${"t".repeat(100)}`);
  const spellings = {
    "line breaks": { auths: { "a.test": { auth: `${auth.slice(0, 76)}\n${auth.slice(76)}\n` } } },
    "no padding": { auths: { "a.test": { auth: auth.replaceAll("=", "") } } },
    "capitalized keys": { Auths: { "a.test": { AUTH: auth } } },
    "a capitalized username and password": { auths: { "a.test": { Username: "robot", Password: "t".repeat(100) } } },
  };
  for (const [name, config] of Object.entries(spellings)) {
    it(`reads a login with ${name}`, () => {
      expect(select("a.test/app", config)).to.deep.equal([auth]);
    });
  }

  for (const [key, image, isCovered] of [
    ["a.test/team", "a.test/team/app", true],
    ["a.test/team", "a.test/team-a/app", true],
    ["https://a.test/v2/team/a", "a.test/team/app", true],
    ["a.test/team/", "a.test/team/app", true],
    ["a.test/team/", "a.test/team-a/app", false],
    ["a.test/team", "a.test/other/team", false],
    ["a.test/*", "a.test/app", false],
    ["a.test", "a.test.example/app", false],
    ["a.test", "a.test:5000/app", false],
    ["a.test:500", "a.test:5000/app", false],
    ["a.test:*", "a.test:5000/app", false],
    ["a.*", "a.test:5000/app", false],
    ["a.*:5000", "a.test:5000/app", true],
    ["*.test", "eu.a.test/app", false],
    ["*.a.test", "eu.a.test/app", true],
    ["https://robot@a.test", "a.test/app", true],
    ["https://a.test@other.test", "a.test/app", false],
    ["https://index.docker.io/v1/", "nginx", true],
  ] as const) {
    it(`${isCovered ? "uses" : "doesn't use"} a login for ${key} with the image ${image}`, () => {
      expect(select(image, { auths: { [key]: { auth } } })).to.deep.equal(isCovered ? [auth] : []);
    });
  }

  it("tries longer paths first and wildcards last, and equal keys in the order of their Secrets", () => {
    const keys = ["*.test/team", "a.test", "a.test/team", "https://a.test"];
    const configs = keys.map((key) => ({ auths: { [key]: { auth: btoa(key) } } }));
    expect(select("a.test/team/app", ...configs).map(atob)).to.deep.equal([
      "a.test/team",
      "a.test",
      "https://a.test",
      "*.test/team",
    ]);
  });

  it("tries at most ten different logins", () => {
    const configs = Array.from({ length: 24 }, (_, index) => ({
      auths: { "a.test": { username: "robot", password: String(index >> 1) } },
    }));
    const expected = Array.from({ length: 10 }, (_, index) => `robot:${index}`);
    expect(select("a.test/app", ...configs).map(atob)).to.deep.equal(expected);
  });
});
