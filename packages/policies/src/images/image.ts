import { type DeepReadonly, isFromPodTemplate, type Kinds } from "@gatewright/core";
import { listContainers } from "../containers.ts";

type Pod = DeepReadonly<Kinds["v1/pods"]>;

export interface PodImage {
  readonly image: string;
  /** The field that has the image, such as `spec.containers[0].image`. */
  readonly field: string;
  /** Changes the image in the Pod. Only mutators can do this. */
  readonly setImage: (image: string) => void;
}

interface PodRequest {
  readonly object: Pod;
  readonly oldObject: Pod | null;
  readonly dryRun?: boolean | undefined;
}

/** Istio replaces this image when a Pod is created. */
const PLACEHOLDER = "auto";

/** Lists the new images for a mutator. Istio can run later, so its placeholder must stay. */
export function listImagesToMutate(request: PodRequest): PodImage[] {
  return listNewImages(request).filter(({ image }) => image !== PLACEHOLDER);
}

/** Lists the new images for a validator. A Pod that still has Istio's placeholder would run an image of that name. */
export function listImagesToValidate(request: PodRequest): PodImage[] {
  return isFromPodTemplate(request) ? listImagesToMutate(request) : listNewImages(request);
}

/**
 * Lists the images that a request sets in a Pod. A policy ignores the other ones, so that users can still change the
 * labels of a Pod that is older than the policy.
 */
function listNewImages(request: PodRequest): PodImage[] {
  const old = request.oldObject === null ? [] : listImages(request.oldObject);
  const oldImages = new Map(old.map(({ field, image }) => [field, image]));
  return listImages(request.object).filter(
    // The API server rejects a container without an image.
    ({ field, image }) => image !== "" && oldImages.get(field) !== image,
  );
}

function listImages(pod: Pod): PodImage[] {
  const containers = listContainers(pod).map(({ path, container }) => ({
    image: container.image ?? "",
    field: `${path}.image`,
    setImage: (image: string) => void Object.assign(container, { image }),
  }));
  // A volume can contain the files of an image.
  const volumes = (pod.spec.volumes ?? []).flatMap(({ image: source }, index) => {
    if (source?.reference === undefined) return [];
    return {
      image: source.reference,
      field: `spec.volumes[${index}].image.reference`,
      setImage: (reference: string) => void Object.assign(source, { reference }),
    };
  });
  return [...containers, ...volumes];
}

/** The parts of an image reference, such as `docker.io/library/nginx:1.29`. */
export interface ImageReference {
  /** The registry and the path, such as `docker.io/library/nginx`. */
  readonly repository: string;
  readonly tag: string | undefined;
  /** The digest, such as `sha256:…`. */
  readonly digest: string | undefined;
}

/** Parses an image reference, and adds `docker.io` and `library` where the container runtime does. */
export function parseImage(image: string): ImageReference {
  // The id of an image on the node, or the start of an id. Such an image can be from any registry.
  if (image.startsWith("sha256:")) return { repository: image, tag: undefined, digest: image };
  if (/^[a-f\d]+$/.test(image)) return { repository: image, tag: undefined, digest: undefined };
  // Like splitDockerDomain in github.com/distribution/reference/normalize.go.
  const [name = "", digest] = image.split("@");
  const path = name.split("/");
  const hasRegistry = path.length > 1 && /^localhost$|[.:A-Z]/.test(path[0] ?? "");
  const registry = hasRegistry ? normalizeHost(path.shift() ?? "") : "docker.io";
  if (registry === "docker.io" && path.length === 1) path.unshift("library");
  const [repository, tag] = path.join("/").split(":");
  return { repository: `${registry}/${repository}`, tag, digest };
}

/** Returns one spelling for all names of a registry, such as `quay.io` for `Quay.io.:443`. */
function normalizeHost(host: string): string {
  const [, name, port = "443"] = /^([\w-]+(?:\.[\w-]+)+)\.?(?::0*([1-9]\d*))?$/.exec(host) ?? [];
  if (name === undefined) return host;
  return `${name.toLowerCase()}${port === "443" ? "" : `:${port}`}`.replace(
    /^((index|registry-1|registry)\.docker\.io|registry\.hub\.docker\.com)$/,
    "docker.io",
  );
}

// `parseImage` never returns these spellings, so a setting with one of them would never match.
const OTHER_SPELLING =
  "((index|registry-1|registry)[.]docker[.]io|registry[.]hub[.]docker[.]com|[^/]*[.][^/]*:(443|0\\d*))(/|$)";
// A name without a dot needs a port such as 5000, so that the image `redis:8` does not pass for a registry.
const HOST = "(([a-z\\d-]+([.][a-z\\d-]+)+|localhost)(:\\d{1,5})?|[a-z\\d-]+:(80|443|\\d{4,5}))";

/** The JSON Schema of a registry in a policy's configuration. */
export const REGISTRY = {
  type: "string",
  pattern: `^(?!${OTHER_SPELLING})${HOST}(/[a-z\\d]([a-z\\d._-]*[a-z\\d])?)*$`,
  errorMessage:
    "must be a registry, or a path in it, such as docker.io/library. Write docker.io for Docker Hub, and no tag or port 443",
} as const;

/**
 * Returns whether a repository is in a registry, or in a path of a registry, such as `docker.io/library`. The path
 * `docker.io/nginx` is an organization, and also the image `docker.io/library/nginx`.
 */
export function isInRegistry(reference: ImageReference, registry: string): boolean {
  return isBelow(reference, registry) || getShortName(reference) === registry;
}

/** Returns whether the full name of a repository begins with a path. */
export function isBelow({ repository }: ImageReference, path: string): boolean {
  return `${repository}/`.startsWith(`${path}/`);
}

/** Returns `docker.io/nginx` for `docker.io/library/nginx`, and the full name for other repositories. */
export function getShortName({ repository }: ImageReference): string {
  return repository.replace(/^docker\.io\/library\/(?=[^/]*$)/, "docker.io/");
}
