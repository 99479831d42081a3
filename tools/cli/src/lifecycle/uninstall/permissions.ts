import { Readable } from "node:stream";
import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { isUnregistered } from "@gatewright/kubernetes/registration";
import { findForbidden } from "../access-review.ts";
import { CONCURRENCY } from "./delete-objects.ts";
import { listDeletions, type UninstallPlan } from "./plan.ts";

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
