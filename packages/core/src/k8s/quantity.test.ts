import { mock } from "node:test";
import { expect } from "chai";
import { describe, it } from "mocha";
import { findQuantityIssues, parseQuantity, toQuantity } from "./quantity.ts";

describe("parseQuantity(quantity)", () => {
  it("returns a number for a Kubernetes quantity, and undefined for other values", () => {
    const found = ["1.5Gi", "1e3", "1E", "700m", "2G", 128, ".5"].map(parseQuantity);
    expect(found).to.deep.equal([1.5 * 2 ** 30, 1_000, 1e18, 0.7, 2e9, 128, 0.5]);
    const invalid = [undefined, "lots", "1 Gi", "1KB"].map(parseQuantity);
    expect(invalid).to.deep.equal([undefined, undefined, undefined, undefined]);
  });

  it("wraps an exponent at 32 bits, as the API server does", () => {
    const quantities = ["1e-4294967284", "1e4294967299", "1.25e-2147483648", "1.5e-3"];
    expect(quantities.map(parseQuantity)).to.deep.equal([1e12, 1_000, Infinity, 0.0015]);
  });

  it("reads only the last digits of a long exponent", () => {
    const parse = mock.method(globalThis, "BigInt");
    try {
      expect(parseQuantity(`1e-${"7".repeat(1_000)}${"0".repeat(31)}3`)).to.equal(0.001);
      expect(parse.mock.calls.filter((call) => String(call.arguments[0]).length > 32)).to.have.length(0);
    } finally {
      parse.mock.restore();
    }
  });

  it("doesn't convert a list to text", () => {
    expect(parseQuantity([["5"]])).to.equal(undefined);
  });

  it("accepts a sign, which the API server does not remove", () => {
    expect(["+21Gi", "+5", "-500m"].map(parseQuantity)).to.deep.equal([21 * 2 ** 30, 5, -0.5]);
  });

  it("ignores the padding that Kubernetes ignores", () => {
    for (const padded of [" 64Gi", "64Gi  ", "\u00a064Gi", "\u008564Gi\u0085", "\u300064Gi\u2003"]) {
      expect(parseQuantity(padded), JSON.stringify(padded)).to.equal(64 * 2 ** 30);
    }
    expect([" ", "64\u0085Gi"].map(parseQuantity)).to.deep.equal([undefined, undefined]);
  });
});

describe("toQuantity(value)", () => {
  it("removes padding, as the API server does", () => {
    expect([" 64Gi", "0.5 "].map((value) => toQuantity(value))).to.deep.equal(["64Gi", "500m"]);
  });
});

describe("findQuantityIssues(quantities, path)", () => {
  const check = (quantities: object) => findQuantityIssues(quantities, ["a"]);

  it("accepts the units of each resource", () => {
    expect(check({ cpu: "500m", "limits.cpu": 64, memory: "1.5Gi", "requests.storage": "10G" })).to.deep.equal([]);
    expect(check({ b: { memory: 0, "hugepages-2Mi": "4Mi", pods: 10, "example.com/gpu": "16Gi" } })).to.deep.equal([]);
  });

  it("reports an invalid or implausible quantity, and suggests the unit that was probably meant", () => {
    for (const [resource, quantity, message] of [
      ["memory", "128m", '"128m" is only 0.128 bytes: use 128Mi'],
      ["requests.memory", 64, '"64" is only 64 bytes: use 64Mi'],
      ["memory", 2048, '"2048" is only 2048 bytes: use 2048Mi'],
      ["limits.memory", "512k", '"512k" is only 512000 bytes: use 512Mi'],
      ["memory", "64K", '"64K" is not a quantity: use 64Mi'],
      ["memory", "4096K", '"4096K" is not a quantity: use 4096Ki'],
      ["ephemeral-storage", "2GB", '"2GB" is not a quantity: use 2Gi'],
      ["hugepages-2Mi", "4m", '"4m" is only 0.004 bytes: use 4Mi'],
      ["cpu", "500Mi", '"500Mi" is not a number of CPUs: use a quantity such as 500m or 2'],
      ["cpu", "-1", '"-1" is negative'],
      ["memory", "1Gi\n", '"1Gi\n" is not a quantity: use 1Gi'],
      ["cpu", " 1", '" 1" is not a number of CPUs: use a quantity such as 500m or 2'],
      ["pods", "1 ", '"1 " is not a whole number'],
      ["pods", "500m", '"500m" is not a whole number'],
    ] as const) {
      expect(check({ b: { [resource]: quantity } })).to.deep.equal([{ path: ["a", "b", resource], message }]);
    }
  });
});
