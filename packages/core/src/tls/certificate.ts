import { createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { createSecureContext } from "node:tls";
import { GatewrightError } from "../diagnostics/errors.ts";

/** Matches one alternative name, `DNS:example.com` or `DNS:"a, b"`, and captures its quoted or its plain value. */
const SUBJECT_ALT_NAME = /(?:^|, )[^:,"]+:(?:("(?:[^"\\]|\\.)*")|([^,]*))/g;

/** A PEM-encoded serving certificate, with its private key and CAs. */
export interface CertificatePem {
  /** Certificate chain, leaf first. */
  readonly cert: string;
  /** Private key of the leaf: PKCS#8, PKCS#1 or SEC1, without a passphrase. */
  readonly key: string;
  /** CAs that callers must trust; undefined if unknown. */
  readonly ca?: string | undefined;
}

/** TLS certificate that `verifyCertificate` has accepted, with its dates, fingerprint and names. @internal */
export interface Certificate extends CertificatePem {
  readonly notBefore: Date;
  readonly notAfter: Date;
  /** SHA-256 of the leaf, as `openssl x509 -fingerprint -sha256` prints it. */
  readonly fingerprint256: string;
  /** Values of the leaf's subject alternative names, without their types. */
  readonly subjectAltNames: readonly string[];
}

/**
 * Names of the certificate, the private key and the CAs in error messages, such as the paths of their files.
 * @internal
 */
export type FileNames = { [part in keyof CertificatePem]?: string | undefined };

/**
 * Checks that a server can use a TLS certificate with its private key. To check whether clients trust the certificate,
 * call `findTrustError`.
 *
 * @throws GatewrightError `GW_CERTIFICATE`. The message names the part and the problem.
 * @internal
 */
export function verifyCertificate(pem: CertificatePem, names: FileNames = {}): Certificate {
  const certName = names.cert ?? "the certificate";
  const keyName = names.key ?? "the private key";
  const [leaf, ...issuers] = parseChain(pem.cert, certName);
  const key = parseKey(pem.key, keyName);
  if (!leaf.checkPrivateKey(key)) {
    const message = issuers.some((issuer) => issuer.checkPrivateKey(key))
      ? `${certName} has the certificates in the wrong order: ` +
        `the certificate of ${keyName} must be first, then its issuers`
      : `${keyName} is not the key of the certificate in ${certName}`;
    throw createCertificateError(message);
  }
  if (pem.ca !== undefined) parseChain(pem.ca, names.ca ?? "the CA");
  try {
    // Let OpenSSL apply its own rules, such as a minimum key size. The empty `ca` avoids loading the public CAs.
    createSecureContext({ cert: pem.cert, key: pem.key, ca: [] });
  } catch (cause) {
    throw createCertificateError(`OpenSSL rejected ${certName}: ${toOneLineMessage(cause)}`, cause);
  }
  return {
    ...pem,
    notBefore: leaf.validFromDate,
    notAfter: leaf.validToDate,
    fingerprint256: leaf.fingerprint256,
    subjectAltNames: parseSubjectAltNames(leaf.subjectAltName),
  };
}

/**
 * Returns all certificates in a PEM text, in the same order.
 *
 * @throws GatewrightError `GW_CERTIFICATE` if the text has no certificate, or a malformed or incomplete one.
 */
export function parseChain(pem: string, name: string): [X509Certificate, ...X509Certificate[]] {
  const { certificates, malformedCount } = readCertificates(pem);
  // Don't settle for the readable part of a chain, because another process may still be writing the file.
  if (malformedCount > 0) throw createCertificateError(`${name} contains a malformed or incomplete certificate`);
  if (certificates.length === 0) throw createCertificateError(`${name} has no PEM certificate`);
  return certificates as [X509Certificate, ...X509Certificate[]];
}

/** Parses the certificates in a PEM text, and counts malformed and incomplete ones. @internal */
export function readCertificates(pem: string): {
  certificates: X509Certificate[];
  malformedCount: number;
} {
  const blockCount = pem.match(/-----BEGIN CERTIFICATE-----/g)?.length ?? 0;
  // As in Go, each marker must be on its own line.
  const blocks = pem.matchAll(/^-----BEGIN CERTIFICATE-----\s([^-]*)^-----END CERTIFICATE-----\s*$/gm);
  const certificates = Array.from(blocks).flatMap(([, base64 = ""]) => {
    try {
      return [new X509Certificate(Buffer.from(base64, "base64"))];
    } catch {
      return [];
    }
  });
  return { certificates, malformedCount: blockCount - certificates.length };
}

/**
 * Parses a private key in any PEM format that Node.js supports.
 *
 * @throws GatewrightError `GW_CERTIFICATE` if the key is missing, encrypted or malformed.
 */
export function parseKey(pem: string, name: string): KeyObject {
  try {
    return createPrivateKey(pem);
  } catch (cause) {
    throw createCertificateError(`${name} must be a PEM private key without a passphrase`, cause);
  }
}

/**
 * Parses Node's text of a certificate's alternative names, such as `DNS:a.example.com, DNS:b.example.com`.
 * @internal
 */
export function parseSubjectAltNames(text: string | undefined): string[] {
  const names: string[] = [];
  for (const [, quoted, plain] of (text ?? "").matchAll(SUBJECT_ALT_NAME)) {
    // Node writes ambiguous names as JSON strings (CVE-2021-44532).
    names.push(quoted === undefined ? (plain ?? "") : (JSON.parse(quoted) as string));
  }
  return names;
}

/** Returns the message of an error without line breaks. */
export function toOneLineMessage(cause: unknown): string {
  return (cause instanceof Error ? cause.message : String(cause)).replace(/\s+/g, " ");
}

export function createCertificateError(message: string, cause?: unknown): GatewrightError {
  return new GatewrightError("GW_CERTIFICATE", message, cause === undefined ? {} : { cause });
}
