import { expect } from "chai";
import { describe, it } from "mocha";
import { addMark } from "./mark.ts";
import { assertUnchanged } from "./rollout.ts";

const createDeployment = ({ uid = "a", image = "a:1", replicas = 2, annotations = {} } = {}) => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "hook", namespace: "hook-system", uid, annotations },
  spec: { replicas, template: { spec: { containers: [{ name: "gatewright", image }] } } },
});

describe("assertUnchanged(current, expected)", () => {
  const applied = addMark(createDeployment());

  it("accepts what an autoscaler and the Deployment controller change", () => {
    const annotations = { "deployment.kubernetes.io/revision": "2" };
    expect(() => assertUnchanged(addMark(createDeployment({ replicas: 5, annotations })), applied)).to.not.throw();
  });

  for (const [change, current, expected] of [
    ["was deleted", undefined, applied],
    ["has appeared since the checks", applied, undefined],
    ["was recreated with the same template", addMark(createDeployment({ uid: "b" })), applied],
    ["has another image", addMark(createDeployment({ image: "a:2" })), applied],
    ["was applied with kubectl", createDeployment(), applied],
    ["was adopted by Helm", addMark(createDeployment({ annotations: { "meta.helm.sh/release-name": "a" } })), applied],
  ] as const) {
    it(`stops if the Deployment ${change}`, () => {
      expect(() => assertUnchanged(current, expected)).to.throw("somebody else has changed or deleted the Deployment");
    });
  }
});
