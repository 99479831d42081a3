import type { RecordedReview } from "@gatewright/inspector";
import { expect } from "chai";
import { describe, it } from "mocha";
import { formatReview } from "./format-review.ts";

const review = {
  id: "1",
  time: "",
  path: "/validate/a.example.com",
  phase: "validate",
  webhook: "a.example.com",
  timeoutMs: 10_000,
  milliseconds: 1.6,
  result: "denied",
  request: {
    uid: "1",
    operation: "CREATE",
    name: "web",
    namespace: "team-a",
    oldObject: null,
    kind: { group: "", version: "v1", kind: "Pod" },
    userInfo: { username: "jane\u001b[2J" },
    resource: { group: "", version: "v1", resource: "pods" },
    object: null,
  },
  findings: [
    { plugin: "one", kind: "denial", message: "not allowed", field: "spec.hostNetwork" },
    { plugin: "two", kind: "denial", message: "no\nnot that", enforcement: "warn" },
  ],
  patch: [],
  plugins: [{ name: "one", milliseconds: 1, reads: [], log: [{ level: "info", message: "looking" }] }],
} as const satisfies RecordedReview;

describe("formatReview(review, colours)", () => {
  it("shows the request, each finding and each log line, without control characters", () => {
    expect(formatReview(review, false).split("\n")).to.deep.equal([
      "✕ CREATE pods team-a/web by jane [2J   one: spec.hostNetwork: not allowed   2 ms",
      "    two (not enforced): no not that",
      "    one info: looking",
      "",
    ]);
  });

  it("shows a denial's field even if the message contains it as part of a word", () => {
    const findings = [{ plugin: "one", kind: "denial", message: "must specify a team", field: "spec" }] as const;
    expect(formatReview({ ...review, findings }, false)).to.include("one: spec: must specify a team");
  });

  it("shows the field once for a plugin that is not enforced", () => {
    const message = "would deny: spec: no";
    const findings = [{ plugin: "one", kind: "denial", message, field: "spec", enforcement: "warn" }] as const;
    expect(formatReview({ ...review, findings }, false)).to.include(`one (not enforced): ${message}`);
  });

  it("shows the first three changes, with the mutators whose changes were applied", () => {
    const patch = ["a", "b", "c", "d"].map((name) => ({ op: "remove" as const, path: `/${name}` }));
    const plugins = [{ name: "one", patch }, { name: "idle" }, { name: "warns", patch }].map((plugin) => ({
      ...plugin,
      log: [],
    }));
    const findings = [{ plugin: "warns", kind: "change", message: "would change", enforcement: "warn" }];
    const text = formatReview({ ...review, result: "changed", findings, patch, plugins }, false);
    expect(text)
      .to.match(/^~ CREATE /)
      .and.include("\n    one: remove /a, remove /b, remove /c, …\n");
  });
});
