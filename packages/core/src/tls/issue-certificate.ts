import { createHash, createPublicKey, generateKeyPair, type KeyObject } from "node:crypto";
import { isIP } from "node:net";
import { promisify } from "node:util";
import { createCertificateError, toOneLineMessage } from "./certificate.ts";

const SIGNING_ALGORITHM = { name: "ECDSA", hash: "SHA-256" };

/** First and last moment at which a certificate is valid. Fractions of a second are cut off. @internal */
export interface ValidityPeriod {
  notBefore: Date;
  notAfter: Date;
}

/** CA that can sign certificates: its own certificate in PEM format, and its private key. @internal */
export interface SigningCa {
  cert: string;
  key: KeyObject;
}

/**
 * Creates a private key (ECDSA P-256) for a certificate. TLS handshakes are much faster with this key than with an RSA
 * key.
 * @internal
 */
export async function generateKey(): Promise<KeyObject> {
  return (await promisify(generateKeyPair)("ec", { namedCurve: "P-256" })).privateKey;
}

/**
 * Creates the certificate of a CA, in PEM format. This CA cannot sign other CAs. To renew a CA, pass the same `key` and
 * `name`, so that its existing certificates stay valid.
 * @internal
 */
export function issueCa(key: KeyObject, name: string, dates: ValidityPeriod): Promise<string> {
  return signCa(key, name, dates).catch(explainLibraryConflict);
}

async function signCa(key: KeyObject, name: string, dates: ValidityPeriod): Promise<string> {
  const { x509, privateKey, publicKey } = await loadSigner(key);
  const { keyCertSign, cRLSign } = x509.KeyUsageFlags;
  // The digest distinguishes the CAs of several folders in a trust store.
  const subject = [{ CN: [`${name} ${hashPublicKey(key).slice(0, 8)}`] }];
  const certificate = await x509.X509CertificateGenerator.create({
    ...dates,
    subject,
    issuer: subject,
    publicKey,
    signingKey: privateKey,
    signingAlgorithm: SIGNING_ALGORITHM,
    extensions: [
      // CA:TRUE with a path length of 0. The first two extensions are marked as critical (RFC 5280, section 4.2).
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(keyCertSign | cRLSign, true),
      await x509.SubjectKeyIdentifierExtension.create(publicKey),
    ],
  });
  return `${certificate.toString("pem")}\n`;
}

/** Content of a new server certificate or client certificate: its name, hosts, usage and dates. @internal */
export interface LeafRequest extends ValidityPeriod {
  commonName: string;
  /** DNS names and IP addresses of a server; empty for a client. */
  hosts: readonly string[];
  usage: "serverAuth" | "clientAuth";
}

/**
 * Creates a server certificate or client certificate for the private key `key`, and signs the certificate with `ca`.
 * Returns the certificate in PEM format.
 * @internal
 */
export function issueLeaf(key: KeyObject, ca: SigningCa, request: LeafRequest): Promise<string> {
  return signLeaf(key, ca, request).catch(explainLibraryConflict);
}

async function signLeaf(
  key: KeyObject,
  ca: SigningCa,
  { commonName, hosts, usage, notBefore, notAfter }: LeafRequest,
): Promise<string> {
  const { x509, publicKey } = await loadSigner(key);
  const { privateKey: signingKey, publicKey: caPublicKey } = await loadSigner(ca.key);
  const names = hosts.map((value) => ({ type: isIP(value) ? "ip" : "dns", value }) as const);
  const certificate = await x509.X509CertificateGenerator.create({
    notBefore,
    notAfter,
    subject: [{ CN: [commonName] }],
    issuer: new x509.X509Certificate(ca.cert).subjectName,
    publicKey,
    signingKey,
    signingAlgorithm: SIGNING_ALGORITHM,
    extensions: [
      new x509.BasicConstraintsExtension(false, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage[usage]]),
      await x509.SubjectKeyIdentifierExtension.create(publicKey),
      await x509.AuthorityKeyIdentifierExtension.create(caPublicKey),
      ...(names.length === 0 ? [] : [new x509.SubjectAlternativeNameExtension(names)]),
    ],
  });
  return `${certificate.toString("pem")}\n`;
}

/** Rethrows an error. Each copy of asn1-schema has its own registry, and doesn't find the other's schemas. */
function explainLibraryConflict(error: unknown): never {
  if (!toOneLineMessage(error).includes("Cannot get schema for")) throw error;
  throw createCertificateError(
    "cannot issue a certificate, because this process has loaded more than one copy of @peculiar/asn1-schema: " +
      "deduplicate it (npm dedupe or pnpm dedupe) and avoid @peculiar/x509 3, or provide a certificate with tls.files",
    error,
  );
}

/** Loads the certificate library, and converts a private key and its public key to Web Crypto keys for it. */
async function loadSigner(key: KeyObject) {
  const algorithm = { name: "ECDSA", namedCurve: "P-256" };
  return {
    // Loaded on first use, because this takes longer than the rest of startup. It needs the Reflect polyfill.
    // We exclude version 3, because it can't share a process with version 1, which selfsigned and acme-client use.
    x509: await import("reflect-metadata").then(() => import("@peculiar/x509")),
    privateKey: key.toCryptoKey(algorithm, false, ["sign"]),
    publicKey: createPublicKey(key).toCryptoKey(algorithm, true, ["verify"]),
  };
}

function hashPublicKey(key: KeyObject): string {
  const spki = createPublicKey(key).export({ type: "spki", format: "der" });
  return createHash("sha256").update(spki).digest("hex");
}
