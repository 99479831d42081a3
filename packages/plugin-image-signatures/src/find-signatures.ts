import { createHash, X509Certificate } from "node:crypto";
import { DIGEST } from "./images.ts";
import { parseJson, type RegistryError, type Repository } from "./registry.ts";
import { SIGNATURE_PREDICATE, type Signature } from "./verify-signature.ts";

const BUNDLE = "application/vnd.dev.sigstore.bundle";
const PREDICATE = "dev.sigstore.bundle.predicateType";
/** Limit for the signatures of one image in each format. Each signature costs a request. */
const MAX_SIGNATURES = 50;
/** Larger bundles are attestations, such as lists of packages. */
const MAX_BUNDLE_BYTES = 64 * 1024;

interface Descriptor {
  readonly digest: string;
  readonly mediaType?: string;
  readonly size?: number;
  readonly annotations?: Readonly<Record<string, string | undefined>>;
}

/** Yields the unverified signatures that a registry has for a digest: first bundles, then cosign's older format. */
export async function* findSignatures(
  repository: Repository,
  digest: string,
): AsyncGenerator<Signature> {
  const tag = digest.replace(":", "-");
  // A registry without the referrers API has the same list under a tag. Some of them answer with 400 or 405.
  const referrers = await repository.get(`referrers/${digest}`).catch((error: RegistryError) => {
    if (![400, 405, 406].includes(error.status ?? 0)) throw error;
  });
  const candidates = listDescriptors(
    referrers ?? (await repository.get(`manifests/${tag}`)),
    "manifests",
  ).filter((one) => (one.annotations?.[PREDICATE] ?? SIGNATURE_PREDICATE) === SIGNATURE_PREDICATE);
  for (const referrer of candidates.slice(0, MAX_SIGNATURES)) {
    const [layer] = listDescriptors(await repository.get(`manifests/${referrer.digest}`), "layers");
    if (!layer || !String(layer.mediaType).startsWith(BUNDLE)) continue;
    if (Number(layer.size) > MAX_BUNDLE_BYTES) continue;
    const bundle = parseJson<object>(await repository.get(`blobs/${layer.digest}`));
    if (bundle !== undefined) yield { bundle };
  }
  const layers = listDescriptors(await repository.get(`manifests/${tag}.sig`), "layers");
  for (const layer of layers.slice(0, MAX_SIGNATURES)) {
    const payload = await repository.get(`blobs/${layer.digest}`);
    if (payload !== undefined) yield convertOldSignature(layer, payload);
  }
}

/** Returns the entries of an index or a manifest, the newest first. */
function listDescriptors(text: Buffer | undefined, key: "manifests" | "layers"): Descriptor[] {
  const list = parseJson<Record<string, Descriptor[]>>(text)?.[key];
  return Array.isArray(list) ? list.filter((one) => DIGEST.test(one?.digest)).reverse() : [];
}

/** Converts a signature in cosign's older format (cosign/specs/SIGNATURE_SPEC.md) to a bundle. */
function convertOldSignature({ annotations }: Descriptor, payload: Buffer): Signature {
  const digest = createHash("sha256").update(payload).digest("base64");
  return {
    payload: payload.toString("base64"),
    bundle: {
      mediaType: `${BUNDLE}+json;version=0.1`,
      messageSignature: {
        messageDigest: { algorithm: "SHA2_256", digest },
        signature: annotations?.["dev.cosignproject.cosign/signature"],
      },
      verificationMaterial: convertKeylessMaterial(annotations),
    },
  };
}

function convertKeylessMaterial(annotations: Descriptor["annotations"]): object | undefined {
  const read = (name: string) => annotations?.[`dev.sigstore.cosign/${name}`] ?? "";
  try {
    const rawBytes = new X509Certificate(read("certificate")).raw.toString("base64");
    const { SignedEntryTimestamp, Payload: entry } = JSON.parse(read("bundle"));
    const { kind, apiVersion } = JSON.parse(Buffer.from(entry.body, "base64").toString());
    return {
      x509CertificateChain: { certificates: [{ rawBytes }] },
      tlogEntries: [
        {
          logIndex: entry.logIndex,
          logId: { keyId: Buffer.from(entry.logID, "hex").toString("base64") },
          kindVersion: { kind, version: apiVersion },
          integratedTime: entry.integratedTime,
          inclusionPromise: { signedEntryTimestamp: SignedEntryTimestamp },
          canonicalizedBody: entry.body,
        },
      ],
    };
  } catch {
    // A signature with a key has no certificate.
    return undefined;
  }
}
