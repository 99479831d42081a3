import { runInNewContext } from "node:vm";
import { definePlugin } from "@gatewright/core";
import { createPipeline } from "@gatewright/core/review";
import { admit, creates } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { createPluginLogger } from "./plugin-log.ts";

describe("createPluginLogger(terminal): Logger", () => {
  // Like the errors of axios, which have the whole request.
  const error = Object.assign(new Error("status code 403"), { config: { data: "SECRET" } });

  it("prints the same line of two requests once, with the plugin's own fields but not the request's", async () => {
    const terminal = createTestTerminal();
    const plugin = definePlugin({
      name: "a",
      validate: {
        on: { "v1/pods": ["CREATE"] },
        handle({ uid }, { log }) {
          log.warn({ uid, user: "scanner" }, "down");
          log.child({ uid: 1000, name: "app" }).warn("bad user");
          log.child({ resource: "db" }).warn("slow");
        },
      },
    });
    const webhooks = { "a.example.com": { plugins: [plugin()] } };
    const pipeline = await createPipeline({ webhooks, log: createPluginLogger(terminal) });
    for (const name of ["web", "db"]) {
      const pod = { apiVersion: "v1", kind: "Pod", metadata: { name }, spec: { containers: [{ name, image: name }] } };
      await admit(pipeline, creates(pod));
    }
    await pipeline.close();
    expect(terminal.err()).to.equal(
      "a warn: down  user=scanner\na warn: bad user  name=app\na warn: slow  resource=db\n",
    );
  });

  const calls = {
    "a field": [{ error }, "failed"],
    "an array": [{ errors: [error] }, "failed"],
    "a settled promise": [{ results: [{ status: "rejected", reason: error }] }, "failed"],
    "a Map": [{ errors: new Map([["a", error]]) }, "failed"],
    "a Set after the message": ["failed:", new Set([error])],
    "another realm": [runInNewContext('Object.assign(new Error("status code 403"), { data: "SECRET" })')],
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
