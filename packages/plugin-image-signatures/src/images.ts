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

/** Returns one spelling for all names of a registry. */
export function normalizeHost(host: string): string {
  const spelled = host
    .toLowerCase()
    .replace(/:0+/, ":")
    .replace(/\.(?=:|$)/, "");
  // Without its port, `registry:443` would be a user of Docker Hub.
  if (!/\.|^localhost:/.test(spelled)) return spelled;
  return spelled
    .replace(/:(443|80)$/, "")
    .replace(/^(index|registry-1|registry)\.docker\.io$|^registry\.hub\.docker\.com$/, "docker.io");
}

/** Parses an image reference as the container runtime does. Returns undefined if the reference is invalid. */
export function parseImage(reference: string): Image | undefined {
  // The runtime accepts each prefix of the id of any image on the node, which can be from any registry.
  if (reference.length > 1_000 || /^sha256:|^[a-f\d]+$/.test(reference)) return undefined;
  const [name = "", digest, ...rest] = reference.split("@");
  if (rest.length > 0 || (digest !== undefined && !DIGEST.test(digest))) return undefined;
  // Like splitDockerDomain in github.com/distribution/reference/normalize.go.
  const parts = name.split("/");
  const hasHost = parts.length > 1 && /^localhost$|[.:A-Z]/.test(parts[0] ?? "");
  const host = hasHost ? normalizeHost(parts.shift() ?? "") : "docker.io";
  if (host === "docker.io" && parts.length === 1) parts.unshift("library");
  // The path becomes a part of URLs, so it must not contain `..`, `?` or `%`.
  const [, path, tag] = /^([a-z\d][a-z\d._-]*(?:\/[a-z\d][a-z\d._-]*)*)(?::(\w[\w.-]*))?$/.exec(parts.join("/")) ?? [];
  return path === undefined ? undefined : { host, path, tag, digest };
}

/** Returns the full name of an image's repository, such as `docker.io/library/nginx`. */
export function getName({ host, path }: Image): string {
  return `${host}/${path}`;
}

/** Returns whether a full name is in a registry, or in a path of a registry, such as `docker.io/library`. */
export function isBelow(name: string, prefix: string): boolean {
  return `${name}/`.startsWith(`${prefix}/`);
}

/** Returns all meanings of a prefix: `docker.io/nginx` is an organization, and the image `docker.io/library/nginx`. */
export function expandPrefix(prefix: string): string[] {
  const [, name] = /^docker\.io\/(?!library$)([^/]+)$/.exec(prefix) ?? [];
  return name === undefined ? [prefix] : [prefix, `docker.io/library/${name}`];
}

/** A field of a Pod that names an image. */
export interface ImageField {
  /** The path of the field, such as `spec.containers[0].image`. */
  readonly field: string;
  readonly reference: string;
  /** Changes the field. Only mutators can do this. */
  readonly set: (reference: string) => void;
}

/** Lists the images of all containers and volumes of a Pod. */
export function listImages({ spec }: Pod): ImageField[] {
  const lists = ["initContainers", "containers", "ephemeralContainers"] as const;
  const containers = lists.flatMap((list) =>
    (spec[list] ?? []).map((container, index) => ({
      field: `spec.${list}[${index}].image`,
      reference: container.image ?? "",
      set: (image: string) => void Object.assign(container, { image }),
    })),
  );
  const volumes = (spec.volumes ?? []).map(({ image: source = {} }, index) => ({
    field: `spec.volumes[${index}].image.reference`,
    reference: source.reference ?? "",
    set: (reference: string) => void Object.assign(source, { reference }),
  }));
  return [...containers, ...volumes].filter(({ reference }) => reference !== "");
}

/** Lists the images that a request sets, so that Pods from before the plugin can still get other changes. */
export function listNewImages(pod: Pod, oldPod: Pod | null): ImageField[] {
  const old = new Map((oldPod ? listImages(oldPod) : []).map((image) => [image.field, image.reference]));
  return listImages(pod).filter(({ field, reference }) => old.get(field) !== reference);
}
