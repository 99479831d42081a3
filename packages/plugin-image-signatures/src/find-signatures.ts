import { X509Certificate } from "node:crypto";
import { DIGEST } from "./images.ts";
import { copyText, BUNDLE, MAX_SIGNATURE_BYTES, type Signature } from "./rebuild-signature.ts";
import { parseJson, type RegistryError, type Repository, TooLargeError } from "./registry.ts";
import { SIGNATURE_PREDICATE } from "./verify-signature.ts";

const PREDICATE = "dev.sigstore.bundle.predicateType";
/** Limit for the signatures of one image in each format. Each signature costs a request. */
const MAX_SIGNATURES = 50;
const MAX_FIELD_LENGTH = 16 * 1024;

/** The needed fields of an entry in an index or a manifest. Parsed JSON can be 20 times as large as its text. */
interface Descriptor {
  readonly digest: string;
  readonly mediaType: string;
  readonly signature: string;
  readonly certificate: string;
  readonly logEntry: string;
}

/** Yields a parser for each unverified signature of a digest: first bundles, then cosign's older format. */
export async function* findSignatures(
  repository: Repository,
  digest: string,
): AsyncGenerator<() => Signature> {
  const tag = digest.replace(":", "-");
  // A registry without the referrers API has the same list under a tag. Some of them answer with 400 or 405.
  const referrers = await repository.get(`referrers/${digest}`).catch((error: RegistryError) => {
    if (![400, 405, 406].includes(error.status ?? 0)) throw error;
  });
  const candidates = listDescriptors(
    referrers ?? (await repository.get(`manifests/${tag}`)),
    "manifests",
  );
  // A bad candidate must not hide a valid signature behind it.
  let failure: unknown;
  const read = (path: string) =>
    repository.get(path, MAX_SIGNATURE_BYTES).catch((error: unknown) => {
      if (!(error instanceof TooLargeError)) failure ??= error;
      return undefined;
    });
  for (const referrer of candidates) {
    const [layer] = listDescriptors(await read(`manifests/${referrer.digest}`), "layers");
    if (!layer?.mediaType.startsWith(BUNDLE)) continue;
    const text = await read(`blobs/${layer.digest}`);
    if (text !== undefined) yield () => ({ bundle: JSON.parse(text.toString()) });
  }
  for (const layer of listDescriptors(await repository.get(`manifests/${tag}.sig`), "layers")) {
    const payload = await read(`blobs/${layer.digest}`);
    if (payload !== undefined) yield () => convertOldSignature(layer, payload);
  }
  if (failure !== undefined) throw failure;
}

/** Returns the entries of an index or a manifest that can be signatures, the newest first. */
function listDescriptors(text: Buffer | undefined, key: "manifests" | "layers"): Descriptor[] {
  const list = parseJson<Record<string, unknown>>(text)?.[key];
  const keep = (value: unknown) =>
    typeof value === "string" && value.length <= MAX_FIELD_LENGTH ? value : "";
  return (Array.isArray(list) ? list : [])
    .filter((one) => DIGEST.test(keep(one?.digest)))
    .filter((one) => (one.annotations?.[PREDICATE] ?? SIGNATURE_PREDICATE) === SIGNATURE_PREDICATE)
    .slice(-MAX_SIGNATURES)
    .reverse()
    .map(({ digest, mediaType, annotations }) => ({
      digest,
      mediaType: keep(mediaType),
      signature: keep(annotations?.["dev.cosignproject.cosign/signature"]),
      certificate: keep(annotations?.["dev.sigstore.cosign/certificate"]),
      logEntry: keep(annotations?.["dev.sigstore.cosign/bundle"]),
    }));
}

/** Converts a signature in cosign's older format (cosign/specs/SIGNATURE_SPEC.md) to a bundle. */
function convertOldSignature(layer: Descriptor, payload: Buffer): Signature {
  return {
    payload: payload.toString("base64"),
    bundle: {
      messageSignature: { signature: layer.signature },
      verificationMaterial: convertKeylessMaterial(layer),
    },
  };
}

function convertKeylessMaterial({ certificate, logEntry }: Descriptor): object | undefined {
  try {
    const rawBytes = new X509Certificate(certificate).raw.toString("base64");
    const { SignedEntryTimestamp, Payload: entry } = JSON.parse(logEntry);
    const { kind, apiVersion } = JSON.parse(
      Buffer.from(copyText(entry.body, MAX_FIELD_LENGTH), "base64").toString(),
    );
    return {
      certificate: { rawBytes },
      tlogEntries: [
        {
          logIndex: entry.logIndex,
          logId: { keyId: Buffer.from(copyText(entry.logID, 128), "hex").toString("base64") },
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
