/**
 * Sanitizes untrusted signatures. Anybody can write one into a Pod or a repository, and some short inputs keep
 * Sigstore's parsers busy for seconds, so the parsers only get a copy of the known fields, each of limited size.
 */
import { createHash, X509Certificate } from "node:crypto";
import type { SerializedBundle } from "@sigstore/bundle";
import { assertBoundedDer } from "./der.ts";

/** The start of the media types of all versions of Sigstore's bundles. */
export const BUNDLE_TYPE_PREFIX = "application/vnd.dev.sigstore.bundle";
/** The only version whose log entries need no inclusion proof. */
export const BUNDLE_V01 = `${BUNDLE_TYPE_PREFIX}+json;version=0.1`;
const BUNDLE_V03 = `${BUNDLE_TYPE_PREFIX}.v0.3+json`;
const MEDIA_TYPES = [
  BUNDLE_V01,
  `${BUNDLE_TYPE_PREFIX}+json;version=0.2`,
  `${BUNDLE_TYPE_PREFIX}+json;version=0.3`,
  BUNDLE_V03,
];
const NODE_HASH_NAMES = new Map([
  ["SHA2_256", "sha256"],
  ["SHA2_384", "sha384"],
  ["SHA2_512", "sha512"],
]);
/** Limit for the certificates, the log entries and the timestamps of a bundle. cosign writes one of each. */
const MAX_PROOFS = 4;
/** Limit for the JSON of a signature. Larger bundles are attestations, such as lists of packages. */
export const MAX_SIGNATURE_BYTES = 32 * 1024;
/** Limits for the decoded size of binary fields. */
const MAX_BYTES = {
  payload: 8_192,
  signature: 1_024,
  certificate: 4_096,
  timestamp: 8_192,
  logId: 64,
  logEntryBody: 12_288,
  hash: 32,
};
/** Limits for the length of text fields and lists. */
const MAX_LENGTH = { payloadType: 100, kindVersion: 20, checkpoint: 4_096, proofHashes: 64 };

/** A signature with everything that its verification needs. Nothing in it is trusted. */
export interface Signature {
  /** A Sigstore bundle in its JSON form. */
  readonly bundle: object;
  /** In cosign's older format: the signed text in base64. */
  readonly payload?: string;
}

type Material = SerializedBundle["verificationMaterial"];

/** Copies the fields that a verification checks. Throws if one of them is malformed or too large. */
export function rebuildSignature(signature: Signature, { isKeyless }: { isKeyless: boolean }): Signature {
  const { mediaType, dsseEnvelope, messageSignature, verificationMaterial } = signature.bundle as SerializedBundle;
  if (!MEDIA_TYPES.includes(mediaType)) throw new Error("unknown bundle version");
  // Key-based signatures need no transparency log. Drop their certificates, whose validity period wouldn't be checked.
  // The `hint` is a placeholder: `verifySignature` uses the configured key, whichever key the bundle names.
  const material = isKeyless
    ? { mediaType, verificationMaterial: rebuildKeylessMaterial(verificationMaterial) }
    : { mediaType: BUNDLE_V03, verificationMaterial: { publicKey: { hint: "key" } } };
  if (dsseEnvelope) {
    const envelope = {
      payloadType: copyText(dsseEnvelope.payloadType, MAX_LENGTH.payloadType),
      payload: copyBytes(dsseEnvelope.payload, MAX_BYTES.payload),
      signatures: copyList(dsseEnvelope.signatures, 1, ({ sig }) => ({
        sig: copyBytes(sig, MAX_BYTES.signature),
      })),
    };
    return { bundle: { ...material, dsseEnvelope: envelope } };
  }
  // cosign's older format signs a separate payload. Compute its digest here, instead of trusting the bundle's.
  const payload = copyBytes(signature.payload, MAX_BYTES.payload);
  const hash = (name: string) => createHash(name).update(payload, "base64").digest("base64");
  const claimed = messageSignature?.messageDigest;
  if (claimed && claimed.digest !== hash(NODE_HASH_NAMES.get(claimed.algorithm) ?? "sha256")) {
    throw new Error("message digest mismatch");
  }
  const message = {
    messageDigest: { algorithm: "SHA2_256", digest: hash("sha256") },
    signature: copyBytes(messageSignature?.signature, MAX_BYTES.signature),
  };
  return { payload, bundle: { ...material, messageSignature: message } };
}

/** Removes the proofs that a verified signature does not need again, because each Pod stores the signature. */
export function shrinkSignature(signature: Signature): Signature {
  const bundle = signature.bundle as SerializedBundle;
  const { certificate, x509CertificateChain, tlogEntries } = bundle.verificationMaterial;
  // Rekor 2 issues no inclusion promises, so its bundles have to keep the inclusion proof and the timestamp.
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
    ({ signedTimestamp }) => ({ signedTimestamp: copyDer(signedTimestamp, MAX_BYTES.timestamp) }),
  );
  return { ...certificates, tlogEntries, timestampVerificationData: { rfc3161Timestamps } };
}

/**
 * Keeps only the leaf certificate, because the trusted root supplies the chain. Ignores `x509CertificateChain` if the
 * bundle has a `certificate`. Otherwise, throws if a certificate after the leaf is self-issued, as a root is.
 */
function rebuildCertificates({ certificate, x509CertificateChain }: Material): object {
  if (certificate) return { certificate: { rawBytes: copyDer(certificate.rawBytes, MAX_BYTES.certificate) } };
  const certificates = copyList(x509CertificateChain?.certificates, MAX_PROOFS, ({ rawBytes }) => ({
    rawBytes: copyDer(rawBytes, MAX_BYTES.certificate),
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
    logId: { keyId: copyBytes(entry.logId.keyId, MAX_BYTES.logId) },
    kindVersion: {
      kind: copyText(entry.kindVersion?.kind, MAX_LENGTH.kindVersion),
      version: copyText(entry.kindVersion?.version, MAX_LENGTH.kindVersion),
    },
    canonicalizedBody: copyBytes(entry.canonicalizedBody, MAX_BYTES.logEntryBody),
    integratedTime: copyNumber(entry.integratedTime),
    inclusionPromise: promise && {
      signedEntryTimestamp: copyBytes(promise.signedEntryTimestamp, MAX_BYTES.signature),
    },
    inclusionProof: proof && {
      logIndex: copyNumber(proof.logIndex),
      treeSize: copyNumber(proof.treeSize),
      rootHash: copyBytes(proof.rootHash ?? "", MAX_BYTES.hash),
      hashes: copyList(proof.hashes, MAX_LENGTH.proofHashes, (hash) => copyBytes(hash, MAX_BYTES.hash)),
      checkpoint: { envelope: copyText(proof.checkpoint.envelope, MAX_LENGTH.checkpoint) },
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

/** Accepts only a string within the limit. Given an object, `Buffer.from({ length: 1e9 })` would allocate 1 GB. */
export function copyText(value: unknown, maxLength: number): string {
  if (typeof value === "string" && value.length <= maxLength) return value;
  throw new TypeError("a field is missing or too large");
}

/**
 * Converts a value to a short numeric string, which is how protobuf's JSON format writes 64-bit integers. It doesn't
 * validate: a missing value becomes `"0"`, and a non-numeric string becomes `"NaN"`.
 */
function copyNumber(value: unknown): string {
  return String(Number(value ?? 0));
}

function copyBytes(base64: unknown, maxBytes: number): string {
  const maxBase64Length = Math.ceil(maxBytes / 3) * 4;
  return Buffer.from(copyText(base64, maxBase64Length), "base64").toString("base64");
}

function copyDer(base64: unknown, maxBytes: number): string {
  const copy = copyBytes(base64, maxBytes);
  assertBoundedDer(Buffer.from(copy, "base64"));
  return copy;
}
