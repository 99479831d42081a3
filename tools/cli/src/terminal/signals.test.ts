import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";

/** After a signal, this command keeps cleaning up until its standard input ends. */
const COMMAND = `
  import { waitForShutdownSignal } from ${JSON.stringify(import.meta.resolve("./signals.ts"))};
  process.stdin.resume();
  void waitForShutdownSignal().then(() => {
    // Send the duplicate from here, so that it arrives promptly on a busy machine too.
    if (process.argv[1]) process.kill(process.pid, process.argv[1]);
    console.log("closing");
  });
  console.log("started");`;

describe("waitForShutdownSignal()", () => {
  let child: ChildProcessWithoutNullStreams;
  afterEach(() => child.kill("SIGKILL"));

  async function start(duplicate = ""): Promise<void> {
    child = spawn(process.execPath, ["--input-type=module", "--eval", COMMAND, duplicate]);
    await once(child.stdout, "data");
  }

  for (const signal of ["SIGINT", "SIGTERM"] as const) {
    it(`lets the command clean up if ${signal} arrives twice, as under npm run or timeout`, async () => {
      await start(signal);
      const exited = once(child, "exit");
      child.stdout.once("data", () => child.stdin.end());
      child.kill(signal);
      expect(await exited).to.deep.equal([0, null]);
    });
  }

  it("lets a later Ctrl-C kill a command whose cleanup hangs", async () => {
    await start();
    while (child.kill("SIGINT")) await delay(50);
    expect(child.signalCode).to.equal("SIGINT");
  });
});
