import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { createProgressCounter, withProgress } from "./progress.ts";

describe("withProgress(terminal, step, work)", () => {
  it("prints each step once, in its own line, without a terminal", async () => {
    const terminal = createTestTerminal();
    const work = async (showProgress: (what: string) => void) => {
      while (terminal.errWithProgress() === "") await delay(1);
      for (const what of ["1 of 2", "1 of 2", "2 of 2"]) showProgress(what);
    };
    await withProgress(terminal, "reading", work, 0);
    expect(terminal.errWithProgress()).to.equal("reading …\n1 of 2 …\n2 of 2 …\n");
  });

  it("shows the seconds in one line of a terminal, and removes the line if the work fails", async () => {
    const terminal = createTestTerminal({ isTTY: { stdin: true, stdout: true, stderr: true } });
    const work = async () => {
      // Each redraw begins with `\r`, so this waits for two of them.
      while (terminal.errWithProgress().split("\r").length < 3) await delay(1);
      throw new Error("torn");
    };
    const failed = withProgress(terminal, "reading", work, 0).catch(({ message }) => message);
    expect(await failed).to.equal("torn");
    // Cut out everything from the first elapsed time to the last one, because the number of redraws varies.
    const [first, last] = terminal.errWithProgress().split(/\d+ s.*\d s/s);
    expect([first, last]).to.deep.equal(["\rreading … ", "\u001B[K\r\u001B[K"]);
  });
});

describe("createProgressCounter(show)", () => {
  function listShown(objects: number, msPerObject: number): number[] {
    const shown: number[] = [];
    let now = 0;
    const countObject = createProgressCounter(
      (count) => shown.push(count),
      () => now,
    );
    for (let index = 0; index < objects; index++) {
      now += msPerObject;
      countObject();
    }
    return shown;
  }

  it("shows every thousandth of fast objects, and slow ones every few seconds", () => {
    expect(listShown(2500, 1)).to.deep.equal([1000, 2000]);
    expect(listShown(7, 2000)).to.deep.equal([3, 6]);
  });
});
