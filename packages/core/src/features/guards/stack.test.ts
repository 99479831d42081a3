import { existsSync } from "node:fs";
import { mock } from "node:test";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createStackReader, formatStack, getActivity } from "./stack.ts";

describe("the watchdog's stack inspection", () => {
  for (const inspect of [formatStack, getActivity]) {
    it(`runs no regular expression in ${inspect.name}, because that can crash an interrupted one`, () => {
      const readStack = createStackReader();
      const exec = mock.method(RegExp.prototype, "exec");
      try {
        inspect(readStack());
      } finally {
        exec.mock.restore();
      }
      expect(exec.mock.callCount()).to.equal(0);
    });
  }

  it("counts the log's output as the runtime, which is unsafe to terminate", () => {
    const site = {
      getFileName: () => import.meta.resolve("../telemetry/log-output.ts"),
      getFunctionName: () => "write",
    };
    expect(existsSync(new URL(site.getFileName()))).to.equal(true);
    expect(getActivity([site as NodeJS.CallSite])).to.equal("runtime");
  });
});
