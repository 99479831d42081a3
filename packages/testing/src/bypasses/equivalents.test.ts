import { parseQuantity } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import {
  type Any,
  has,
  ingress,
  listEquivalents,
  memory,
  NAIVE_RULES,
  pod,
  type Rule,
  role,
  secretVariable,
  service,
  testRule,
  tolerating,
  withMetadata,
} from "../../test/naive-rules.ts";
import { BOUNDARIES } from "./boundaries.ts";
import { EQUIVALENTS } from "./equivalents-table.ts";

const listFailures = async (rule: Rule, ...moreAllowed: object[]) => [
  ...listEquivalents({ ...(await testRule(rule, ...moreAllowed)), notes: "" }).keys(),
];

describe("PluginTester: equivalent values", () => {
  it("has a test rule for every entry of EQUIVALENTS and BOUNDARIES", () => {
    const names = new Set(Object.keys(NAIVE_RULES).flatMap((key) => key.split(", ")));
    expect([...names]).to.have.members(Object.keys({ ...EQUIVALENTS, ...BOUNDARIES }));
  });

  for (const [names, rule] of Object.entries(NAIVE_RULES)) {
    it(`finds ${names}, unless the allowed cases have these objects`, async () => {
      const objects = listEquivalents(await testRule(rule));
      expect([...objects.keys()]).to.have.members(names.split(", "));
      const named = [...objects.values()].map((object, index) => ({
        ...object,
        metadata: { ...object.metadata, name: `a${index}` },
      }));
      expect(listEquivalents(await testRule(rule, ...named))).to.have.lengthOf(0);
    });
  }

  it("only prints a note if another plugin can be responsible", async () => {
    const { failure, notes } = await testRule([service(), service({ type: "NodePort" }), has('"type":"NodePort"')]);
    expect(failure).to.equal("");
    expect(notes).to.include("a LoadBalancer opens node ports, too");
  });

  it("prints no note if the container inherits runAsUser from its Pod", async () => {
    const [user, root] = [1000, 0].map((runAsUser) => ({ securityContext: { runAsUser } }));
    const { notes } = await testRule([pod(user, user), pod(root, user), has('"runAsUser":0')]);
    expect(notes).not.to.include("default user");
  });

  const limitRules: Record<string, [allowed: object, denied: object, isDenied: (limits: Any) => unknown]> = {
    "forbids CPU limits": [{}, { cpu: "1" }, ({ cpu }) => cpu],
    "allows one GPU": [{ "nvidia.com/gpu": "1" }, { "nvidia.com/gpu": "2" }, (all) => all["nvidia.com/gpu"] > 1],
    "requires whole CPUs": [{ cpu: "1" }, { cpu: "1500m" }, ({ cpu }) => cpu?.endsWith("m")],
    "has a minimum": [{ cpu: "4" }, { cpu: "1" }, ({ cpu }) => (parseQuantity(cpu) ?? 2) < 2],
  };
  for (const [name, [allowed, denied, isDenied]] of Object.entries(limitRules)) {
    it(`prints no note about a missing limit for a rule that ${name}`, async () => {
      const limited = (values: object) => pod({ resources: { limits: { memory: "1Gi", ...values } } });
      const isBad = ({ spec }: Any) => spec.containers.some(({ resources }: Any) => isDenied(resources?.limits ?? {}));
      expect((await testRule([limited(allowed), limited(denied), isBad])).notes).not.to.include("no limit");
    });
  }

  const images = ({ spec }: Any): string[] => spec.containers.map(({ image }: Any) => image);
  const limits = ({ spec }: Any) =>
    spec.containers.map(({ resources }: Any) => parseQuantity(resources?.limits?.memory) ?? Infinity);
  const correct: Record<string, Rule> = {
    "denies wildcards, too": [role({}), role({ verbs: ["delete"] }), has(/"delete"|"\*"/)],
    "requires a verb": [role({ verbs: ["list"] }), role({}), (object) => !has(/"list"|"verbs":\["\*"/)(object)],
    "requires a toleration": [
      tolerating("gpu"),
      tolerating("other"),
      ({ spec }) => !spec.tolerations?.some(({ key }: Any) => key === "gpu" || key === undefined),
    ],
    "wants Secrets in volumes": [pod(), secretVariable("db"), has(/secretKeyRef|secretRef/)],
    "protects a Secret everywhere": [secretVariable("db"), secretVariable("root"), has('"root"')],
    "is about the name of a variable": [pod(), secretVariable("db"), has('"name":"A"')],
    "is about the key of a Secret": [secretVariable("db"), secretVariable("db", "bad_key"), has("bad_key")],
    "requires a label only next to an opt-in label": [
      withMetadata({ labels: { billed: "true", team: "a" } }),
      withMetadata({ labels: { billed: "true" } }),
      ({ metadata: { labels } }) => labels?.billed && !labels.team,
    ],
    "allows only certain labels": [
      withMetadata({ labels: { team: "a" } }),
      withMetadata({ labels: { other: "a" } }),
      ({ metadata }) => Object.keys(metadata.labels ?? {}).some((key) => key !== "team"),
    ],
    "forbids privileged containers": [
      pod({ securityContext: { privileged: false } }),
      pod({ securityContext: { privileged: true } }),
      has('"privileged":true'),
    ],
    "requires a size for each emptyDir": [
      pod({}, { volumes: [{ name: "v", emptyDir: { sizeLimit: "1Gi" } }] }),
      pod({}, { volumes: [{ name: "v", emptyDir: {} }] }),
      has('"emptyDir":{}'),
    ],
    "reserves one host": [ingress("a.example.com"), ingress("taken.example.com"), has("taken.example.com")],
    "allows one domain": [
      ingress("a.example.com"),
      ingress("a.example.org"),
      ({ spec }) => spec.rules?.some(({ host }: Any) => !host?.endsWith(".example.com")),
    ],
    "allows one registry": [
      pod({ image: "example.com/app:1" }),
      pod({ image: "app" }),
      (object) => images(object).some((image) => !image.startsWith("example.com/")),
    ],
    "denies one registry": [
      pod({ image: "example.com/app:1" }),
      pod({ image: "example.org/app" }),
      (object) => images(object).some((image) => image.startsWith("example.org/")),
    ],
    "requires a tag": [
      pod(),
      pod({ image: "app:latest" }),
      (object) => images(object).some((image) => !/:(?!latest$)[^/]+$/.test(image)),
    ],
    "denies one image by its exact name": [pod(), pod({ image: "nginx" }), has('"image":"nginx"')],
    "denies one image of one registry by its exact name": [
      pod({ image: "example.com/app:1" }),
      pod({ image: "example.com/nginx" }),
      has('"image":"example.com/nginx"'),
    ],
    "enforces a maximum memory limit": [
      memory("1Gi"),
      memory("8Gi"),
      (object) => limits(object).some((size: number) => size > 2 ** 30),
    ],
    "enforces a minimum memory limit": [
      memory("1Gi"),
      memory("8Mi"),
      (object) => limits(object).some((size: number) => size < 2 ** 30),
    ],
    "forbids nodeSelector": [pod(), pod({}, { nodeSelector: { pool: "gpu" } }), ({ spec }) => spec.nodeSelector],
  };
  for (const [name, rule] of Object.entries(correct)) {
    it(`does not fail a plugin that ${name}`, async () => {
      expect(await listFailures(rule)).to.deep.equal([]);
    });
  }
});
