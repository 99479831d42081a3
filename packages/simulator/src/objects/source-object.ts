import type { AdmissionObject, KubernetesObject } from "@gatewright/core";
import { asString, getPath } from "@gatewright/core/k8s";

/** A Kubernetes object from a cluster or a file, and its location in the file. @internal */
export interface SourceObject {
  /** Parsed JSON or YAML, which can be invalid. */
  readonly object: unknown;
  /** File of the object. Undefined for objects of a cluster. */
  readonly file?: string;
  /** The namespace that a GitOps tool applies the object to, if its kind has namespaces. */
  readonly namespace?: string | undefined;
  /** Whether a GitOps tool passes the file through kustomize before it applies the object. @default false */
  readonly isKustomized?: boolean;
  /**
   * Returns the line and column of a JSON pointer within the object, starting at 1. For a missing field, this is the
   * position of the nearest existing parent. A field that kustomize has changed is in another file.
   */
  readonly locate?: (
    pointer: string,
  ) => { readonly file?: string; readonly line: number; readonly column: number } | undefined;
}

/** Returns the namespace that a manifest is applied to, if its kind has namespaces. @internal */
export function getNamespace({ object, namespace }: SourceObject, defaultNamespace: string): string {
  // Treat `namespace: ""` as unset, because Helm charts often write it.
  return namespace ?? (asString(getPath(object, "metadata", "namespace")) || defaultNamespace);
}

/** The simulator works with `AdmissionObject`, but connections and conversions declare the stricter type. @internal */
export function asKubernetesObject(object: AdmissionObject): KubernetesObject {
  return object as unknown as KubernetesObject;
}

/** Types an object as that of an admission request, without checking it. @internal */
export function asAdmissionObject(object: KubernetesObject): AdmissionObject {
  return object as unknown as AdmissionObject;
}
