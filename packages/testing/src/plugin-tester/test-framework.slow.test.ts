import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";

const folder = fileURLToPath(new URL("../../test/frameworks/", import.meta.url));

/** Runs a test framework as a user would, and returns its output. */
async function run(args: string[], env: Record<string, string> = {}) {
  const child: ChildProcess = spawn(process.execPath, args, {
    cwd: folder,
    // The environment of this test's own runner and the terminal must not change the output.
    env: { PATH: process.env["PATH"], HOME: process.env["HOME"], NO_COLOR: "1", ...env },
    stdio: ["ignore", "pipe", "pipe"],
  });
  const output = Promise.all([text(child.stdout as never), text(child.stderr as never)]);
  const [code] = (await once(child, "close")) as [number];
  return { code, output: (await output).join("\n") };
}

/** Checks that the failures have a title, request and diff, and that the stack shows the suite and not the tester. */
function expectReadable(output: string): void {
  expect(output).to.include('well-behaved, allows "fails: it is denied": the request was denied');
  expect(output).to.match(/[+] +denials: \[\s+[+] +\{\s+[+] +field: 'spec.hostPID'/);
  expect(output).to.match(/- +denials: \[\]/);
  expect(output).to.include("the request was allowed; mismatched: patch");
  expect(output).to.match(/\+ +value: 'standard'\s+- +value: 'premium'/);
  expect(output).to.match(/(?:at|❯) declareSuite .*suite\.ts/);
  expect(output).to.include(
    'careless, denies "fails: a promise without await": the plugin threw an uncaught error: nobody waits',
  );
  expect(output).to.include('the case allows "fails: it is denied" has failed: fix it first');
  expect(output).not.to.match(/unhandled|asynchronous activity/i);
  // Each diff occurs once, even if a runner adds its own diff.
  expect(output.match(/[+] actual - expected/g)).to.have.length(2);
  expect(output).not.to.match(/^simple$|Expected {2}-/m);
  expect(output).not.to.match(/(?:at|❯) .*(?:run-case|rehearsal)\.ts/);
}

describe("PluginTester in a test framework", () => {
  let cache: string;
  before(() => {
    cache = mkdtempSync(join(tmpdir(), "gatewright-vitest-"));
  });
  after(() => rmSync(cache, { recursive: true, force: true }));

  it("declares tests in node:test", async () => {
    const { code, output } = await run(["--test", "--test-reporter=spec", "globals.ts"]);
    expect(code, output).to.equal(1);
    expect(output).to.include("pass 7").and.include("fail 3").and.include("skipped 4");
    expectReadable(output);
  });

  it("declares tests in mocha", async () => {
    const mocha = fileURLToPath(import.meta.resolve("mocha/bin/mocha.js"));
    const { code, output } = await run([mocha, "--no-config", "globals.ts"]);
    expect(code, output).to.equal(3);
    expect(output).to.include("7 passing").and.include("4 pending");
    expect(output).to.include('- tries known bypasses (the case allows "fails: it is denied" has failed');
  });

  it("declares tests in vitest if PluginTester.describe and PluginTester.it are set", async () => {
    const { code, output } = await run(["run-vitest.ts", "vitest.ts", cache]);
    expect(code, output).to.equal(1);
    expect(output).to.match(/3 failed \| 7 passed \| 4 skipped/);
    expectReadable(output);
  });
});
