// Webhooks with certificates of all kinds, to compare the results of Gatewright and Go.
import {
  altNames,
  type BuiltCertificate,
  basicConstraints,
  build,
  type CertificateSpec,
  commonName,
  der,
  extendedKeyUsage,
  extension,
  type KeyType,
  keyTypes,
  keyUsage,
  type Signature,
  sequence,
  string,
  TAG,
} from "./build-certificate.ts";

/**
 * Test case for the verification of a webhook's certificate: the served certificates, the trusted CAs, and the host
 * that the API server calls.
 */
export interface Webhook {
  readonly chain: readonly BuiltCertificate[];
  readonly caBundle: string;
  readonly host: string;
}

interface WebhookSpec {
  root?: CertificateSpec;
  /** The CAs between the root and the server's certificate. */
  intermediates?: readonly CertificateSpec[];
  leaf?: CertificateSpec;
  host?: string;
  /**
   * Selects the served certificates from all certificates, which begin with `root` and end with `leaf`.
   * @default the certificate and its intermediate CAs
   */
  serves?: (certificates: readonly BuiltCertificate[]) => readonly BuiltCertificate[];
  /** Selects the trusted certificates. @default the root */
  trusts?: (certificates: readonly BuiltCertificate[]) => readonly BuiltCertificate[];
  /** Changes the PEM of the caBundle. */
  rewrite?: (caBundle: string) => string;
}

const HOST = "hook.shop.svc";
const hostAltName = altNames(HOST);
const caConstraint = basicConstraints(true);
const SERVER_AUTH_OID = "1.3.6.1.5.5.7.3.1";
const CLIENT_AUTH_OID = "1.3.6.1.5.5.7.3.2";
const ANY_USAGE_OID = "2.5.29.37.0";
const AUTHORITY_KEY_ID_OID = "2.5.29.35";
const CRL_SIGN = 0x02;

function webhook(spec: WebhookSpec = {}): Webhook {
  const {
    root = {},
    intermediates = [],
    leaf = {},
    host = HOST,
    rewrite = (pem) => pem,
    serves = (certificates) => certificates.slice(1).reverse(),
    trusts = (certificates) => certificates.slice(0, 1),
  } = spec;
  const certificates = [build({ subject: commonName("root"), extensions: [caConstraint], ...root })];
  intermediates.forEach((intermediate, index) => {
    const subject = commonName(`CA ${index + 1}`);
    certificates.push(build({ subject, extensions: [caConstraint], ...intermediate }, certificates.at(-1)));
  });
  certificates.push(build({ extensions: [hostAltName], ...leaf }, certificates.at(-1)));
  const trustedPems = trusts(certificates).map(({ pem }) => pem);
  return { chain: serves(certificates), caBundle: rewrite(trustedPems.join("")), host };
}

/**
 * Returns a test case in which the webhook has a self-signed certificate. If `trusts` is `another`, the API server does
 * not trust this certificate.
 */
function selfSigned(spec: CertificateSpec = {}, trusts: "itself" | "another" = "itself"): Webhook {
  const certificate = build({ extensions: [hostAltName], ...spec });
  const trusted = trusts === "itself" ? certificate : build({ extensions: [hostAltName], ...spec });
  return { chain: [certificate], caBundle: trusted.pem, host: HOST };
}

const leafWith = (...extensions: Buffer[]) => webhook({ leaf: { extensions: [hostAltName, ...extensions] } });
const rootWith = (...extensions: Buffer[]) => webhook({ root: { extensions: [caConstraint, ...extensions] } });
const leafFor = (name: string | Buffer, host = HOST) => webhook({ leaf: { extensions: [altNames(name)] }, host });

const signedWith = (signature: Signature, key: KeyType): Record<string, () => Webhook> => ({
  [`signature with ${signature}`]: () => webhook({ root: { key }, leaf: { signature } }),
});

/**
 * Test cases for the verification of certificates, by name. Each function creates its certificates when it is called.
 */
export const cases: Readonly<Record<string, () => Webhook>> = {
  "ordinary certificate": () => webhook(),

  // Names.
  "only a Common Name": () => webhook({ leaf: { subject: commonName(HOST), extensions: [] } }),
  "the host as Common Name, with another alternative name": () =>
    webhook({ leaf: { subject: commonName(HOST), extensions: [altNames("a.shop.svc")] } }),
  "no subject": () => webhook({ leaf: { subject: sequence(), extensions: [hostAltName] } }),
  "another name": () => leafFor("hook.other.svc"),
  "name in upper case": () => leafFor("HOOK.Shop.svc"),
  wildcard: () => leafFor("*.shop.svc"),
  "wildcard for two labels": () => leafFor("*.svc"),
  "IP address": () => leafFor("10.0.0.1", "10.0.0.1"),
  "IP address as a DNS name": () => leafFor(string(TAG.dnsName, "10.0.0.1"), "10.0.0.1"),
  "IPv6 address": () => leafFor(der(TAG.ipAddress, [0xfd], Array(14).fill(0), [1]), "fd00::1"),
  "SPIFFE ID beside the name": () =>
    webhook({ leaf: { extensions: [altNames(HOST, "spiffe://cluster.local/ns/shop/sa/hook")] } }),

  // Usage.
  "certificate for servers": () => leafWith(extendedKeyUsage(SERVER_AUTH_OID)),
  "certificate for clients": () => leafWith(extendedKeyUsage(CLIENT_AUTH_OID)),
  "certificate for any usage": () => leafWith(extendedKeyUsage(ANY_USAGE_OID)),
  "CA for clients": () => rootWith(extendedKeyUsage(CLIENT_AUTH_OID)),
  "intermediate CA for clients": () =>
    webhook({ intermediates: [{ extensions: [caConstraint, extendedKeyUsage(CLIENT_AUTH_OID)] }] }),

  // Signatures and keys.
  ...signedWith("RSA SHA-1", "RSA 2048"),
  ...signedWith("RSA SHA-256", "RSA 2048"),
  ...signedWith("ECDSA SHA-1", "P-256"),
  "root signed with SHA-1": () => webhook({ root: { key: "RSA 2048", signature: "RSA SHA-1" } }),
  "intermediate CA signed with SHA-1": () =>
    webhook({ root: { key: "RSA 2048" }, intermediates: [{ signature: "RSA SHA-1" }] }),
  ...Object.fromEntries(keyTypes.map((key) => [`${key} key`, () => webhook({ leaf: { key } })])),

  // Dates.
  "expired certificate": () => webhook({ leaf: { days: [-9, -1] } }),
  "certificate that is not valid yet": () => webhook({ leaf: { days: [1, 9] } }),
  "expired CA": () => webhook({ root: { days: [-9, -1] } }),
  "expired intermediate CA": () => webhook({ intermediates: [{ days: [-9, -1] }] }),
  "CA that is not valid yet": () => webhook({ root: { days: [1, 9] } }),

  // Self-signed certificates, and certificates that are trusted directly.
  "self-signed": () => selfSigned(),
  "self-signed, CA:FALSE": () => selfSigned({ extensions: [hostAltName, basicConstraints(false)] }),
  "self-signed, CA:TRUE": () => selfSigned({ extensions: [hostAltName, caConstraint] }),
  "self-signed with SHA-1": () => selfSigned({ key: "RSA 2048", signature: "RSA SHA-1" }),
  "self-signed, with another certificate of this name in caBundle": () => selfSigned({}, "another"),
  "caBundle with the certificate instead of its CA": () =>
    webhook({ trusts: (certificates) => certificates.slice(-1) }),

  // CAs.
  "CA:FALSE": () => webhook({ root: { extensions: [basicConstraints(false)] } }),
  "CA without basicConstraints": () => webhook({ root: { extensions: [] } }),
  "CA of X.509 version 1": () => webhook({ root: { version: 1, extensions: [] } }),
  "CA without keyCertSign": () => rootWith(keyUsage(CRL_SIGN)),
  "intermediate CA": () => webhook({ intermediates: [{}] }),
  "intermediate CA that is not served": () =>
    webhook({ intermediates: [{}], serves: (certificates) => certificates.slice(-1) }),
  "caBundle with the intermediate CA": () =>
    webhook({
      intermediates: [{}],
      serves: (certificates) => certificates.slice(-1),
      trusts: (certificates) => certificates.slice(1, 2),
    }),
  "three intermediate CAs in another order": () =>
    webhook({
      intermediates: [{}, {}, {}],
      serves: ([, a, b, c, leaf]) => [leaf, a, c, b] as BuiltCertificate[],
    }),
  "served with the root": () => webhook({ serves: (certificates) => certificates.toReversed() }),
  "served with an unknown root": () =>
    webhook({
      serves: (certificates) => certificates.toReversed(),
      trusts: () => [build({ extensions: [caConstraint] })],
    }),
  "CA without a subject": () => webhook({ root: { subject: sequence() } }),
  "another CA with the same name": () => ({ ...webhook(), caBundle: webhook().caBundle }),
  "caBundle with two CAs of the same name": () => {
    const testCase = webhook();
    return { ...testCase, caBundle: webhook().caBundle + testCase.caBundle };
  },
  "expired CA that was renewed with the same key": () => {
    const old = build({ subject: commonName("root"), extensions: [caConstraint], days: [-9, -1] });
    const root = build({ subject: old.subject, extensions: [caConstraint], key: old.key });
    const leaf = build({ extensions: [hostAltName] }, old);
    return { chain: [leaf], caBundle: old.pem + root.pem, host: HOST };
  },
  "two CAs that signed each other, and no root": () => {
    const [a, b] = [build({ subject: commonName("a") }), build({ subject: commonName("b") })];
    const aSignedByB = build({ subject: a.subject, key: a.key, extensions: [caConstraint] }, b);
    const bSignedByA = build({ subject: b.subject, key: b.key, extensions: [caConstraint] }, a);
    const leaf = build({ extensions: [hostAltName] }, a);
    return { chain: [leaf, aSignedByB, bSignedByA], caBundle: webhook().caBundle, host: HOST };
  },
  "wrong authority key identifier": () =>
    leafWith(extension(AUTHORITY_KEY_ID_OID, sequence(der(TAG.keyIdentifier, [1])))),

  // The caBundle.
  "caBundle without a certificate": () => webhook({ rewrite: () => "none" }),
  "caBundle with comments": () => webhook({ rewrite: (pem) => `# root\n${pem}# end\n` }),
  "caBundle with Windows line ends": () => webhook({ rewrite: (pem) => pem.replaceAll("\n", "\r\n") }),
  "caBundle with indented lines": () => webhook({ rewrite: (pem) => pem.replaceAll("\n", "\n  ") }),
  "caBundle without a line end between two certificates": () =>
    webhook({ rewrite: (pem) => (build({}).pem + pem).replace("-----\n-----", "----------") }),
  "caBundle with a damaged certificate before the CA": () =>
    webhook({ rewrite: (pem) => build({}).pem.replace(/\n.{9}/, "\n") + pem }),
  "caBundle with a private key": () =>
    webhook({
      rewrite: (pem) => build({}).key.export({ type: "pkcs8", format: "pem" }) + pem,
    }),
};
