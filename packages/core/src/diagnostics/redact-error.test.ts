import { inspect } from "node:util";
import { expect } from "chai";
import { describe, it } from "mocha";
import { ClusterError, GatewrightError } from "./errors.ts";
import { redactError } from "./redact-error.ts";

const VALUE = "hunter2";

function createCircularError(): Error {
  const error = new Error(VALUE);
  return Object.assign(error, { cause: error, errors: [error] });
}

describe("redactError(error): Error", () => {
  const errors: Record<string, unknown> = {
    "a message with lines that look like frames": new Error(`a\n    at ${VALUE} (file:///a.ts:1:1)`),
    "a message that was replaced": Object.assign(new Error(`a\n${VALUE}`), { message: "b" }),
    "a cause": new GatewrightError("GW_PLUGIN_ERROR", "failed", { cause: new Error(VALUE) }),
    "a cause that is a string": new Error("failed", { cause: VALUE }),
    "an AggregateError": new AggregateError([new Error(VALUE), VALUE]),
    "a circular error": createCircularError(),
    "another property": Object.assign(new TypeError("Invalid URL"), { input: VALUE }),
    "a thrown string": VALUE,
    "the API server's response": new ClusterError(VALUE, { status: 403, reason: "Forbidden", cause: { a: VALUE } }),
    "a quoted argument": new GatewrightError("GW_INVALID_ARGUMENT", `must be a list, not "${VALUE}"`),
  };
  for (const [title, error] of Object.entries(errors)) {
    it(`removes a value from ${title}`, () => {
      expect(inspect(redactError(error), { depth: null })).not.to.include(VALUE);
    });
  }

  it("keeps the type, the code and the stack frames", () => {
    const { stack } = redactError(Object.assign(new RangeError(VALUE), { code: "ERR_RANGE" }));
    expect(stack).to.match(/^RangeError: .*\(code ERR_RANGE\)\n {4}at .*redact-error\.test\.ts:\d+/);
  });

  it("keeps the call that the API server has rejected", () => {
    const call = "POST https://cluster/api/v1/namespaces/shop/configmaps: 403 Forbidden";
    const error = new ClusterError(`${call}: ${VALUE}`, { status: 403, reason: "Forbidden", cause: {} });
    expect(redactError(error).message).to.include(call).and.not.include(VALUE);
  });

  it("keeps Gatewright's own messages", () => {
    const error = new GatewrightError("GW_PLUGIN_TIMEOUT", "timed out");
    expect(redactError(error)).to.equal(error);
  });
});
