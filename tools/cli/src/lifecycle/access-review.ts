import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { describe, getResource } from "./own-objects.ts";

/** How many objects of one kind and namespace an error names. */
const MAX_NAMED = 5;

/**
 * Asks the API server whether the user may do something, and returns a reason for each forbidden object.
 *
 * @param objects - of one kind, in one namespace
 */
export async function findForbidden(
  connection: ClusterConnection,
  verb: string,
  objects: readonly KubernetesObject[],
): Promise<string[]> {
  const [first] = objects;
  // One review covers thousands of approvals, unless the user's permissions depend on names.
  if (first === undefined || (await isAllowed(connection, verb, first, undefined))) return [];
  const forbidden: string[] = [];
  for (const object of objects) {
    if (await isAllowed(connection, verb, object, object.metadata.name)) continue;
    if (forbidden.push(`you aren't allowed to ${verb} ${describe(object)}`) === MAX_NAMED) break;
  }
  return forbidden;
}

async function isAllowed(
  connection: ClusterConnection,
  verb: string,
  object: KubernetesObject,
  name: string | undefined,
): Promise<boolean> {
  const [resource, , group = ""] = getResource(object).split("/").reverse();
  const spec = { resourceAttributes: { verb, group, resource, name, namespace: object.metadata.namespace } };
  const review = { apiVersion: "authorization.k8s.io/v1", kind: "SelfSubjectAccessReview", metadata: {}, spec };
  const result = await connection.create("authorization.k8s.io/v1/selfsubjectaccessreviews", review, {
    fieldManager: "gatewright-cli",
  });
  return (result["status"] as { allowed: boolean }).allowed;
}
