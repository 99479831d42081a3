import { expect } from "chai";
import { describe, it } from "mocha";
import { createTestTerminal } from "../test/test-terminal.ts";
import { runGatewright } from "./run-gatewright.ts";

async function run(...args: string[]) {
  const terminal = createTestTerminal();
  const code = await runGatewright(["policies", ...args], terminal);
  return { code, out: terminal.out(), err: terminal.err() };
}

describe("gatewright policies", () => {
  it("lists all policies, or shows the configuration of a policy", async () => {
    const all = await run();
    expect(all.code).to.equal(0);
    expect(all.out).to.match(/^allowed-registries +Images come from allowed registries$/m);
    const result = await run("@gatewright/policies/allowed-registries");
    expect(result.out).to.match(/^# allowed-registries\n[^]*registries:/);
  });

  for (const format of ["json", "yaml"]) {
    it(`accepts -o ${format} only for the list`, async () => {
      expect(await run("-o", format)).to.include({ code: 0 });
      const result = await run("no-latest-tag", "-o", format);
      expect(result).to.include({ code: 2, out: "" });
      expect(result.err).to.include(`--output ${format}`);
    });
  }

  it("rejects an unknown policy", async () => {
    expect(await run("../README")).to.deep.equal({
      code: 2,
      out: "",
      err: 'there is no policy "../README": gatewright policies lists all policies\n',
    });
  });
});
