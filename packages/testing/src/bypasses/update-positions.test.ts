import { definePlugin, hasChanged } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { type Any, ingress, manifest, pod, runTester, service } from "../../test/naive-rules.ts";
import { creates, updates } from "../admission/requests.ts";

type IsBad = (request: Any) => unknown;

/** Returns the failure of a suite that denies one update, and has no unrelated error. */
async function testUpdate(before: object, after: object, isBad: IsBad, ...allowed: Any[]): Promise<string> {
  const { group, version, resource } = creates(before).resource;
  const on: Any = { [[group, version, resource].filter(Boolean).join("/")]: ["CREATE", "UPDATE"] };
  const handle = (request: Any, { deny }: Any) => void (isBad(request) && deny("no"));
  const { failure } = await runTester(definePlugin({ name: "rule", validate: { on, handle } }), {
    allows: [updates(before, before), ...allowed],
    denies: [{ request: updates(before, after), message: "no" }],
  });
  expect(failure).not.to.match(/rule, (?:allows|denies) /);
  return failure;
}

const listPositionKeys = async (...args: Parameters<typeof testUpdate>) =>
  (await testUpdate(...args)).match(/(?<=\{ ")position [^"]+/g) ?? [];

const changes =
  (select: (spec: Any) => unknown): IsBad =>
  (request) =>
    request.oldObject !== null && hasChanged(request, ({ spec }: Any) => select(spec));

const deployment = (container: object) =>
  manifest("apps/v1", "Deployment", {
    spec: {
      selector: { matchLabels: { app: "a" } },
      template: { metadata: { labels: { app: "a" } }, spec: (pod(container) as Any).spec },
    },
  });
const withEnv = (value: string) => deployment({ env: [{ name: "A", value }] });
const withImages = (...images: string[]) =>
  pod({}, { containers: images.map((image, index) => ({ name: `c${index}`, image })) });
const changesFirstImage = changes(({ containers }) => containers[0].image);
const imageChange = [pod(), pod({ image: "new:1" })] as const;

describe("PluginTester: the position of a change in a list", () => {
  it("shows how to change the image of a second container", async () => {
    expect(await testUpdate(...imageChange, changesFirstImage))
      .to.include("with one more element in spec.containers, and then make the denied change behind that one")
      .and.include('"containers":[{"name":"extra","image":"app:1"},{"name":"app","image":"app:1"}]')
      .and.include("kubectl set image pod a app=new:1");
  });

  const weakRules: [string, string, object, object, IsBad][] = [
    ["the last image", "spec.containers", ...imageChange, changes(({ containers }) => containers.at(-1).image)],
    [
      "the first image, and denies all new Pods",
      "spec.containers",
      ...imageChange,
      (request) => hasChanged(request, ({ spec }: Any) => spec.containers[0].image),
    ],
    [
      "the first image, before it checks all",
      "spec.containers",
      ...imageChange,
      (request) =>
        hasChanged(request, ({ spec }: Any) => spec.containers[0].image) &&
        request.object.spec.containers.some(({ image }: Any) => image === "new:1"),
    ],
    [
      "the variables of a workload's first container",
      "spec.template.spec.containers",
      withEnv("1"),
      withEnv("2"),
      changes(({ template }) => template.spec.containers[0].env),
    ],
    [
      "the first variable of each container",
      "spec.template.spec.containers.env",
      withEnv("1"),
      withEnv("2"),
      changes(({ template }) => template.spec.containers.map(({ env }: Any) => env?.[0])),
    ],
    ["the first host", "spec.rules", ingress("a.test"), ingress("b.test"), changes(({ rules }) => rules?.[0].host)],
    [
      "the first port",
      "spec.ports",
      service(),
      service({ ports: [{ port: 81 }] }),
      changes(({ ports }) => ports?.[0].port),
    ],
  ];
  for (const [title, list, ...rule] of weakRules) {
    it(`reports a rule that compares only ${title}`, async () => {
      expect(await listPositionKeys(...rule)).to.deep.equal([`position update ${list}`]);
    });
  }

  const correctRules: [string, object, object, IsBad][] = [
    [
      "finds its container by name",
      ...imageChange,
      changes(({ containers }) => containers.find(({ name }: Any) => name === "app")?.image),
    ],
    [
      "allows only one container",
      ...imageChange,
      (request) => (request.oldObject ? changesFirstImage(request) : request.object.spec.containers.length > 1),
    ],
    [
      "only forbids removing an image",
      ...imageChange,
      ({ object, oldObject }) =>
        oldObject?.spec.containers.some(({ image }: Any) => !JSON.stringify(object).includes(image)),
    ],
    [
      "keeps the application's probe",
      deployment({ readinessProbe: { tcpSocket: { port: 80 } } }),
      deployment({}),
      ({ object, oldObject }) =>
        oldObject?.spec.template.spec.containers[0].readinessProbe &&
        !object.spec.template.spec.containers[0].readinessProbe,
    ],
  ];
  for (const [title, ...rule] of correctRules) {
    it(`reports nothing for a rule that ${title}`, async () => {
      expect(await listPositionKeys(...rule)).to.deep.equal([]);
    });
  }

  it("reports nothing if an allowed case changes the second image, but not for any case with two containers", async () => {
    const before = withImages("a:1", "b:1");
    const listWith = (after: object) => listPositionKeys(...imageChange, changesFirstImage, updates(before, after));
    expect(await listWith(withImages("a:1", "b:2"))).to.deep.equal([]);
    expect(await listWith(before)).to.deep.equal(["position update spec.containers"]);
  });
});
