import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { describe, it } from "mocha";

const OURS = 'await (await import("@gatewright/core/tls")).createCa();';
const THEIRS = 'await (await import("selfsigned")).generate(null, { keyType: "ec", algorithm: "sha256" });';

// All copies of @peculiar/x509 register their algorithms in one container, where version 3 conflicts with older ones.
describe("an application that also uses @peculiar/x509 1, through selfsigned", () => {
  for (const [first, script] of Object.entries({ Gatewright: OURS + THEIRS, selfsigned: THEIRS + OURS })) {
    it(`issues certificates with both if ${first} is loaded first`, async () => {
      await promisify(execFile)(process.execPath, ["--input-type=module", "-e", script], { cwd: import.meta.dirname });
    });
  }
});
