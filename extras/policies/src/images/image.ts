import {
  type DeepReadonly,
  isFromPodTemplate,
  type Kinds,
  listNewImages,
  type PodImage,
  parseImage,
} from "@gatewright/core";

type Pod = DeepReadonly<Kinds["v1/pods"]>;

interface PodRequest {
  readonly object: Pod;
  readonly oldObject: Pod | null;
  /** Read by `isFromPodTemplate`. */
  readonly dryRun?: boolean | undefined;
}

/** Istio replaces this image when a Pod is created. */
const ISTIO_PLACEHOLDER = "auto";

// The schema rejects these spellings, which would never match because `parseImage` normalizes them.
const NON_CANONICAL_HOST =
  "((index|registry-1|registry)[.]docker[.]io|registry[.]hub[.]docker[.]com|[^/]*[.][^/]*:(443|0\\d*))(/|$)";
// Require a typical registry port on a host without a dot, so that the image `redis:8` isn't mistaken for a registry.
const HOST = "(([a-z\\d-]+([.][a-z\\d-]+)+|localhost)(:\\d{1,5})?|[a-z\\d-]+:(80|443|\\d{4,5}))";

/** The JSON Schema of a registry in a policy's configuration. */
export const REGISTRY = {
  type: "string",
  pattern: `^(?!${NON_CANONICAL_HOST})${HOST}(/[a-z\\d]([a-z\\d._-]*[a-z\\d])?)*$`,
  errorMessage:
    "must be a registry, or a path in it, such as docker.io/library. " +
    "Write docker.io for Docker Hub, and no tag or port 443",
} as const;

/** Lists the new images for a mutator. Skips Istio's placeholder, because Istio's webhook may run later. */
export function listImagesToMutate(request: { object: Kinds["v1/pods"]; oldObject: Pod | null }) {
  return listNewImages(request).filter(({ image }) => image !== ISTIO_PLACEHOLDER);
}

/** Lists the new images for a validator. Skips Istio's placeholder only in templates, because a Pod would run it. */
export function listImagesToValidate(request: PodRequest): PodImage[] {
  return listNewImages(request).filter(({ image }) => image !== ISTIO_PLACEHOLDER || !isFromPodTemplate(request));
}

/** Returns whether a reference always names the same image, because it has a digest or is an image ID. */
export function isPinned(image: string): boolean {
  return image.startsWith("sha256:") || parseImage(image)?.digest !== undefined;
}

/** Returns the registry and repository of an image, such as `docker.io/library/nginx`. An image ID has neither. */
export function getFullName(image: string): string | undefined {
  const reference = parseImage(image);
  return reference && `${reference.registry}/${reference.repository}`;
}

/**
 * Returns whether a full name is in a registry, or in a path of a registry, such as `docker.io/library`. The path
 * `docker.io/nginx` is an organization, and also the image `docker.io/library/nginx`.
 */
export function isInRegistry(fullName: string, registry: string): boolean {
  return hasPathPrefix(fullName, registry) || getShortName(fullName) === registry;
}

/** Returns whether a full name begins with a path. */
export function hasPathPrefix(fullName: string, path: string): boolean {
  return `${fullName}/`.startsWith(`${path}/`);
}

/** Returns `docker.io/nginx` for `docker.io/library/nginx`, and the full name for other repositories. */
export function getShortName(fullName: string): string {
  return fullName.replace(/^docker\.io\/library\/(?=[^/]*$)/, "docker.io/");
}
