import { expect } from "chai";
import { describe, it } from "mocha";
import { createRequest } from "./create-request.ts";

describe("createRequest", () => {
  it("rejects a resource without a version, because no rule would match the request", () => {
    const content = { operation: "CREATE", resource: "pods", object: {}, oldObject: null, userInfo: {} } as const;
    expect(() => createRequest(content)).to.throw(TypeError, '"pods" is not a resource: write it like "v1/pods"');
  });
});
