import { expect } from "chai";
import { describe, it } from "mocha";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { createColors } from "./colors.ts";
import { writeOutput } from "./output.ts";

describe("writeOutput(terminal, format, data, render)", () => {
  it("aligns the columns of a table, even with coloured cells", async () => {
    const terminal = createTestTerminal({ colours: true });
    const name = createColors(terminal)("error", "leaf");
    const rows = [
      [name, "90"],
      ["authority", "365"],
      ["none", ""],
    ];
    await writeOutput(terminal, "table", {}, () => ({ columns: ["name", "days left"], rows }));
    expect(terminal.out()).to.equal(
      "NAME        DAYS LEFT\n\u001B[31mleaf\u001B[39m        90\nauthority   365\nnone\n",
    );
  });
});
