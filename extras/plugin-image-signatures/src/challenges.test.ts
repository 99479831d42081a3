import { expect } from "chai";
import { describe, it } from "mocha";
import { parseChallenges } from "./challenges.ts";

describe("parseChallenges(header)", () => {
  const parse = (header: string) =>
    parseChallenges(header).map(({ scheme, parameters }) => [scheme, Object.fromEntries(parameters)]);

  it("reads plain and quoted values, in any case and with spaces", () => {
    expect(parse('BEARER Realm=https://a.test/token?a=b , service = "a \\"b\\""')).to.deep.equal([
      ["bearer", { realm: "https://a.test/token?a=b", service: 'a "b"' }],
    ]);
  });

  it("doesn't take the rest of an unquoted list for a scheme", () => {
    expect(parse('Bearer scope=repository:a:pull,push,realm="b"')).to.deep.equal([
      ["bearer", { scope: "repository:a:pull", realm: "b" }],
    ]);
  });

  it("keeps the parameters of each challenge apart, and finds none inside a quoted value", () => {
    expect(parse('Basic realm="a, Bearer realm=https://b.test", Bearer realm="c",Negotiate')).to.deep.equal([
      ["basic", { realm: "a, Bearer realm=https://b.test" }],
      ["bearer", { realm: "c" }],
      ["negotiate", {}],
    ]);
  });
});
