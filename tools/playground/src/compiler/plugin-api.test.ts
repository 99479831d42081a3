import * as core from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import * as pluginApi from "./plugin-api.ts";

describe("the playground's @gatewright/core", () => {
  it("lacks only the functions of the server", () => {
    const missing = Object.keys(core).filter((name) => !(name in pluginApi));
    expect(missing).to.have.members(["createServer", "createWebhooks", "describeServer", "serve"]);
  });
});
