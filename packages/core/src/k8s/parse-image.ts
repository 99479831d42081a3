/** The parts of an image reference, such as `docker.io/library/nginx:1.29`. */
export interface ImageReference {
  /** Such as `docker.io` or `registry.example.com:5000`. A name with a dot is in lowercase, and has no port 443. */
  readonly registry: string;
  /** The path in the registry, such as `library/nginx`. */
  readonly repository: string;
  /** `latest` if the reference has neither a tag nor a digest. */
  readonly tag: string | undefined;
  /** Such as `sha256:…`. If there is one, the container runtime ignores the tag. */
  readonly digest: string | undefined;
}

/** The ID of an image on a node without `sha256:`, or a prefix of it. */
const BARE_IMAGE_ID = /^[a-f\d]*$/;
/** A first path component that names a registry, as opposed to a Docker Hub user. */
const REGISTRY_COMPONENT = /^localhost$|[.:A-Z]/;
/** Captures a dotted hostname without its trailing dot, and the port without leading zeros. */
const HOSTNAME_AND_PORT = /^([\w-]+(?:\.[\w-]+)+)\.?(?::0*([1-9]\d*))?$/;
const DOCKER_HUB_ALIAS = /^((index|registry-1|registry)\.docker\.io|registry\.hub\.docker\.com)$/;

/**
 * Splits an image reference as a container runtime does, and resolves Docker Hub's short names and aliases. It doesn't
 * check the characters of each part, so that a template's placeholder parses. No kubelet starts an invalid image.
 *
 * A name without a registry is in `docker.io`, as for containerd. CRI-O can pull it from another registry, depending on
 * the node's `registries.conf`.
 *
 * @returns undefined if the reference is empty, or could be an image ID such as `sha256:4bc6…` or `4bc6`. An ID
 * selects an image that is already on the node, from any registry
 * @example
 * parseImage("nginx"); // { registry: "docker.io", repository: "library/nginx", tag: "latest", digest: undefined }
 */
export function parseImage(image: string): ImageReference | undefined {
  if (image.startsWith("sha256:") || BARE_IMAGE_ID.test(image)) return undefined;
  // The rules are those of splitDockerDomain in github.com/distribution/reference/normalize.go.
  const [name, digest] = splitAtFirst(image, "@");
  const slash = name.indexOf("/");
  const hasRegistry = slash !== -1 && REGISTRY_COMPONENT.test(name.slice(0, slash));
  const registry = hasRegistry ? normalizeRegistry(name.slice(0, slash)) : "docker.io";
  const path = hasRegistry ? name.slice(slash + 1) : name;
  const isOfficial = registry === "docker.io" && !path.includes("/");
  const [repository, tag] = splitAtFirst(isOfficial ? `library/${path}` : path, ":");
  return { registry, repository, tag: tag ?? (digest === undefined ? "latest" : undefined), digest };
}

function splitAtFirst(text: string, separator: string): [before: string, after?: string] {
  const index = text.indexOf(separator);
  return index === -1 ? [text] : [text.slice(0, index), text.slice(index + 1)];
}

/** Returns the canonical name of a registry, such as `quay.io` for `Quay.io.:443`. */
function normalizeRegistry(host: string): string {
  const [, name, port = "443"] = HOSTNAME_AND_PORT.exec(host) ?? [];
  if (name === undefined) return host;
  const portSuffix = port === "443" ? "" : `:${port}`;
  return `${name.toLowerCase()}${portSuffix}`.replace(DOCKER_HUB_ALIAS, "docker.io");
}
