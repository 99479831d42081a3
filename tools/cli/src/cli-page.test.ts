import { readFile } from "node:fs/promises";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createTestTerminal } from "../test/test-terminal.ts";
import { runGatewright } from "./run-gatewright.ts";

describe("docs/cli.md", () => {
  it("shows the output of gatewright --help", async () => {
    const terminal = createTestTerminal({ columns: 100 });
    await runGatewright(["--help"], terminal);
    const page = await readFile(new URL("../../../docs/cli.md", import.meta.url), "utf8");
    expect(/```text\n(.*?)```/s.exec(page)?.[1]).to.equal(terminal.out());
  });
});
