import { Readable } from "node:stream";
import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { isUnregistered } from "@gatewright/kubernetes/registration";
import { describe, getResource } from "../own-objects.ts";
import { CONCURRENCY } from "./delete-objects.ts";
import { listDeletions, type UninstallPlan } from "./plan.ts";

/** How many objects of one kind and namespace an error names. */
const MAX_NAMED = 5;

/** Returns the writes of a plan that the user may not make. Failing halfway would leave the keys, but no webhooks. */
export async function findMissingPermissions(connection: ClusterConnection, plan: UninstallPlan): Promise<string[]> {
  const { deployment } = plan;
  const groups = Map.groupBy(listDeletions(plan), ({ kind, metadata }) => `${kind}/${metadata.namespace}`);
  const missing: string[] = await Readable.from(groups.values())
    .flatMap((objects: KubernetesObject[]) => findForbidden(connection, "delete", objects), {
      concurrency: CONCURRENCY,
    })
    .toArray();
  if (deployment === undefined || isUnregistered(deployment)) return missing;
  return [...(await findForbidden(connection, "patch", [deployment])), ...missing];
}

/** @param objects - of one kind, in one namespace */
async function findForbidden(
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
