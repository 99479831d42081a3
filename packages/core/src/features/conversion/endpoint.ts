import type { Conversion } from "./define-conversion.ts";

/** A conversion webhook's URL path, and the details needed to register it in a CustomResourceDefinition. */
export interface ConversionEndpoint {
  /** Name of the CustomResourceDefinition, such as `widgets.example.com`. */
  readonly crd: string;
  /** The kind of its objects, such as `Widget`. */
  readonly kind: string;
  /** The URL path: `/convert/<crd>`, unless the conversion sets `path`. */
  readonly path: string;
  /** All versions that the conversion supports, starting with the hub. */
  readonly versions: readonly string[];
}

export function getDefaultConversionPath(crd: string): string {
  return `/convert/${crd}`;
}

/** Returns the URL path of a conversion, the name of its CustomResourceDefinition, and its versions. */
export function toConversionEndpoint({ resource, kind, path, hub, versions }: Conversion): ConversionEndpoint {
  const [group, plural] = resource.split("/");
  const crd = `${plural}.${group}`;
  return { crd, kind, path: path ?? getDefaultConversionPath(crd), versions: [hub, ...Object.keys(versions)] };
}
