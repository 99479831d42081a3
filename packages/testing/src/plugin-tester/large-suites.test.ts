import { definePlugin } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { type Any, pod, runTester } from "../../test/naive-rules.ts";
import { creates } from "../admission/requests.ts";

const createPods = (name: string, count: number, create: (index: number) => object) =>
  Array.from({ length: count }, (_, index) => ({ ...create(index), metadata: { name: `${name}-${index}` } }));

async function testPods(isBad: (object: Any) => boolean, allowed: object[], denied: object[]) {
  let calls = 0;
  const plugin = definePlugin({
    name: "rule",
    validate: {
      on: { "v1/pods": ["CREATE"] },
      handle({ object }, { deny }) {
        calls++;
        if (isBad(object)) deny("no");
      },
    },
  });
  const { failure } = await runTester(plugin, {
    allows: allowed.map((object) => creates(object)),
    denies: denied.map((object) => ({ request: creates(object), message: "no" })),
  });
  return { failure, calls };
}

describe("PluginTester: large suites", () => {
  it("finds a bypass that only one allowed case reveals", async () => {
    const isBad = ({ spec }: Any) => spec.containers.some(({ image }: Any) => !/^(?:app|a\.test\/team)/.test(image));
    const withImage = (image: string, args: string[]) => pod({ image, args });
    const allowed = createPods("good", 20, (index) =>
      index === 13 ? withImage("a.test/team/app:1", ["13"]) : withImage("app:1", [`${index}`]),
    );
    const { failure } = await testPods(isBad, allowed, [withImage("bad:1", ["13"])]);
    expect(failure).to.include('"equivalent path as prefix"');
  });

  it("doesn't search all allowed cases again for each denied case whose bypass is intended", async () => {
    const isBad = ({ spec }: Any) => spec.containers[0].image.startsWith("bad");
    const withSidecar = pod({}, { containers: ["app", "bad"].map((name) => ({ name, image: `${name}:1` })) });
    const countCalls = async (size: number) => {
      const allowed = createPods("good", size, (index) => pod({ image: `app:${index}`, args: [`${index}`] }));
      const denied = createPods("bad", size, (index) => pod({ image: `bad:${index}`, args: [`${index}`] }));
      const { failure, calls } = await testPods(isBad, [...allowed, withSidecar], denied);
      expect(failure).not.to.include('"position ');
      return calls;
    };
    expect(await countCalls(16)).to.be.at.most(4 * (await countCalls(4)));
  });
});
