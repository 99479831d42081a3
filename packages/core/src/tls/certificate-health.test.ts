import { Registry } from "@prometheus-io/client";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createCa, issuePair } from "../../test/company-pki.ts";
import { verifyCertificate } from "./certificate.ts";
import { addCertificateMetrics } from "./certificate-health.ts";

describe("the expiry metric of the CA", () => {
  const root = createCa("Root", undefined, { days: [-9, 3650] });
  const intermediate = createCa("Intermediate", root, { days: [-9, 2] });
  const renewed = createCa("Intermediate", root, { days: [-1, 400], key: intermediate.key });
  const expired = createCa("Intermediate", root, { days: [-9, -3], key: intermediate.key });
  const crossSigned = createCa("Root", createCa("Old root"), { days: [-9, -5], key: root.key });

  for (const [title, issuer, served, days] of [
    ["counts an intermediate that the chain needs", intermediate, [intermediate], 2],
    ["counts that intermediate after it has expired", intermediate, [expired], -3],
    ["ignores an old intermediate beside its renewal", intermediate, [intermediate, renewed, expired], 400],
    ["ignores an expired cross-signed root", intermediate, [renewed, crossSigned], 400],
    ["ignores an intermediate that hasn't issued the certificate", root, [intermediate], 3650],
  ] as const) {
    it(title, async () => {
      const { cert, key } = issuePair(issuer, "hook");
      const certificate = verifyCertificate({ cert: cert + served.map(({ pem }) => pem).join(""), key });
      const registry = new Registry();
      addCertificateMetrics(registry, {
        current: () => certificate,
        caBundle: () => root.pem,
        onChange: () => () => {},
        async close() {},
      });
      const [, seconds] = /certificate="ca"\} (\d+)/.exec(await registry.metrics()) ?? [];
      expect(Math.round((Number(seconds) - Date.now() / 1_000) / 86_400)).to.equal(days);
    });
  }
});
