import { admit, createPipeline, creates } from "@gatewright/testing";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { type PublishedPod, readPublishedPods } from "../../test/published-pods.ts";
import podSecurity from "./pod-security.ts";

describe("pod-security", () => {
  let pods: PublishedPod[];
  before(async function () {
    pods = await readPublishedPods(this);
  });

  it("allows and denies each Pod that Kubernetes publishes for tests of the Pod Security Standards", async () => {
    const wrong: string[] = [];
    const byStandard = Map.groupBy(pods, ({ level, version }) => `${level} ${version}`);
    for (const group of byStandard.values()) {
      const { level, version } = group[0] as PublishedPod;
      const plugins = [podSecurity({ level, version })];
      const pipeline = await createPipeline({ webhooks: { "pods.gatewright.dev": { plugins } } });
      for (const { name, isAllowed, pod } of group) {
        const { allowed } = await admit(pipeline, creates(pod));
        if (allowed !== isAllowed) wrong.push(name);
      }
      await pipeline.close();
    }
    expect(wrong).to.deep.equal([]);
    expect(pods.length).to.be.above(4_000);
    console.log(`      ${pods.length} Pods, ${byStandard.size} levels and versions`);
  });
});
