/**
 * Pods carry the signatures of their images in annotations, so every replica can learn them from Kubernetes, even after
 * a restart. An annotation is trusted only once it's verified, because its Pod may never have been reviewed.
 */
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { type ImageReference, listNewImages } from "@gatewright/core";
import { LRUCache } from "lru-cache";
import { getRepositoryName, type Pod, toVerifiableImage } from "./images.ts";
import { MAX_SIGNATURE_BYTES, type Signature } from "./rebuild-signature.ts";

const MAX_ANNOTATION_LENGTH = 16 * 1024;
/** The name of an annotation has at most 63 characters, so it holds only the start of a digest. */
const ANNOTATION_DIGEST_LENGTH = 32;
const MAX_CACHE_BYTES = 32 * 1024 * 1024;
const ENTRY_OVERHEAD_BYTES = 200;

/** The encoded signature of a digest, or the digest of a tag. */
interface Entry {
  readonly value: string;
  /** For a tag: when the tag had this digest, in milliseconds since the epoch. */
  readonly time?: number;
  /** For a signature: whether this server has verified it. */
  readonly isVerified?: boolean;
}

/** Caches tags and signatures per namespace, so that no tenant sees results fetched with another's pull secret. */
export class KnownImages {
  readonly #entries = new LRUCache<string, Entry>({
    maxSize: MAX_CACHE_BYTES,
    sizeCalculation: ({ value }, key) => key.length + value.length + ENTRY_OVERHEAD_BYTES,
  });

  get(namespace: string, key: string): Entry | undefined {
    return this.#entries.get(`${namespace}/${key}`);
  }

  set(namespace: string, key: string, entry: Entry): void {
    this.#entries.set(`${namespace}/${key}`, entry);
  }

  /**
   * Records the tags and signatures of a stored Pod. They stay known after its deletion, for its replacement.
   *
   * @returns undefined, so that the server's cache keeps nothing when this is used as `keep`
   */
  learn(pod: Pod): undefined {
    const { namespace = "", creationTimestamp } = pod.metadata;
    const time = Date.parse(creationTimestamp ?? "") || 0;
    for (const { image: reference } of listNewImages({ object: pod, oldObject: null })) {
      const image = toVerifiableImage(reference);
      if (image?.digest === undefined) continue;
      const value = readAnnotation(pod, image.digest);
      if (value === undefined) continue;
      const digestKey = getDigestKey(image, image.digest);
      if (!this.get(namespace, digestKey)?.isVerified) this.set(namespace, digestKey, { value });
      if (image.tag === undefined) continue;
      const isNewest = time >= (this.get(namespace, getTagKey(image))?.time ?? 0);
      if (isNewest) this.set(namespace, getTagKey(image), { value: image.digest, time });
    }
  }
}

export function getTagKey(image: ImageReference): string {
  return `${getRepositoryName(image)}:${image.tag ?? "latest"}`;
}

export function getDigestKey(image: ImageReference, digest: string): string {
  return `${getRepositoryName(image)}@${digest}`;
}

/** Returns the name of the annotation with the signature of a digest. */
export function getAnnotationName(digest: string): string {
  return `signatures.gatewright.dev/${digest.slice("sha256:".length).slice(0, ANNOTATION_DIGEST_LENGTH)}`;
}

/** Returns the encoded signature that a Pod has for a digest. */
export function readAnnotation({ metadata }: Pod, digest: string): string | undefined {
  const value = metadata.annotations?.[getAnnotationName(digest)];
  // The length of a forged list says nothing about its size.
  return typeof value === "string" && value !== "" && value.length <= MAX_ANNOTATION_LENGTH ? value : undefined;
}

/** Compresses a signature for an annotation. Throws if the signature is too large. */
export function encodeSignature(signature: Signature): string {
  const value = deflateRawSync(JSON.stringify(signature)).toString("base64");
  if (value.length > MAX_ANNOTATION_LENGTH) throw new Error("too large for an annotation");
  return value;
}

/** Reverses `encodeSignature`. Throws if the text is invalid. */
export function decodeSignature(value: string): Signature {
  const text = inflateRawSync(Buffer.from(value, "base64"), { maxOutputLength: MAX_SIGNATURE_BYTES });
  return JSON.parse(text.toString());
}
