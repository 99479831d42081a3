import { expect } from "chai";
import { describe, it } from "mocha";
import { podRequest } from "../../../test/reviews.ts";
import { findReturnIssue } from "./return-value.ts";

describe("findReturnIssue(returned, request, phase)", () => {
  const patch = [{ op: "add", path: "/metadata/labels", value: {} }];

  it("reports a patch that a mutator returns in the fields of an AdmissionResponse", () => {
    const patchType = "JSONPatch";
    for (const returned of [{ patch }, { patch, patchType }, { patch: btoa(JSON.stringify(patch)), patchType }]) {
      expect(findReturnIssue(returned, podRequest(), "mutate")).to.include("modify request.object in place");
    }
  });

  it("tolerates other values that have a field named patch", () => {
    for (const returned of [{ patch, target: "web" }, { patch: 3 }, { patch: "latest" }, { patch: ["a"] }]) {
      expect(findReturnIssue(returned, podRequest(), "mutate")).to.equal(undefined);
    }
  });

  it("tolerates a part of the object, which Object.assign() returns", () => {
    const override = { patch };
    const object = { ...podRequest().object, spec: { overrides: [override] } };
    expect(findReturnIssue(override, podRequest({ object }), "mutate")).to.equal(undefined);
  });
});
