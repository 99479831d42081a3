import type { KubernetesObject } from "@gatewright/core";

/** kubectl's own. With another name, neither tool could remove a field that the other has applied. */
export const FIELD_MANAGER = "kubectl";

/**
 * Says that `gatewright deploy` was the last to apply an object. It shares kubectl's field manager, so the next
 * `kubectl apply --server-side`, which may bring an overlay's patches, removes it.
 */
const MARK = "gatewright.dev/deployed";

/** The names of a Deployment's webhooks, with commas. They tell two projects apart while nothing is registered. */
const WEBHOOKS = "gatewright.dev/webhooks";

/** Written by a client-side apply. From then on, the API server updates it for each of `FIELD_MANAGER`'s applies. */
const LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

/** The server applies its roles' owners and rules, and `gatewright unregister` annotates the Deployment. */
const OWN_MANAGERS = new Set(["gatewright-registration", "gatewright-cli"]);

/** @param webhooks - recorded only on a Deployment */
export function addMark(object: KubernetesObject, webhooks: readonly string[] = []): KubernetesObject {
  const { kind, metadata } = object;
  const marks = { [MARK]: "true", ...(kind === "Deployment" && { [WEBHOOKS]: webhooks.join(",") }) };
  return { ...object, metadata: { ...metadata, annotations: { ...metadata?.annotations, ...marks } } };
}

/** Returns the webhooks that `gatewright deploy` last applied a Deployment for. */
export function listMarkedWebhooks(deployment: KubernetesObject | undefined): string[] {
  return deployment?.metadata?.annotations?.[WEBHOOKS]?.split(",").filter(Boolean) ?? [];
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

/** Leaves out the annotations that only say who has applied an object, and for what. */
export function withoutMark(annotations: Readonly<Record<string, string>> = {}): Record<string, string> {
  return Object.fromEntries(
    Object.entries(annotations).filter(([key]) => ![MARK, WEBHOOKS, LAST_APPLIED].includes(key)),
  );
}
