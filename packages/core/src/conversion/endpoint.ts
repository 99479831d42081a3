import type { Conversion } from "./define-conversion.ts";

/** URL path of a conversion webhook, with the facts for its registration in a CustomResourceDefinition. */
export interface ConversionEndpoint {
  /** Name of the CustomResourceDefinition, such as `widgets.example.com`. */
  readonly crd: string;
  /** The URL path: `/convert/<crd>`. */
  readonly path: string;
  /** All versions that the conversion knows. The hub is first. */
  readonly versions: readonly string[];
}

/** Returns the URL path of a conversion, the name of its CustomResourceDefinition, and its versions. */
export function toConversionEndpoint({ resource, hub, versions }: Conversion): ConversionEndpoint {
  const [group, plural] = resource.split("/");
  const crd = `${plural}.${group}`;
  return { crd, path: `/convert/${crd}`, versions: [hub, ...Object.keys(versions)] };
}
