import { expect } from "chai";
import { describe, it } from "mocha";
import { podRequest } from "../../../test/reviews.ts";
import { ALLOWED, type Outcome, type PluginDenial } from "../outcome.ts";
import { toAdmissionResponse } from "./encode-review.ts";

const request = podRequest({ uid: "u" });

function denied(...denials: PluginDenial[]): Outcome {
  return { ...ALLOWED, kind: "deny", denials };
}

describe("toAdmissionResponse(request, outcome): AdmissionResponse", () => {
  it("encodes the patch and its type", () => {
    const patch = [{ op: "add" as const, path: "/metadata/labels/é", value: "😀" }];
    const response = toAdmissionResponse(request, { ...ALLOWED, patch });
    expect(response.patchType).to.equal("JSONPatch");
    const text = Buffer.from(response.patch as string, "base64").toString();
    expect(JSON.parse(text)).to.deep.equal(patch);
  });

  it("uses the code 403 for a denial by default", () => {
    expect(toAdmissionResponse(request, denied({ plugin: "a", message: "no" }))).to.deep.equal({
      uid: "u",
      allowed: false,
      status: {
        status: "Failure",
        message: "no",
        reason: "Forbidden",
        code: 403,
        details: { causes: [{ reason: "Forbidden", message: "no" }] },
      },
    });
  });

  it("joins all denials, with code and reason of the first and the longest retryAfterSeconds", () => {
    const { status } = toAdmissionResponse(
      request,
      denied(
        {
          plugin: "a",
          message: "first",
          code: 429,
          reason: "TooManyRequests",
          retryAfterSeconds: 5,
        },
        { plugin: "b", message: "second", field: "spec.x", code: 400, retryAfterSeconds: 7 },
        { plugin: "b", message: "third", reason: "Invalid" },
      ),
    );
    expect(status).to.deep.include({
      message: "first; spec.x: second; third",
      code: 429,
      reason: "TooManyRequests",
      details: {
        causes: [
          { reason: "TooManyRequests", message: "first" },
          { reason: "Forbidden", message: "second", field: "spec.x" },
          { reason: "Invalid", message: "third" },
        ],
        retryAfterSeconds: 7,
      },
    });
  });

  it("uses the standard code of a reason, unless the denial has a code", () => {
    const codeOf = (details: object) =>
      toAdmissionResponse(request, denied({ plugin: "a", message: "no", ...details })).status?.code;
    const reasons = ["BadRequest", "Conflict", "Invalid", "TooManyRequests", "OurOwn", "constructor"];
    expect(reasons.map((reason) => codeOf({ reason }))).to.deep.equal([400, 409, 422, 429, 403, 403]);
    expect(codeOf({ reason: "Conflict", code: 400 })).to.equal(400);
  });

  const invalid = { plugin: "a", message: "is wrong", field: "spec.schedule", reason: "Invalid" };

  it("names the object if all denials are Invalid", () => {
    const kind = { group: "batch", version: "v1", kind: "CronJob" };
    expect(toAdmissionResponse({ ...request, kind, name: "x" }, denied(invalid)).status).to.deep.equal({
      status: "Failure",
      message: 'CronJob.batch "x" is invalid: spec.schedule: is wrong',
      reason: "Invalid",
      code: 422,
      details: {
        group: "batch",
        kind: "CronJob",
        name: "x",
        causes: [{ reason: "Invalid", message: "is wrong", field: "spec.schedule" }],
      },
    });
  });

  it("responds with Forbidden if Invalid comes before another reason, so that clients do not retry", () => {
    const { status } = toAdmissionResponse(
      request,
      denied(invalid, { plugin: "b", message: "busy", reason: "TooManyRequests" }),
    );
    expect(status).to.include({ code: 403, reason: "Forbidden", message: "spec.schedule: is wrong; busy" });
  });

  it("names the workload after the denials when a controller creates an object, but not for an update", () => {
    const ownerReferences = [{ kind: "StatefulSet", name: "db", controller: true }];
    const created = podRequest({ namespace: "shop", object: { metadata: { ownerReferences } } });
    const outcome = denied({ plugin: "a", message: "runs as root" });
    const messageOf = (overrides: object) => toAdmissionResponse({ ...created, ...overrides }, outcome).status?.message;
    expect(messageOf({})).to.equal("runs as root (from StatefulSet shop/db)");
    // The message names no workload, because a user who updates a Pod knows its workload.
    expect(messageOf({ operation: "UPDATE" })).to.equal("runs as root");
  });

  it("includes warnings and audit annotations for allowed and denied requests", () => {
    const auditAnnotations = new Map([
      ["constructor", "a"],
      ["team", "b"],
    ]);
    const findings = { warnings: ["one\ntwo"], auditAnnotations };
    for (const outcome of [ALLOWED, denied({ plugin: "a", message: "no" })]) {
      expect(toAdmissionResponse(request, { ...outcome, ...findings })).to.deep.include({
        warnings: ["one", "two"],
        auditAnnotations: { constructor: "a", team: "b" },
      });
    }
  });
});
