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
});
