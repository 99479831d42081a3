import { X509Certificate } from "node:crypto";
import { DIGEST } from "./images.ts";
import { parseJson } from "./parse-json.ts";
import { BUNDLE_TYPE_PREFIX, BUNDLE_V01, copyText, MAX_SIGNATURE_BYTES, type Signature } from "./rebuild-signature.ts";
import { AccessDeniedError, type RegistryError, type Repository, TooLargeError } from "./registry.ts";
import { SIGNATURE_PREDICATE } from "./verify-signature.ts";

const PREDICATE_ANNOTATION = "dev.sigstore.bundle.predicateType";
/** The media type of a layer with a signature in cosign's older format. */
const OLD_SIGNATURE_TYPE = "application/vnd.dev.cosign.simplesigning.v1+json";
/** Limit for the signatures of one image in each format and location. A referrer costs two requests. */
const MAX_SIGNATURES = 1_000;
/** Limit for a referrer's manifest. In the older format, it has about 8 KB for each keyless signature. */
const MAX_REFERRER_BYTES = 256 * 1024;
/** Limit for each field of a descriptor, in characters. */
const MAX_FIELD_LENGTH = 16 * 1024;
const MAX_LOG_ID_LENGTH = 128;
/** Statuses that some registries return instead of 404 if they lack the referrers API. */
const UNSUPPORTED_STATUSES = [400, 405, 406, 501];

/** An index or manifest entry. Other fields are dropped, because parsed JSON can be 20 times its text's size. */
interface Descriptor {
  readonly digest: string;
  readonly mediaType: string;
  readonly signature: string;
  readonly certificate: string;
  readonly logEntry: string;
}

/** Reads from a repository, and defers errors so that a failed request can't hide a valid signature elsewhere. */
class SignatureReader {
  readonly #repository: Repository;
  #failure: RegistryError | undefined;
  #accessDenied: AccessDeniedError | undefined;

  constructor(repository: Repository) {
    this.#repository = repository;
  }

  /** Returns the entries of an index or a manifest, or undefined if it's missing or unreadable. */
  async list(path: string, key: "manifests" | "layers"): Promise<Descriptor[] | undefined> {
    const text = await this.#repository.get(path).catch((error: RegistryError) => {
      if (error instanceof AccessDeniedError) this.#accessDenied ??= error;
      else if (!UNSUPPORTED_STATUSES.includes(error.status ?? 0)) this.#failure ??= error;
      return undefined;
    });
    return text && listDescriptors(text, key);
  }

  /** Returns the content at a path, or undefined if it's missing, unreadable or too large for a signature. */
  read(path: string, maxBytes = MAX_SIGNATURE_BYTES): Promise<Buffer | undefined> {
    return this.#repository.get(path, maxBytes).catch((error: RegistryError) => {
      if (!(error instanceof TooLargeError)) this.#failure ??= error;
      return undefined;
    });
  }

  /** Throws if a request has failed, because the image may then have a signature that wasn't found. */
  async throwDeferredError(digest: string): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure;
    // If the image itself is readable, denied access only means that a list doesn't exist.
    if (this.#accessDenied !== undefined && !(await this.#repository.canRead(digest))) throw this.#accessDenied;
  }
}

/** Yields a parser for each unverified signature of a digest: first its referrers, then cosign's `.sig` tag. */
export async function* findSignatures(repository: Repository, digest: string): AsyncGenerator<() => Signature> {
  const tag = digest.replace(":", "-");
  const reader = new SignatureReader(repository);
  // Fall back to the tag under which registries without the referrers API store the same list.
  const referrers =
    (await reader.list(`referrers/${digest}`, "manifests")) ?? (await reader.list(`manifests/${tag}`, "manifests"));
  let remainingOldSignatures = MAX_SIGNATURES;
  for (const referrer of referrers ?? []) {
    const layers = listDescriptors(await reader.read(`manifests/${referrer.digest}`, MAX_REFERRER_BYTES), "layers");
    const [layer] = layers;
    if (layer?.mediaType.startsWith(BUNDLE_TYPE_PREFIX)) {
      const text = await reader.read(`blobs/${layer.digest}`);
      if (text !== undefined) yield () => ({ bundle: JSON.parse(text.toString()) });
    }
    // `cosign sign --registry-referrers-mode=oci-1-1` stores the older format as a referrer.
    const oldLayers = layers
      .filter(({ mediaType }) => mediaType === OLD_SIGNATURE_TYPE)
      .slice(0, remainingOldSignatures);
    remainingOldSignatures -= oldLayers.length;
    yield* readOldSignatures(reader, oldLayers);
  }
  yield* readOldSignatures(reader, (await reader.list(`manifests/${tag}.sig`, "layers")) ?? []);
  await reader.throwDeferredError(digest);
}

async function* readOldSignatures(
  reader: SignatureReader,
  layers: readonly Descriptor[],
): AsyncGenerator<() => Signature> {
  // Reuse the previous download, because the signatures of an image usually share their payload.
  let lastDownload: { digest: string; payload: Buffer | undefined } | undefined;
  for (const layer of layers) {
    if (lastDownload?.payload === undefined || lastDownload.digest !== layer.digest) {
      lastDownload = { digest: layer.digest, payload: await reader.read(`blobs/${layer.digest}`) };
    }
    const { payload } = lastDownload;
    if (payload !== undefined) yield () => convertOldSignature(layer, payload);
  }
}

/** Returns the entries of an index or a manifest that can be signatures, the newest first. */
function listDescriptors(text: Buffer | undefined, key: "manifests" | "layers"): Descriptor[] {
  const list = parseJson<Record<string, unknown>>(text)?.[key];
  const toBoundedString = (value: unknown) =>
    typeof value === "string" && value.length <= MAX_FIELD_LENGTH ? value : "";
  return (Array.isArray(list) ? list : [])
    .filter((descriptor) => DIGEST.test(toBoundedString(descriptor?.digest)))
    .filter((descriptor) => !isAttestation(descriptor))
    .slice(-MAX_SIGNATURES)
    .reverse()
    .map(({ digest, mediaType, annotations }) => ({
      digest,
      mediaType: toBoundedString(mediaType),
      signature: toBoundedString(annotations?.["dev.cosignproject.cosign/signature"]),
      certificate: toBoundedString(annotations?.["dev.sigstore.cosign/certificate"]),
      logEntry: toBoundedString(annotations?.["dev.sigstore.cosign/bundle"]),
    }));
}

/** Returns whether an entry declares a predicate other than a signature's. The annotation is optional. */
function isAttestation({ annotations }: { annotations?: Record<string, unknown> }): boolean {
  return (annotations?.[PREDICATE_ANNOTATION] ?? SIGNATURE_PREDICATE) !== SIGNATURE_PREDICATE;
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
          logId: { keyId: Buffer.from(copyText(entry.logID, MAX_LOG_ID_LENGTH), "hex").toString("base64") },
          kindVersion: { kind, version: apiVersion },
          integratedTime: entry.integratedTime,
          inclusionPromise: { signedEntryTimestamp: SignedEntryTimestamp },
          canonicalizedBody: entry.body,
        },
      ],
    };
  } catch {
    // A signature with a key has no certificate. A malformed keyless one fails later, in the verification.
    return undefined;
  }
}
