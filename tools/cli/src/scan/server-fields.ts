import type { KubernetesObject } from "@gatewright/core";

const WRITTEN_BY_SERVER = ["uid", "resourceVersion", "generation", "creationTimestamp", "managedFields"];

/**
 * Removes the fields that are added after creation, including a Pod's `nodeName` and `ephemeralContainers`. A Pod that
 * was built from a template keeps its `nodeName`, because the scheduler didn't set it.
 */
export function withoutServerFields(existing: KubernetesObject, { isFromTemplate = false } = {}): KubernetesObject {
  const { status: _, ...object } = existing;
  const metadata = omit(existing.metadata, WRITTEN_BY_SERVER);
  if (object.kind !== "Pod" || isFromTemplate) return { ...object, metadata };
  return { ...object, metadata, spec: omit(object.spec, ["nodeName", "ephemeralContainers"]) };
}

function omit(value: unknown, fields: readonly string[]): Record<string, unknown> {
  return Object.fromEntries(Object.entries(value ?? {}).filter(([key]) => !fields.includes(key)));
}
