import { TENANT_ANNOTATIONS } from "../approvals.ts";
import { type NamespaceObject, REQUESTER } from "../ownership.ts";

/**
 * Checks the types of the fields that the plugin copies or keeps. It limits their length, but in a forged review, a
 * short list in place of a name could hold the whole body.
 *
 * @throws TypeError for a Namespace that no API server sends
 */
export function assertNamespace(namespace: NamespaceObject | null): void {
  const { name, uid, resourceVersion, annotations } = namespace?.metadata ?? {};
  const texts = [name, uid, resourceVersion, ...[...TENANT_ANNOTATIONS, REQUESTER].map((key) => annotations?.[key])];
  if (texts.some((text) => typeof (text ?? "") !== "string")) {
    throw new TypeError("a field in the Namespace's metadata has the wrong type");
  }
}
