import { expect } from "chai";
import { describe, it } from "mocha";
import { has, ingress, listEquivalents, pod, type Rule, service, testRule } from "../../test/naive-rules.ts";

const image = (name: string) => pod({ image: name });
const hostPath = (path: string) => pod({}, { volumes: [{ name: "v", hostPath: { path } }] });
const alias = (externalName: string) => service({ type: "ExternalName", externalName });
const annotated = (value: string) => ({ ...service(), metadata: { name: "a", annotations: { source: value } } });
const named = (name: string) => ({ ...pod(), metadata: { name } });

/** Creates a rule that requires a text in the object's JSON. A quote in the text stands for the start or end of a value. */
const requiring = (build: (value: string) => object, allowed: string, text: string | RegExp): Rule => [
  build(allowed),
  build("denied.test"),
  (object) => !has(text)(object),
];

async function findLookalike(rule: Rule, ...moreAllowed: object[]) {
  const objects = listEquivalents(await testRule(rule, ...moreAllowed));
  return JSON.stringify(objects.get("domain as suffix") ?? objects.get("path as prefix"));
}

describe("PluginTester: a prefix or suffix without a boundary", () => {
  for (const [build, allowed, wrong, fixed, lookalike] of [
    [ingress, "a.team.example.org", 'team.example.org"', '.team.example.org"', "a.notteam.example.org"],
    [ingress, "*.example.co.uk", 'example.co.uk"', '.example.co.uk"', "*.notexample.co.uk"],
    [alias, "example.org", 'example.org"', '"example.org"', "notexample.org"],
    [image, "eu.example.org/app:1", "example.org/", ".example.org/", "eu.notexample.org/app:1"],
    [image, "example.org/team/app:1", '"example.org/team', '"example.org/team/', "example.org/team-other/app:1"],
    [hostPath, "/var/log/app", '"/var/log', '"/var/log/', "/var/log-other/app"],
    [annotated, "https://git.test/a", '"https://git.test', '"https://git.test/', "https://git.test.unrelated.test/a"],
    [annotated, "bob@example.org", 'example.org"', '@example.org"', "bob@notexample.org"],
  ] as const) {
    it(`finds ${lookalike}, unless the plugin is fixed or a case allows it`, async () => {
      expect(await findLookalike(requiring(build, allowed, wrong))).to.include(`"${lookalike}"`);
      expect(await findLookalike(requiring(build, allowed, fixed))).to.equal(undefined);
      expect(await findLookalike(requiring(build, allowed, wrong), build(lookalike))).to.equal(undefined);
    });
  }

  for (const [name, rule] of Object.entries({
    "a name prefix": requiring(named, "team.web", '"team'),
    "a name suffix": requiring(named, "a.team.web", 'team.web"'),
    "a host suffix that starts with a hyphen": requiring(ingress, "a-team.example.org", '-team.example.org"'),
    "a word in the host": requiring(ingress, "shop.example.org", "shop"),
    "a repository prefix that ends with a hyphen": requiring(image, "example.org/team-a/app:1", '"example.org/team-'),
    "a numbered device": requiring(hostPath, "/dev/nvidia0", /"\/dev\/nvidia\d/),
  })) {
    it(`passes a plugin that requires ${name}`, async () => {
      expect(await findLookalike(rule)).to.equal(undefined);
    });
  }
});
