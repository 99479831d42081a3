import { spawnSync } from "node:child_process";
import { expect } from "chai";
import { describe, it } from "mocha";

describe("the watchdog's sampler", () => {
  for (const exit of ["process.exit(1)", 'throw "failed"']) {
    it(`doesn't announce a debugger if a stall ends with ${exit}`, () => {
      const source = `
        import { startSampler } from ${JSON.stringify(import.meta.resolve("./sampler.ts"))};
        // Wait for the thread without a timeout, because a busy machine can delay it for any time.
        const { wait } = Atomics;
        Atomics.wait = (array, index, value) => wait(array, index, value);
        // V8 would hoist a plain variable out of the loop.
        const samples = new Int32Array(new SharedArrayBuffer(4));
        startSampler(() => () => void Atomics.add(samples, 0, 1), console.error).setEnabled(true);
        while (Atomics.load(samples, 0) === 0);
        ${exit};`;
      const args = ["--input-type=module", "--eval", source];
      const { status, stderr } = spawnSync(process.execPath, args, { encoding: "utf8", timeout: 20_000 });
      expect(stderr).not.to.match(/debugger|Error/);
      expect(status).to.equal(1);
    });
  }
});
