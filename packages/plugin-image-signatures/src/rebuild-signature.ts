/**
 * Anybody can write a signature into a Pod or a repository, and Sigstore's parsers need seconds for some short inputs.
 * So they get only the fields that prove something, each with a checked type and size.
 */
import { createHash } from "node:crypto";
import type { SerializedBundle } from "@sigstore/bundle";

/** The start of the media types of all versions of Sigstore's bundles. */
export const BUNDLE = "application/vnd.dev.sigstore.bundle";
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

/** Copies the fields that a verification checks. Throws if one of them is malformed or too large. */
export function rebuildSignature(signature: Signature, isKeyless: boolean): Signature {
  const { dsseEnvelope, messageSignature, verificationMaterial } =
    signature.bundle as SerializedBundle;
  // A key needs no log. Certificates are removed, because the verifier would not check their time.
  const material = isKeyless
    ? rebuildKeylessMaterial(verificationMaterial)
    : { mediaType: `${BUNDLE}.v0.3+json`, verificationMaterial: { publicKey: { hint: "key" } } };
  if (dsseEnvelope) {
    const envelope = {
      payloadType: copyText(dsseEnvelope.payloadType, 100),
      payload: copyBytes(dsseEnvelope.payload, 8_192),
      signatures: [{ sig: copyBytes(dsseEnvelope.signatures[0]?.sig, 1_024) }],
    };
    return { bundle: { ...material, dsseEnvelope: envelope } };
  }
  const payload = copyBytes(signature.payload, 8_192);
  const digest = createHash("sha256").update(payload, "base64").digest("base64");
  const message = {
    messageDigest: { algorithm: "SHA2_256", digest },
    signature: copyBytes(messageSignature?.signature, 1_024),
  };
  return { payload, bundle: { ...material, messageSignature: message } };
}

/** Keeps one certificate, one log entry, and one proof of the time. */
function rebuildKeylessMaterial(material: SerializedBundle["verificationMaterial"]): object {
  const leaf = material.certificate ?? material.x509CertificateChain?.certificates[0];
  const certificate = { rawBytes: copyDer(leaf?.rawBytes, 4_096) };
  const [entry] = material.tlogEntries;
  if (entry === undefined) throw new Error("no entry of a transparency log");
  const common = {
    logIndex: copyNumber(entry.logIndex),
    logId: { keyId: copyBytes(entry.logId.keyId, 64) },
    kindVersion: {
      kind: copyText(entry.kindVersion?.kind, 20),
      version: copyText(entry.kindVersion?.version, 20),
    },
    canonicalizedBody: copyBytes(entry.canonicalizedBody, 12_288),
  };
  if (entry.inclusionPromise) {
    const signedEntryTimestamp = copyBytes(entry.inclusionPromise.signedEntryTimestamp, 1_024);
    const integratedTime = copyNumber(entry.integratedTime);
    const tlogEntries = [{ ...common, integratedTime, inclusionPromise: { signedEntryTimestamp } }];
    return {
      mediaType: `${BUNDLE}+json;version=0.1`,
      verificationMaterial: { certificate, tlogEntries },
    };
  }
  // Rekor 2 signs no time, so its bundles have a timestamp of another service.
  const proof = entry.inclusionProof;
  const inclusionProof = {
    logIndex: copyNumber(proof?.logIndex),
    hashes: Array.from((proof?.hashes ?? []).slice(0, 64), (hash) => copyBytes(hash, 32)),
    checkpoint: { envelope: copyText(proof?.checkpoint.envelope, 4_096) },
  };
  const [timestamp] = material.timestampVerificationData?.rfc3161Timestamps ?? [];
  const rfc3161Timestamps = [{ signedTimestamp: copyDer(timestamp?.signedTimestamp, 8_192) }];
  return {
    mediaType: `${BUNDLE}.v0.3+json`,
    verificationMaterial: {
      certificate,
      tlogEntries: [{ ...common, inclusionProof }],
      timestampVerificationData: { rfc3161Timestamps },
    },
  };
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
