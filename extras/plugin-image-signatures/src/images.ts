import { type DeepReadonly, type ImageReference, type Kinds, parseImage } from "@gatewright/core";

/** A Pod that the plugin only reads. */
export type Pod = DeepReadonly<Kinds["v1/pods"]>;

/** The only form of digest that cosign signs. */
export const DIGEST = /^sha256:[a-f\d]{64}$/;

const MAX_REFERENCE_LENGTH = 1_000;
/** The repository and the tag become part of URLs, so these exclude `..` segments, `?` and `%`. */
const REPOSITORY = /^[a-z\d][a-z\d._-]*(?:\/[a-z\d][a-z\d._-]*)*$/;
const TAG = /^\w[\w.-]*$/;

/**
 * Returns the name under which rules and logins apply to a registry, such as `quay.io` for `Quay.io.:80`. It joins more
 * spellings than `parseImage`, because an image that matches no rule can be allowed without a signature.
 */
export function normalizeHost(host: string): string {
  // Remove leading zeros from the port, and a trailing dot from the hostname.
  const normalized = host
    .toLowerCase()
    .replace(/:0+/, ":")
    .replace(/\.(?=:|$)/, "");
  // Keep the port of a host like `registry:443`, which would otherwise be parsed as a Docker Hub user.
  if (!/\.|^localhost:/.test(normalized)) return normalized;
  const name = normalized.replace(/:(443|80)$/, "");
  // Only Docker Hub and its aliases imply `library`.
  const isDockerHub = /^[a-z\d.-]+[a-z]$/.test(name) && parseImage(`${name}/image`)?.repository === "library/image";
  return isDockerHub ? "docker.io" : name;
}

/** Returns an image whose signature can be checked, with `normalizeHost` applied. Returns undefined for any other. */
export function toVerifiableImage(reference: string): ImageReference | undefined {
  // A forged review can have nested lists here, which take quadratic time to convert to text.
  if (typeof reference !== "string" || reference.length > MAX_REFERENCE_LENGTH) return undefined;
  const image = parseImage(reference);
  if (image === undefined) return undefined;
  const { tag, digest } = image;
  if (!REPOSITORY.test(image.repository)) return undefined;
  if ((tag !== undefined && !TAG.test(tag)) || (digest !== undefined && !DIGEST.test(digest))) return undefined;
  const registry = normalizeHost(image.registry);
  const isOfficial = registry === "docker.io" && !image.repository.includes("/");
  return { registry, repository: isOfficial ? `library/${image.repository}` : image.repository, tag, digest };
}

/** Returns the full name of an image's repository, such as `docker.io/library/nginx`. */
export function getRepositoryName({ registry, repository }: ImageReference): string {
  return `${registry}/${repository}`;
}

/** Returns whether a full name is in a registry, or in a path of a registry, such as `docker.io/library`. */
export function hasPathPrefix(name: string, prefix: string): boolean {
  return `${name}/`.startsWith(`${prefix}/`);
}

/** Returns all meanings of a prefix: `docker.io/nginx` is an organization, and the image `docker.io/library/nginx`. */
export function expandPrefix(prefix: string): string[] {
  const [, name] = /^docker\.io\/(?!library$)([^/]+)$/.exec(prefix) ?? [];
  return name === undefined ? [prefix] : [prefix, `docker.io/library/${name}`];
}
