import type { KubernetesObject } from "@gatewright/core";

/** kubectl's own. With another name, neither tool could remove a field that the other has applied. */
export const FIELD_MANAGER = "kubectl";

/**
 * Says that `gatewright deploy` was the last to apply an object. It shares kubectl's field manager, so the next
 * `kubectl apply --server-side`, which may bring an overlay's patches, removes it.
 */
const MARK = "gatewright.dev/deployed";

/** Written by a client-side apply. From then on, the API server updates it for each of `FIELD_MANAGER`'s applies. */
const LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

/** The server applies its roles' owners and rules, and `gatewright unregister` annotates the Deployment. */
const OWN_MANAGERS = new Set(["gatewright-registration", "gatewright-cli"]);

export function addMark(object: KubernetesObject): KubernetesObject {
  const { metadata } = object;
  return { ...object, metadata: { ...metadata, annotations: { ...metadata?.annotations, [MARK]: "true" } } };
}

/** Returns whether nobody has applied an object with kubectl since `gatewright deploy` did. */
export function hasMark({ metadata }: KubernetesObject): boolean {
  const { [MARK]: mark, [LAST_APPLIED]: lastApplied } = metadata?.annotations ?? {};
  // A client-side apply leaves the mark in place.
  return mark === "true" && (lastApplied === undefined || lastApplied.includes(`"${MARK}"`));
}

/** Returns the fields of each field manager that has applied an object on the server, except Gatewright's own. */
export function listAppliers({ metadata }: KubernetesObject): Map<string | undefined, unknown> {
  const entries = (metadata?.managedFields ?? []).filter(
    ({ manager = "", operation, subresource }) => operation === "Apply" && !subresource && !OWN_MANAGERS.has(manager),
  );
  return new Map(entries.map(({ manager, fieldsV1 }) => [manager, fieldsV1]));
}

/** Returns whether an object has ever been applied, as opposed to only created and edited. */
export function wasApplied(object: KubernetesObject): boolean {
  return listAppliers(object).size > 0 || object.metadata?.annotations?.[LAST_APPLIED] !== undefined;
}

/** Leaves out the annotations that only say who has applied an object. */
export function withoutMark(annotations: Readonly<Record<string, string>> = {}): Record<string, string> {
  return Object.fromEntries(Object.entries(annotations).filter(([key]) => key !== MARK && key !== LAST_APPLIED));
}
