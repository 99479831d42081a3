/**
 * Anybody can write a signature into a Pod or a repository, and Sigstore's parsers need seconds for some short inputs.
 * So they get a copy in which each field has a checked type and size.
 */
import { createHash, X509Certificate } from "node:crypto";
import type { SerializedBundle } from "@sigstore/bundle";

/** The start of the media types of all versions of Sigstore's bundles. */
export const BUNDLE = "application/vnd.dev.sigstore.bundle";
/** The only version whose log entries need no inclusion proof. */
export const BUNDLE_V01 = `${BUNDLE}+json;version=0.1`;
const BUNDLE_V03 = `${BUNDLE}.v0.3+json`;
const MEDIA_TYPES = [BUNDLE_V01, `${BUNDLE}+json;version=0.2`, `${BUNDLE}+json;version=0.3`, BUNDLE_V03];
const HASHES = new Map([
  ["SHA2_256", "sha256"],
  ["SHA2_384", "sha384"],
  ["SHA2_512", "sha512"],
]);
/** Limit for the certificates, the log entries and the timestamps of a bundle. cosign writes one of each. */
const MAX_PROOFS = 4;
/** Limit for the JSON of a signature. Larger bundles are attestations, such as lists of packages. */
export const MAX_SIGNATURE_BYTES = 32 * 1024;
/** The parser visits about 300 elements in a certificate of GitHub Actions, and over 1,000 with rare names. */
const MAX_DER_ELEMENTS = 4_000;
/** Limit for all visited OIDs together. Nested OIDs could make the guard itself read the same bytes thousands of times. */
const MAX_OID_BYTES = 16 * 1024;

/** A signature with everything that its verification needs. Nothing in it is trusted. */
export interface Signature {
  /** A Sigstore bundle in its JSON form. */
  readonly bundle: object;
  /** In cosign's older format: the signed text in base64. */
  readonly payload?: string;
}

type Material = SerializedBundle["verificationMaterial"];

/** Copies the fields that a verification checks. Throws if one of them is malformed or too large. */
export function rebuildSignature(signature: Signature, isKeyless: boolean): Signature {
  const { mediaType, dsseEnvelope, messageSignature, verificationMaterial } = signature.bundle as SerializedBundle;
  if (!MEDIA_TYPES.includes(mediaType)) throw new Error("unknown bundle version");
  // A key needs no log. Certificates are removed, because the verifier would not check their time.
  const material = isKeyless
    ? { mediaType, verificationMaterial: rebuildKeylessMaterial(verificationMaterial) }
    : { mediaType: BUNDLE_V03, verificationMaterial: { publicKey: { hint: "key" } } };
  if (dsseEnvelope) {
    const envelope = {
      payloadType: copyText(dsseEnvelope.payloadType, 100),
      payload: copyBytes(dsseEnvelope.payload, 8_192),
      signatures: copyList(dsseEnvelope.signatures, 1, ({ sig }) => ({
        sig: copyBytes(sig, 1_024),
      })),
    };
    return { bundle: { ...material, dsseEnvelope: envelope } };
  }
  const payload = copyBytes(signature.payload, 8_192);
  const hash = (name: string) => createHash(name).update(payload, "base64").digest("base64");
  const claimed = messageSignature?.messageDigest;
  if (claimed && claimed.digest !== hash(HASHES.get(claimed.algorithm) ?? "sha256")) {
    throw new Error("message digest mismatch");
  }
  const message = {
    messageDigest: { algorithm: "SHA2_256", digest: hash("sha256") },
    signature: copyBytes(messageSignature?.signature, 1_024),
  };
  return { payload, bundle: { ...material, messageSignature: message } };
}

/** Removes the proofs that a verified signature does not need again, because each Pod stores the signature. */
export function shrinkSignature(signature: Signature): Signature {
  const bundle = signature.bundle as SerializedBundle;
  const { certificate, x509CertificateChain, tlogEntries } = bundle.verificationMaterial;
  // Rekor 2 promises nothing, so its bundles need the inclusion proof and a timestamp.
  const entry = tlogEntries.find(({ inclusionPromise }) => inclusionPromise);
  if (entry === undefined) return signature;
  const verificationMaterial = {
    certificate: certificate ?? x509CertificateChain?.certificates[0],
    tlogEntries: [{ ...entry, inclusionProof: undefined }],
  };
  return { ...signature, bundle: { ...bundle, mediaType: BUNDLE_V01, verificationMaterial } };
}

/** Copies all log entries and timestamps, so that the verifier rejects a bundle in which one of them is broken. */
function rebuildKeylessMaterial(material: Material): object {
  const certificates = rebuildCertificates(material);
  const tlogEntries = copyList(material.tlogEntries, MAX_PROOFS, rebuildLogEntry);
  if (tlogEntries.length === 0) throw new Error("no transparency log entry");
  const rfc3161Timestamps = copyList(
    material.timestampVerificationData?.rfc3161Timestamps,
    MAX_PROOFS,
    ({ signedTimestamp }) => ({ signedTimestamp: copyDer(signedTimestamp, 8_192) }),
  );
  return { ...certificates, tlogEntries, timestampVerificationData: { rfc3161Timestamps } };
}

function rebuildCertificates({ certificate, x509CertificateChain }: Material): object {
  if (certificate) return { certificate: { rawBytes: copyDer(certificate.rawBytes, 4_096) } };
  const certificates = copyList(x509CertificateChain?.certificates, MAX_PROOFS, ({ rawBytes }) => ({
    rawBytes: copyDer(rawBytes, 4_096),
  }));
  for (const { rawBytes } of certificates.slice(1)) {
    const parsed = new X509Certificate(Buffer.from(rawBytes, "base64"));
    if (parsed.subject === parsed.issuer) throw new Error("a root certificate in the bundle");
  }
  return { x509CertificateChain: { certificates: certificates.slice(0, 1) } };
}

function rebuildLogEntry(entry: Material["tlogEntries"][number]): object {
  const { inclusionPromise: promise, inclusionProof: proof } = entry;
  return {
    logIndex: copyNumber(entry.logIndex),
    logId: { keyId: copyBytes(entry.logId.keyId, 64) },
    kindVersion: {
      kind: copyText(entry.kindVersion?.kind, 20),
      version: copyText(entry.kindVersion?.version, 20),
    },
    canonicalizedBody: copyBytes(entry.canonicalizedBody, 12_288),
    integratedTime: copyNumber(entry.integratedTime),
    inclusionPromise: promise && {
      signedEntryTimestamp: copyBytes(promise.signedEntryTimestamp, 1_024),
    },
    inclusionProof: proof && {
      logIndex: copyNumber(proof.logIndex),
      treeSize: copyNumber(proof.treeSize),
      rootHash: copyBytes(proof.rootHash ?? "", 32),
      hashes: copyList(proof.hashes, 64, (hash) => copyBytes(hash, 32)),
      checkpoint: { envelope: copyText(proof.checkpoint.envelope, 4_096) },
    },
  };
}

function copyList<Item, Copy>(
  list: readonly Item[] | undefined,
  maxLength: number,
  copy: (item: Item) => Copy,
): Copy[] {
  if ((list?.length ?? 0) > maxLength) throw new TypeError("a list is too long");
  return (list ?? []).map(copy);
}

/** Throws for other types, because `Buffer.from({ length: 1e9 })` would fill a gigabyte. */
export function copyText(value: unknown, maxLength: number): string {
  if (typeof value === "string" && value.length <= maxLength) return value;
  throw new TypeError("a field is missing or too large");
}

function copyNumber(value: unknown): string {
  return String(Number(value ?? 0));
}

function copyBytes(base64: unknown, maxBytes: number): string {
  return Buffer.from(copyText(base64, Math.ceil(maxBytes / 3) * 4), "base64").toString("base64");
}

/**
 * Visits each element that the ASN.1 parser of `@sigstore/core` can visit. That parser needs quadratic time for a long
 * number in an OID, and exponential time for octet strings whose children exceed their parents.
 */
function copyDer(base64: unknown, maxBytes: number): string {
  const copy = copyBytes(base64, maxBytes);
  const der = Buffer.from(copy, "base64");
  let count = 0;
  let oidBytes = 0;
  const visit = (from: number, to: number): boolean => {
    let at = from;
    while (at < to) {
      const [tag = 0, first = 0] = der.subarray(at, at + 2);
      const start = at + 2 + (first < 0x80 ? 0 : first - 0x80);
      const length = der.subarray(at + 2, start).reduce((sum, byte) => sum * 256 + byte, 0);
      at = start + (first < 0x80 ? first : length);
      if (at > der.length) return false;
      const oid = (tag & 0xdf) === 6 ? der.toString("latin1", start, at) : "";
      oidBytes += oid.length;
      if (++count > MAX_DER_ELEMENTS || oidBytes > MAX_OID_BYTES || /[\x80-\xff]{40}/.test(oid)) {
        throw new Error("a certificate or timestamp is too complex");
      }
      // An octet string can contain anything, so the parser continues after an error in it.
      if (tag === 4) visit(start, at);
      else if (tag & 0x20 && !visit(start, at)) return false;
    }
    return at === to;
  };
  visit(0, der.length);
  return copy;
}
