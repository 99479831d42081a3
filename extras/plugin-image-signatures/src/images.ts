import type { DeepReadonly, Kinds } from "@gatewright/core";

/** A Pod that the plugin only reads. */
export type Pod = DeepReadonly<Kinds["v1/pods"]>;

/** The parts of an image reference, such as `docker.io/library/nginx:1.29`. */
export interface Image {
  readonly host: string;
  /** The repository in the registry, such as `library/nginx`. */
  readonly path: string;
  readonly tag: string | undefined;
  readonly digest: string | undefined;
}

/** The only form of digest that cosign signs. */
export const DIGEST = /^sha256:[a-f\d]{64}$/;

const MAX_REFERENCE_LENGTH = 1_000;
/** The id of an image on a node, or a prefix of it. */
const IMAGE_ID = /^sha256:|^[a-f\d]+$/;
/** A first path component that names a registry, as opposed to a Docker Hub user. */
const REGISTRY_COMPONENT = /^localhost$|[.:A-Z]/;
const DOCKER_HUB_ALIAS = /^(index|registry-1|registry)\.docker\.io$|^registry\.hub\.docker\.com$/;
/** The path becomes part of URLs, so this excludes `..` segments, `?` and `%`. */
const PATH_AND_TAG = /^([a-z\d][a-z\d._-]*(?:\/[a-z\d][a-z\d._-]*)*)(?::(\w[\w.-]*))?$/;

/** Returns the canonical name of a registry, such as `quay.io` for `Quay.io.:0443`. */
export function normalizeHost(host: string): string {
  // Remove leading zeros from the port, and a trailing dot from the hostname.
  const normalized = host
    .toLowerCase()
    .replace(/:0+/, ":")
    .replace(/\.(?=:|$)/, "");
  // Keep the port of a host like `registry:443`, which would otherwise be parsed as a Docker Hub user.
  if (!/\.|^localhost:/.test(normalized)) return normalized;
  return normalized.replace(/:(443|80)$/, "").replace(DOCKER_HUB_ALIAS, "docker.io");
}

/** Parses an image reference as the container runtime does. Returns undefined if the reference is invalid. */
export function parseImage(reference: string): Image | undefined {
  // A forged review can have nested lists here, which take quadratic time to convert to text.
  if (typeof reference !== "string") return undefined;
  // Reject image ids, which the runtime resolves to any image on the node, whatever its registry.
  if (reference.length > MAX_REFERENCE_LENGTH || IMAGE_ID.test(reference)) return undefined;
  const [name = "", digest, ...extraDigests] = reference.split("@");
  if (extraDigests.length > 0 || (digest !== undefined && !DIGEST.test(digest))) return undefined;
  // Like splitDockerDomain in github.com/distribution/reference/normalize.go.
  const parts = name.split("/");
  const hasHost = parts.length > 1 && REGISTRY_COMPONENT.test(parts[0] ?? "");
  const host = hasHost ? normalizeHost(parts.shift() ?? "") : "docker.io";
  if (host === "docker.io" && parts.length === 1) parts.unshift("library");
  const [, path, tag] = PATH_AND_TAG.exec(parts.join("/")) ?? [];
  return path === undefined ? undefined : { host, path, tag, digest };
}

/** Returns the full name of an image's repository, such as `docker.io/library/nginx`. */
export function getRepositoryName({ host, path }: Image): string {
  return `${host}/${path}`;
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
