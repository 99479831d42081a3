import { X509Certificate } from "node:crypto";
import { DIGEST } from "./images.ts";
import { BUNDLE, BUNDLE_V01, copyText, MAX_SIGNATURE_BYTES, type Signature } from "./rebuild-signature.ts";
import { parseJson, AccessDeniedError, type RegistryError, type Repository, TooLargeError } from "./registry.ts";
import { SIGNATURE_PREDICATE } from "./verify-signature.ts";

const PREDICATE = "dev.sigstore.bundle.predicateType";
/** Limit for the signatures of one image in each format. A bundle costs two requests. */
const MAX_SIGNATURES = 1_000;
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
export async function* findSignatures(repository: Repository, digest: string): AsyncGenerator<() => Signature> {
  const tag = digest.replace(":", "-");
  // No failed request may hide a valid signature in another place, so errors count only at the end.
  let failure: RegistryError | undefined;
  let rejection: AccessDeniedError | undefined;
  const list = (path: string, key: "manifests" | "layers") =>
    repository.get(path).then(
      (text) => text && listDescriptors(text, key),
      (error: RegistryError) => {
        if (error instanceof AccessDeniedError) rejection ??= error;
        // Some registries without the referrers API respond with these codes.
        else if (![400, 405, 406, 501].includes(error.status ?? 0)) failure ??= error;
        return undefined;
      },
    );
  const read = (path: string) =>
    repository.get(path, MAX_SIGNATURE_BYTES).catch((error: RegistryError) => {
      if (!(error instanceof TooLargeError)) failure ??= error;
      return undefined;
    });
  // A registry without the referrers API has the same list under a tag.
  const referrers = (await list(`referrers/${digest}`, "manifests")) ?? (await list(`manifests/${tag}`, "manifests"));
  for (const referrer of referrers ?? []) {
    const [layer] = listDescriptors(await read(`manifests/${referrer.digest}`), "layers");
    if (!layer?.mediaType.startsWith(BUNDLE)) continue;
    const text = await read(`blobs/${layer.digest}`);
    if (text !== undefined) yield () => ({ bundle: JSON.parse(text.toString()) });
  }
  // The signatures of one image usually have the same payload.
  let last: { digest: string; payload: Buffer | undefined } | undefined;
  for (const layer of (await list(`manifests/${tag}.sig`, "layers")) ?? []) {
    if (last?.payload === undefined || last.digest !== layer.digest) {
      last = { digest: layer.digest, payload: await read(`blobs/${layer.digest}`) };
    }
    const { payload } = last;
    if (payload !== undefined) yield () => convertOldSignature(layer, payload);
  }
  if (failure !== undefined) throw failure;
  // If the image itself is readable, the rejection only means that a list does not exist.
  if (rejection !== undefined && !(await repository.canRead(digest))) throw rejection;
}

/** Returns the entries of an index or a manifest that can be signatures, the newest first. */
function listDescriptors(text: Buffer | undefined, key: "manifests" | "layers"): Descriptor[] {
  const list = parseJson<Record<string, unknown>>(text)?.[key];
  const keep = (value: unknown) => (typeof value === "string" && value.length <= MAX_FIELD_LENGTH ? value : "");
  return (Array.isArray(list) ? list : [])
    .filter((descriptor) => DIGEST.test(keep(descriptor?.digest)))
    .filter((descriptor) => (descriptor.annotations?.[PREDICATE] ?? SIGNATURE_PREDICATE) === SIGNATURE_PREDICATE)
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
      mediaType: BUNDLE_V01,
      messageSignature: { signature: layer.signature },
      verificationMaterial: convertKeylessMaterial(layer),
    },
  };
}

function convertKeylessMaterial({ certificate, logEntry }: Descriptor): object | undefined {
  try {
    const rawBytes = new X509Certificate(certificate).raw.toString("base64");
    const { SignedEntryTimestamp, Payload: entry } = JSON.parse(logEntry);
    const { kind, apiVersion } = JSON.parse(Buffer.from(copyText(entry.body, MAX_FIELD_LENGTH), "base64").toString());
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
