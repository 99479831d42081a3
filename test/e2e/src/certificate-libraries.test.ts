import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect } from "chai";
import { describe, it } from "mocha";

const OURS = 'await (await import("@gatewright/core/tls")).createCa();';
const THEIRS = 'await (await import("selfsigned")).generate(null, { keyType: "ec", algorithm: "sha256" });';

async function run(script: string): Promise<string> {
  const args = ["--input-type=module", "-e", script];
  return (await promisify(execFile)(process.execPath, args, { cwd: import.meta.dirname })).stdout;
}

// All copies of @peculiar/x509 register their algorithms in one container, where version 3 conflicts with older ones.
describe("an application that also uses @peculiar/x509 1, through selfsigned", () => {
  for (const [first, script] of Object.entries({ Gatewright: OURS + THEIRS, selfsigned: THEIRS + OURS })) {
    it(`issues certificates with both if ${first} is loaded first`, async () => {
      await run(script);
    });
  }

  it("gets a trusted certificate if Gatewright shares that copy", async () => {
    const output = await run(`
      import { registerHooks } from "node:module";
      import { createCa, createCertificate, findTrustError } from "@gatewright/core/tls";
      const parentURL = import.meta.resolve("selfsigned");
      registerHooks({
        resolve(specifier, context, next) {
          if (specifier !== "@peculiar/x509") return next(specifier, context);
          const resolved = next(specifier, { ...context, parentURL });
          console.log(resolved.url);
          return resolved;
        },
      });
      const hosts = ["hook.default.svc", "127.0.0.1", "::1"];
      const { "tls.crt": cert, "ca.crt": caBundle } = await createCertificate(await createCa(), hosts);
      console.log(hosts.map((host) => findTrustError(cert, { caBundle, host })?.message ?? "trusted").join());`);
    expect(output).to.include("x509@1.").and.include("trusted,trusted,trusted");
  });

  it("gets an error with the remedies if there are two copies of @peculiar/asn1-schema", async () => {
    const output = await run(`
      import Module from "node:module";
      import { createCa } from "@gatewright/core/tls";
      ${THEIRS}
      for (const file in Module._cache) if (file.includes("asn1-schema")) delete Module._cache[file];
      await createCa().catch(({ code, message, cause }) => console.log(code, message, cause));`);
    expect(output).to.match(/^GW_CERTIFICATE .*asn1-schema.*dedupe.*tls\.files.*Cannot get schema for/);
  });
});
