import type { KubernetesObject } from "@gatewright/core";

/** kubectl's own. With another name, neither tool could remove a field that the other has applied. */
export const FIELD_MANAGER = "kubectl";

/**
 * Says that `gatewright deploy` was the last to apply a Deployment. It shares kubectl's field manager, so the next
 * `kubectl apply --server-side`, which may bring an overlay's patches, removes it.
 */
const MARK = "gatewright.dev/deployed";

/** Written by a client-side apply. From then on, the API server updates it for each of `FIELD_MANAGER`'s applies. */
const LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

export function addMark(deployment: KubernetesObject): KubernetesObject {
  const { metadata } = deployment;
  return { ...deployment, metadata: { ...metadata, annotations: { ...metadata?.annotations, [MARK]: "true" } } };
}

/** Returns whether nobody has applied a Deployment with kubectl since `gatewright deploy` did. */
export function hasMark({ metadata }: KubernetesObject): boolean {
  const { [MARK]: mark, [LAST_APPLIED]: lastApplied } = metadata?.annotations ?? {};
  // A client-side apply leaves the mark in place.
  return mark === "true" && (lastApplied === undefined || lastApplied.includes(`"${MARK}"`));
}

/** Leaves out the annotations that only say who has applied an object. */
export function withoutMark(annotations: Readonly<Record<string, string>> = {}): Record<string, string> {
  return Object.fromEntries(Object.entries(annotations).filter(([key]) => key !== MARK && key !== LAST_APPLIED));
}
