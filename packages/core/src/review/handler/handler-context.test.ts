import { expect } from "chai";
import { describe, it } from "mocha";
import { createRecordingLogger } from "../../../test/log-recorder.ts";
import { podRequest } from "../../../test/reviews.ts";
import { GatewrightError } from "../../diagnostics/errors.ts";
import type { LoadedHook } from "../../webhook/loaded-plugin.ts";
import type { RunningPlugin } from "../../webhook/running-plugin.ts";
import { formatDenial } from "./findings.ts";
import { createContext } from "./handler-context.ts";

const hook = { sideEffects: "None" } as LoadedHook;

function setUp() {
  const log = createRecordingLogger();
  const lateCalls: string[] = [];
  const config = Object.freeze({ a: 1 });
  const openCluster = () => ({});
  const fields = { name: "one", config, state: { s: 1 }, log, openCluster };
  const plugin = fields as unknown as RunningPlugin;
  const timeoutAt = performance.now() + 5_000;
  const created = createContext(plugin, hook, podRequest({ uid: "u1" }), timeoutAt, {
    deadline: timeoutAt,
    observer: { callAfterEnd: (_plugin, method) => void lateCalls.push(method) },
  });
  return { ...created, log, lateCalls, plugin, timeoutAt };
}

const expectInvalid = (call: () => void, message: RegExp) =>
  expect(call).to.throw(GatewrightError, message).with.property("code", "GW_INVALID_ARGUMENT");

describe("createContext(plugin, hook, request, timeoutAt, scope)", () => {
  it("exposes the plugin's config and state, and a logger that identifies the request", () => {
    const { context, log, plugin } = setUp();
    expect(context.config).to.equal(plugin.config);
    expect(context.state).to.equal(plugin.state);
    context.log.info({ extra: 1 }, "hello");
    expect(log.lines).to.have.length(1);
    expect(log.lines[0]).to.include({ uid: "u1", user: "alice", operation: "CREATE", resource: "v1/pods", extra: 1 });
  });

  it("expresses the deadline as a Unix timestamp", () => {
    const { context, timeoutAt } = setUp();
    const { deadline } = context;
    expect(deadline).to.satisfy(Number.isInteger);
    // The two clocks are not read at the same time. With a wrong clock, the difference would be days.
    expect(deadline).to.be.closeTo(Date.now() + timeoutAt - performance.now(), 60_000);
  });

  it("collects denials, warnings and audit annotations in order", () => {
    const { context, findings } = setUp();
    const { deny, warn, audit } = context;
    deny("one");
    deny("two", { field: "spec.x", reason: "Bad", code: 429, retryAfterSeconds: 3 });
    warn("careful");
    audit("team", "a");
    audit("team", "b");
    expect(findings.denials).to.deep.equal([
      { message: "one" },
      { message: "two", field: "spec.x", reason: "Bad", code: 429, retryAfterSeconds: 3 },
    ]);
    expect(findings.warnings).to.deep.equal(["careful"]);
    expect([...findings.annotations]).to.deep.equal([["team", "b"]]);
  });
});

describe("context.deny(message, details?): void", () => {
  const rejected: Record<string, [args: unknown[], message: RegExp]> = {
    "an empty message": [[""], /needs a message/],
    "an Error as message": [[new Error("no")], /needs a message/],
    "null as details": [["no", null], /must be \{ field, reason/],
    "a list as field": [["no", { field: ["spec"] }], /field .* must be a string, not object/],
    "code 399": [["no", { code: 399 }], /400 to 599, not 399/],
    "code 600": [["no", { code: 600 }], /400 to 599, not 600/],
    "a fraction as code": [["no", { code: 403.5 }], /403\.5/],
    "a negative retryAfterSeconds": [["no", { retryAfterSeconds: -1 }], /whole number .* not -1/],
    "a retryAfterSeconds above int32": [["no", { retryAfterSeconds: 2 ** 31 }], /whole number/],
  };
  for (const [what, [args, message]] of Object.entries(rejected)) {
    it(`rejects ${what}`, () => {
      const { context, findings } = setUp();
      expectInvalid(() => (context.deny as (...given: unknown[]) => void)(...args), message);
      expect(findings.denials).to.deep.equal([]);
    });
  }
});

describe("context.audit(key, value): void", () => {
  it("accepts only valid annotation keys of up to 63 characters", () => {
    const { context, findings } = setUp();
    const keys = ["a", "a_b-c.D1", "x".repeat(63), "constructor"];
    for (const key of keys) context.audit(key, "v");
    expect([...findings.annotations.keys()]).to.deep.equal(keys);
    for (const key of ["", "a/b", "-a", "a-", "x".repeat(64), "__proto__", "a\n"]) {
      expectInvalid(() => setUp().context.audit(key, "v"), /is not valid: use at most 63/);
    }
  });

  it("rejects values that are not strings", () => {
    expectInvalid(() => setUp().context.audit("a", 1 as never), /value of "a" must be a string/);
  });
});

describe("context.warn(message): void", () => {
  it("rejects a message that is not a string", () => {
    expectInvalid(() => setUp().context.warn(1 as never), /needs a string/);
  });
});

describe("the limits and the end of a review", () => {
  it("keeps 100 denials and 100 warnings, shortens long ones, and replaces the rest with one note", () => {
    const { context, findings } = setUp();
    for (let count = 0; count < 1_000; count++) {
      context.deny("x".repeat(10_000));
      context.warn("x".repeat(10_000));
    }
    const { denials, warnings } = findings;
    for (const messages of [denials.map(({ message }) => message), warnings]) {
      expect(messages).to.have.length(101);
      expect(messages[0]).to.have.length(4_096);
      expect(messages.at(-1)).to.equal("and more");
    }
  });

  it("makes later calls of deny(), warn() and audit() throw, and reports them", () => {
    const { context, end, findings, lateCalls } = setUp();
    const { deny, warn, audit } = context;
    end();
    for (const [verb, call] of Object.entries({
      deny: () => deny("no"),
      warn: () => warn("no"),
      audit: () => audit("a", "b"),
    })) {
      expect(call)
        .to.throw(GatewrightError, `plugin "one" called ${verb}() after its review had finished`)
        .with.property("code", "GW_CONTEXT_ENDED");
    }
    expect(lateCalls).to.deep.equal(["deny", "warn", "audit"]);
    expect(findings.denials).to.deep.equal([]);
  });

  it("reports and ignores deny(), warn() and audit() after a timeout, also in a listener of the signal", () => {
    const { context, end, findings, lateCalls } = setUp();
    context.signal.addEventListener("abort", () => context.deny("aborted"));
    end(new Error("timed out"));
    end();
    context.deny("");
    context.warn("late");
    context.audit("a", "b");
    expect(lateCalls).to.deep.equal(["deny", "deny", "warn", "audit"]);
    expect(findings).to.deep.equal({ denials: [], warnings: [], annotations: new Map() });
  });

  it("blames the timeout rather than a missing await for calls after a timeout", () => {
    const { context, end } = setUp();
    end(new Error("timed out"));
    const callCan = () => context.can({ verb: "get", path: "/metrics" });
    expect(callCan).to.throw(/after its review had timed out/);
    expect(callCan).to.not.throw(/await/);
  });

  it("aborts the signal only if the review ends with an error, even if the signal is first read afterwards", () => {
    const { context, end } = setUp();
    const { signal } = context;
    expect(context.signal).to.equal(signal);
    const reason = new Error("too late");
    end(reason);
    expect(signal.aborted).to.equal(true);
    expect(signal.reason).to.equal(reason);
    const readAfterEnd = setUp();
    readAfterEnd.end(reason);
    expect(readAfterEnd.context.signal.reason).to.equal(reason);
    const inTime = setUp();
    inTime.end();
    expect(inTime.context.signal.aborted).to.equal(false);
  });
});

describe("formatDenial(denial)", () => {
  for (const [field, message] of [
    ["spec", "you must specify a team"],
    ["spec", "specify a team"],
    ["data", "must not have data of users"],
    ["spec.host", "spec.hostNetwork needs a host"],
    ["spec.replicas", "status.spec.replicas differs"],
  ] as const) {
    it(`adds ${field} to "${message}"`, () => {
      expect(formatDenial({ message, field })).to.equal(`${field}: ${message}`);
    });
  }

  for (const [field, message] of [
    ["spec", "spec must have a team"],
    ["spec.containers[0].image", "add a tag to spec.containers[0].image."],
  ] as const) {
    it(`does not repeat ${field} in "${message}"`, () => {
      expect(formatDenial({ message, field })).to.equal(message);
    });
  }
});
