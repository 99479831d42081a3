import { expect } from "chai";
import { describe, it } from "mocha";
import { type Config, getRequiredLimits } from "./config.ts";

describe("getRequiredLimits(config)", () => {
  const required = (quota: object, ...limits: object[]) => {
    const limitRange = { limits: limits.map((limit) => ({ type: "Container", ...limit })) };
    return getRequiredLimits({ rules: [{ match: {}, quota, limitRange }] } as unknown as Config);
  };

  it("returns the limits of CPU and memory that Pods must set, because limitRange has no default", () => {
    const quota = { pods: 10, cpu: 4, "requests.memory": "1Gi", "limits.cpu": 8 };
    expect(required(quota)).to.deep.equal(["cpu", "requests.memory", "limits.cpu"]);
    expect(required(quota, { default: { cpu: 1 } })).to.deep.equal(["requests.memory"]);
    expect(required(quota, { defaultRequest: { cpu: 1, memory: 1 } })).to.deep.equal(["limits.cpu"]);
    expect(required(quota, { max: { cpu: 1, memory: 1 } })).to.deep.equal([]);
    expect(required(quota, { default: { memory: 1 }, max: { cpu: 1 } })).to.deep.equal([]);
    expect(required(quota, { min: { cpu: 1, memory: 1 } })).to.deep.equal(["limits.cpu"]);
  });
});
