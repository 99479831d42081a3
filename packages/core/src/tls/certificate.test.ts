import { createPrivateKey, webcrypto } from "node:crypto";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { type Authority, catchError, createAuthority, daysFromNow } from "../../test/test-authority.ts";
import { type CertificatePem, parseSubjectAltNames, verifyCertificate } from "./certificate.ts";

const names = { cert: "a/tls.crt", key: "a/tls.key", ca: "a/ca.crt" };

async function selfSignedRsa(modulusLength: number): Promise<CertificatePem> {
  await import("reflect-metadata");
  const x509 = await import("@peculiar/x509");
  const algorithm = {
    name: "RSASSA-PKCS1-v1_5",
    hash: "SHA-256",
    publicExponent: new Uint8Array([1, 0, 1]),
    modulusLength,
  };
  const keys = await webcrypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    name: "CN=rsa",
    keys,
  });
  const pkcs8 = Buffer.from(await webcrypto.subtle.exportKey("pkcs8", keys.privateKey));
  const key = createPrivateKey({ key: pkcs8, type: "pkcs8", format: "der" });
  return {
    cert: certificate.toString("pem"),
    key: key.export({ type: "pkcs8", format: "pem" }),
  };
}

describe("verifyCertificate(pem, names)", () => {
  let authority: Authority;
  let pair: CertificatePem;
  let other: CertificatePem;

  before(async () => {
    authority = await createAuthority();
    [pair, other] = await Promise.all([authority.issue(), authority.issue()]);
  });

  async function getRejection(pem: CertificatePem): Promise<string> {
    const error = await catchError(() => verifyCertificate(pem, names));
    expect(error.code).to.equal("GW_CERTIFICATE");
    return error.message;
  }

  it("returns the dates, the fingerprint and the names of the leaf", () => {
    const chain = `${pair.cert}${authority.cert}`;
    const certificate = verifyCertificate({ ...pair, cert: chain, ca: authority.cert });
    expect(certificate.subjectAltNames).to.deep.equal(["localhost", "127.0.0.1"]);
    expect(certificate.fingerprint256).to.match(/^([0-9A-F]{2}:){31}[0-9A-F]{2}$/);
    expect(certificate.notAfter.getTime()).to.be.closeTo(daysFromNow(90).getTime(), 60_000);
    expect(certificate.notBefore.getTime()).to.be.closeTo(daysFromNow(-1).getTime(), 60_000);
    expect(certificate).to.include({ cert: chain, key: pair.key, ca: authority.cert });
  });

  it("accepts EC keys in PKCS#8 and SEC1 format", () => {
    const sec1 = createPrivateKey(pair.key).export({ type: "sec1", format: "pem" });
    const parameters = "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n";
    for (const key of [pair.key, sec1, parameters + sec1]) {
      expect(() => verifyCertificate({ cert: pair.cert, key })).not.to.throw();
    }
  });

  it("accepts RSA keys in PKCS#8 and PKCS#1 format, and rejects keys that are too short for TLS", async () => {
    const rsa = await selfSignedRsa(2048);
    const pkcs1 = createPrivateKey(rsa.key).export({ type: "pkcs1", format: "pem" });
    expect(() => verifyCertificate(rsa)).not.to.throw();
    expect(() => verifyCertificate({ ...rsa, key: pkcs1 })).not.to.throw();
    expect(await getRejection(await selfSignedRsa(512))).to.match(/OpenSSL rejected a\/tls\.crt: .*too small/);
  });

  it("throws an error with the file and the problem", async () => {
    const encrypted = createPrivateKey(pair.key).export({
      type: "pkcs8",
      format: "pem",
      cipher: "aes-256-cbc",
      passphrase: "secret",
    });
    const damaged = pair.cert.replace(/\n.{10}/, "\nAAAAAAAAAA");
    const badCert = /^a\/tls\.crt contains a malformed or incomplete certificate$/;
    const badKey = /^a\/tls\.key must be a PEM private key without a passphrase$/;
    const cases: [CertificatePem, RegExp][] = [
      [{ ...pair, cert: "" }, /^a\/tls\.crt has no PEM certificate$/],
      [{ ...pair, cert: pair.cert.slice(0, 200) }, badCert],
      [{ ...pair, cert: damaged }, badCert],
      [{ ...pair, cert: pair.cert + damaged }, badCert],
      [{ ...pair, key: pair.key.slice(0, 100) }, badKey],
      [{ ...pair, key: encrypted }, badKey],
      [{ ...pair, key: other.key }, /^a\/tls\.key is not the key of the certificate in a\/tls\.crt$/],
      [
        { ...pair, cert: authority.cert + pair.cert },
        /^a\/tls\.crt has .* in the wrong order: .* of a\/tls\.key must be first/,
      ],
      [{ ...pair, ca: "" }, /^a\/ca\.crt has no PEM certificate$/],
      [{ ...pair, ca: authority.cert.slice(0, 99) }, /^a\/ca\.crt contains a malformed or incomplete certificate$/],
    ];
    for (const [pem, message] of cases) expect(await getRejection(pem)).to.match(message);
  });
});

describe("parseSubjectAltNames(text)", () => {
  it("returns each name, even if a name contains a separator", () => {
    const text = 'DNS:a.example, IP Address:0:0:0:0:0:0:0:1, DNS:"b, DNS:c \\"d\\"", URI:spiffe://x/y';
    const values = ["a.example", "0:0:0:0:0:0:0:1", 'b, DNS:c "d"', "spiffe://x/y"];
    expect(parseSubjectAltNames(text)).to.deep.equal(values);
    expect(parseSubjectAltNames(undefined)).to.deep.equal([]);
  });
});
