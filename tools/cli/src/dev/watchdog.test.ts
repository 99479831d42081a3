import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { expect } from "chai";
import { describe, it } from "mocha";

describe("startWatchdog(plugins, times)", () => {
  it("names the plugin that blocks the process, and kills the process", async () => {
    const url = new URL("watchdog.ts", import.meta.url).href;
    const program = `
      import { rememberPlugin, startWatchdog } from "${url}";
      startWatchdog(["one", "two"], { logSeconds: 1, killSeconds: 2 });
      setTimeout(() => {
        rememberPlugin("two");
        for (;;);
      }, 500);`;
    const args = ["--no-warnings", "--input-type=module", "--eval", program];
    const child = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"] });
    const output = text(child.stdout);
    const [, signal] = (await once(child, "exit")) as [number | null, string | null];
    expect(signal).to.equal("SIGKILL");
    const lines = (await output)
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line) as { plugin: string; msg: string });
    expect(lines.map(({ plugin }) => plugin)).to.deep.equal(["two", "two"]);
    expect(lines[1]?.msg).to.include("blocked for 2 s and ends now");
  });
});
