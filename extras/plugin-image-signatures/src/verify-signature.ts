import { createPublicKey, type KeyObject, verify } from "node:crypto";
import { matchesGlob } from "@gatewright/core";
import { bundleFromJSON } from "@sigstore/bundle";
import { type TrustMaterial, toSignedEntity, Verifier } from "@sigstore/verify";
import { readDerString } from "./der.ts";
import { rebuildSignature, type Signature, shrinkSignature } from "./rebuild-signature.ts";
import { matchesIdentity, PULL_REQUEST, type Signer } from "./signers.ts";

/** The type of the statement that `cosign sign` signs. `cosign attest` signs statements of other types. */
export const SIGNATURE_PREDICATE = "https://sigstore.dev/cosign/sign/v1";

// The certificate extensions with the repository and the ref whose CI job ran. Source: fulcio/docs/oid-info.md
const SOURCE_REPOSITORY_URI_OID = "1.3.6.1.4.1.57264.1.12";
const SOURCE_REPOSITORY_REF_OID = "1.3.6.1.4.1.57264.1.14";

/** All of these are tried, because a signature doesn't name its hash. cosign picks one based on the key or the KMS. */
const HASHES = ["sha256", "sha384", "sha512", "sha224"];

type Content = ReturnType<typeof bundleFromJSON>["content"];
type CertificateIdentity = ReturnType<Verifier["verify"]>["identity"];

/**
 * Verifies offline that a signer signed a digest.
 *
 * @returns the parts of the signature that the verification needed
 * @throws Error with the reason, if the signer did not sign the digest
 */
export function verifySignature(signature: Signature, digest: string, signer: Signer, root: TrustMaterial): Signature {
  const { publicKey } = signer;
  const sanitized = rebuildSignature(signature, { isKeyless: publicKey === undefined });
  const bundle = bundleFromJSON(sanitized.bundle);
  const payload = Buffer.from(sanitized.payload ?? "", "base64");
  if (!listSignedDigests(bundle.content, payload).includes(digest)) {
    throw new Error("an attestation, or a signature of another image");
  }
  const entity = toSignedEntity(bundle, payload);
  // Override the library's check, which would try only its default hash.
  const verifyWithDefaultHash = entity.signature.verifySignature.bind(entity.signature);
  entity.signature.verifySignature = (key: KeyObject) => {
    if (!["ec", "rsa"].includes(key.asymmetricKeyType ?? "")) return verifyWithDefaultHash(key);
    const signed = getSignedBytes(bundle.content, payload);
    return HASHES.some((hash) => verify(hash, signed, key, entity.signature.signature));
  };
  if (publicKey !== undefined) {
    const key = { publicKey: createPublicKey(publicKey), validFor: () => true };
    // Trust comes from the key alone, and private images often aren't in a transparency log.
    const thresholds = { tlogThreshold: 0, ctlogThreshold: 0, timestampThreshold: 0 };
    new Verifier({ ...root, publicKey: () => key }, thresholds).verify(entity);
    return sanitized;
  }
  assertTrustedIdentity(new Verifier(root).verify(entity).identity, signer);
  return shrinkSignature(sanitized);
}

/**
 * Throws unless a verified certificate belongs to a keyless signer. This replaces the library's policy check, which
 * treats the identity as an unanchored regular expression.
 */
function assertTrustedIdentity(
  certificate: CertificateIdentity,
  { issuer, identity = "", sourceRepository }: Signer,
): void {
  const { subjectAlternativeName = "", extensions, oids } = certificate ?? {};
  if (extensions?.issuer !== issuer || !matchesIdentity(identity, subjectAlternativeName)) {
    throw new Error(`signed by ${subjectAlternativeName} of ${extensions?.issuer}`);
  }
  const readExtension = (id: string) => {
    const der = oids?.find(({ oid }) => oid?.id.join(".") === id)?.value;
    return der === undefined ? "" : readDerString(der);
  };
  // Check the caller's ref too, because a pull request can call a reusable workflow on the main branch.
  const ref = readExtension(SOURCE_REPOSITORY_REF_OID);
  if (PULL_REQUEST.test(ref) && !PULL_REQUEST.test(identity)) {
    throw new Error(`signed for the pull request ${ref}`);
  }
  const source = readExtension(SOURCE_REPOSITORY_URI_OID);
  const isTrusted =
    sourceRepository === undefined
      ? !hasOtherOwner(source, subjectAlternativeName)
      : matchesGlob(sourceRepository, source);
  if (!isTrusted) {
    throw new Error(`signed for the repository ${source || "(none)"}; see sourceRepository`);
  }
}

/** Returns the bytes that a signature covers. Source: secure-systems-lab/dsse/protocol.md */
function getSignedBytes(content: Content, message: Buffer): Buffer {
  if (content.$case === "messageSignature") return message;
  const { payloadType, payload } = content.dsseEnvelope;
  const header = `DSSEv1 ${payloadType.length} ${payloadType} ${payload.length} `;
  return Buffer.concat([Buffer.from(header), payload]);
}

/**
 * Returns whether a repository is on the same host as the identity, but has another owner. Anybody can call a public
 * reusable workflow of GitHub Actions, and then signs with the identity of that workflow.
 */
function hasOtherOwner(repository: string, identity: string): boolean {
  // Both have the form `https://HOST/OWNER/…`.
  const [, , host, owner] = repository.split("/");
  const [, , , identityOwner] = identity.split("/");
  return identity.startsWith(`https://${host}/`) && identityOwner !== owner;
}

/** Returns the image digests in the signed text. Returns none for anything but an image signature. */
function listSignedDigests(content: Content, payload: Buffer): unknown[] {
  if (content.$case === "messageSignature") {
    const { critical } = JSON.parse(payload.toString());
    const isSignature = critical.type === "cosign container image signature";
    return isSignature ? [critical.image["docker-manifest-digest"]] : [];
  }
  if (content.dsseEnvelope.payloadType !== "application/vnd.in-toto+json") return [];
  const { predicateType, subject } = JSON.parse(content.dsseEnvelope.payload.toString());
  if (predicateType !== SIGNATURE_PREDICATE) return [];
  return subject.map(({ digest }: { digest: { sha256: string } }) => `sha256:${digest.sha256}`);
}
