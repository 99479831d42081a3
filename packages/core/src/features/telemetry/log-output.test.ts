import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";

interface Line {
  msg: string;
  index?: number;
  lines?: number;
}

const MIB = 1024 * 1024;
const toUrl = (file: string) => JSON.stringify(new URL(file, import.meta.url).href);
const toIndexes = (length: number) => Array.from({ length }, (_, index) => index);

describe("LogOutput", () => {
  const children: ChildProcessWithoutNullStreams[] = [];
  afterEach(() => {
    for (const child of children.splice(0)) {
      child.kill("SIGKILL");
      child.stdout.destroy();
    }
  });

  /**
   * Runs `code` in a process, where `logLines(count, length)` logs numbered lines. Its standard output is a socket, or
   * with `isPiped` a pipe, as in a container.
   */
  function run(code: string, { isPiped = false } = {}): ChildProcessWithoutNullStreams {
    const script = `import { createLogger } from ${toUrl("./create-logger.ts")};
      const loggers = [createLogger(), createLogger()];
      let index = 0;
      const logLines = (count, length) => {
        while (count-- > 0) loggers[index % 2].info({ index: index++ }, "é".repeat(length / 2));
      };
      ${code}`;
    const args = ["--max-old-space-size=64", "--expose-gc", "--input-type=module", "-e", script];
    const child = isPiped
      ? spawn("bash", ["-c", 'exec "$@" > >(cat)', "bash", process.execPath, ...args])
      : spawn(process.execPath, args);
    children.push(child);
    return child;
  }

  async function readLines({ stdout }: ChildProcessWithoutNullStreams): Promise<Line[]> {
    const lines = (await text(stdout)).trimEnd().split("\n");
    return lines.map((line) => JSON.parse(line) as Line);
  }

  for (const isPiped of [false, true]) {
    describe(isPiped ? "with a pipe" : "with a socket", () => {
      it("keeps a bounded backlog while nobody reads, and then counts the dropped lines", async () => {
        const child = run(
          `if (${isPiped && process.platform === "linux"}) (await import("node:child_process")).execFileSync("true", { stdio: "inherit" });
           logLines(1_500, 100_000);
           // From here on, a busy machine must not look like a reader that has stopped.
           const now = performance.now();
           performance.now = () => now;
           gc();
           gc();
           const { heapUsed, arrayBuffers } = process.memoryUsage();
           console.error(heapUsed + arrayBuffers);
           process.stdin.resume();`,
          { isPiped },
        );
        const [bytes] = await once(child.stderr, "data");
        expect(Number(String(bytes))).to.be.below(64 * MIB);
        child.stdin.end();
        const lines = await readLines(child);
        const notice = lines.pop();
        expect(notice?.msg).to.include("dropped log lines");
        expect(notice?.lines).to.equal(1_500 - lines.length);
        expect(lines.map(({ index }) => index)).to.deep.equal(toIndexes(lines.length));
      });

      it("writes a burst that exceeds the backlog in order, up to the last line before process.exit()", async () => {
        const child = run(
          // The clock stands still, so that a busy machine doesn't look like a reader that has stopped.
          `performance.now = () => 0;
           process.on("exit", () => logLines(10, 100_000));
           logLines(1_000, 100);
           logLines(400, 100_000);
           process.exit();`,
          { isPiped },
        );
        expect((await readLines(child)).map(({ index }) => index)).to.deep.equal(toIndexes(1_410));
      });
    });
  }

  it("logs again once the reader has caught up", async () => {
    const child = run(`logLines(400, 100_000);
      console.error("full");
      process.stdin.once("data", () => { loggers[0].info("later"); process.exit(); });`);
    await once(child.stderr, "data");
    let tail = "";
    for await (const chunk of child.stdout) {
      tail = (tail + String(chunk)).slice(-1_000);
      if (tail.endsWith('log collector"}\n')) child.stdin.write("\n");
    }
    expect(tail).to.match(/log collector"}\n.*"later"}\n$/);
  });

  it("keeps running if the reader has closed its end", async () => {
    const child = run('process.stdin.resume().on("end", () => logLines(10, 100));');
    child.stdout.destroy();
    child.stdin.end();
    expect(await once(child, "exit")).to.deep.equal([0, null]);
  });

  it("adds no listener to the process when the library is only imported", async () => {
    const script = `const count = () => process.eventNames().map((name) => String(name) + process.listenerCount(name));
      // This installs Node's own listeners.
      void process.stdout;
      const before = count();
      await import(${toUrl("../../index.ts")});
      console.log(JSON.stringify([before, count()]));`;
    const child = spawn(process.execPath, ["--input-type=module", "-e", script]);
    const [before, after] = JSON.parse(await text(child.stdout)) as string[][];
    expect(after).to.deep.equal(before);
  });
});
