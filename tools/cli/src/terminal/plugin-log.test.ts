import { expect } from "chai";
import { describe, it } from "mocha";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { createPluginLogger } from "./plugin-log.ts";

describe("createPluginLogger(terminal): Logger", () => {
  // Like the errors of axios, which have the whole request.
  const error = Object.assign(new Error("status code 403"), { config: { data: "SECRET" } });

  it("prints the same line of two requests once, without the fields of a request", () => {
    const terminal = createTestTerminal();
    const log = createPluginLogger(terminal).child({ plugin: "a" });
    for (const name of ["web", "db"]) log.child({ uid: name, name }).warn({ host: "scanner" }, "down");
    expect(terminal.err()).to.equal("a warn: down  host=scanner\n");
  });

  const calls = {
    "a field": [{ error }, "failed"],
    "an array": [{ errors: [error] }, "failed"],
    "the first argument": [error],
    "the message": [{}, error],
    "an argument after the message": ["failed:", error],
  };
  for (const [place, args] of Object.entries(calls)) {
    it(`prints only the message and the location of an error in ${place}`, () => {
      const terminal = createTestTerminal();
      Reflect.apply(createPluginLogger(terminal).child({ plugin: "a" }).error, undefined, args);
      expect(terminal.err()).to.include("status code 403").and.not.include("SECRET");
    });
  }
});
