import { expect } from "chai";
import { describe, it } from "mocha";
import type { RecordedReview } from "../../src/protocol/recorded-review.ts";
import { deniedPod } from "../../test/sample-reviews.ts";
import { findRequestDenials } from "./request-denials.ts";

const { request } = deniedPod();
const at = (milliseconds: number) => new Date(milliseconds).toISOString();
const denial = deniedPod({ time: at(10_000) });
const allowed = (id: string, milliseconds: number, change: Partial<RecordedReview> = {}) =>
  deniedPod({ id, time: at(milliseconds), webhook: "other.example.com", result: "allowed", findings: [], ...change });
const findIds = (...reviews: RecordedReview[]) => [...findRequestDenials(reviews).keys()];

describe("findRequestDenials", () => {
  it("marks earlier mutating calls, also slow ones, and parallel validating calls", () => {
    const slow = allowed("slow", 5_000, { phase: "mutate", milliseconds: 4_900 });
    const reviews = [slow, allowed("mutate", 9_990, { phase: "mutate" }), denial, allowed("validate", 10_001)];
    expect(findIds(...reviews)).to.have.members(["slow", "mutate", "validate"]);
  });

  it("marks the calls before a denial by a mutating webhook", () => {
    expect(findIds(allowed("a", 9_990, { phase: "mutate" }), { ...denial, phase: "mutate" })).to.deep.equal(["a"]);
  });

  it("doesn't mark a request for another version of the object, right before or after the denied one", () => {
    const corrected = { request: { ...request, object: { ...request.object, spec: {} } } };
    for (const start of [9_900, 10_100]) {
      const reviews = [allowed("a", start, { ...corrected, phase: "mutate" }), allowed("b", start + 5, corrected)];
      expect(findIds(denial, ...reviews)).to.deep.equal([]);
    }
  });

  it("doesn't mark the requests of other users, for other objects, or at other times", () => {
    const reviews = [
      allowed("user", 10_000, { request: { ...request, userInfo: { username: "joe" } } }),
      allowed("name", 9_990, { phase: "mutate", request: { ...request, name: "other" } }),
      allowed("earlier", 5_000, { phase: "mutate" }),
      allowed("later", 15_000),
    ];
    expect(findIds(denial, ...reviews)).to.deep.equal([]);
  });
});
