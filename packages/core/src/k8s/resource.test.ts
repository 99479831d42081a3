import { expect } from "chai";
import { describe, it } from "mocha";
import { parseResourceKey } from "./resource.ts";

describe("parseResourceKey(key): ResourceParts | undefined", () => {
  it("returns the group, version, resource and subresource", () => {
    const pods = { group: "", version: "v1", resource: "pods", subresource: undefined };
    expect(parseResourceKey("v1/pods")).to.deep.equal(pods);
    expect(parseResourceKey("v1/pods/status")).to.deep.equal({ ...pods, subresource: "status" });
    expect(parseResourceKey("a.example.com/v2alpha11/pods/scale")).to.deep.equal({
      group: "a.example.com",
      version: "v2alpha11",
      resource: "pods",
      subresource: "scale",
    });
  });

  it("accepts the unusual versions of custom resources", () => {
    for (const version of ["v0", "v1beta", "v1p1beta1", "v1api20200601"]) {
      expect(parseResourceKey(`example.com/${version}/widgets`)).to.include({ group: "example.com", version });
    }
  });

  it("returns undefined for an invalid key", () => {
    const keys = ["", "pods", "v1/", "v1/Pods", "/v1/pods", "apps/deployments", "v1/*"];
    keys.push("v1/pods/status/more", "v1/pods/../secrets", "Apps/v1/deployments", "v1/pods?a=1");
    keys.push("v1beta/pods", "apps/v1beta/deployments", "example.com/widgets/status");
    expect(keys.filter((key) => parseResourceKey(key) !== undefined)).to.deep.equal([]);
  });
});
