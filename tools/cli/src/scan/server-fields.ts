import type { KubernetesObject } from "@gatewright/core";

const WRITTEN_BY_SERVER = ["uid", "resourceVersion", "generation", "creationTimestamp", "managedFields"];

/** Removes the fields that a client can't set on creation, and a Pod's `nodeName`, which the scheduler sets. */
export function withoutServerFields(existing: KubernetesObject): KubernetesObject {
  const { status: _, ...object } = existing;
  const metadata = without(existing.metadata, WRITTEN_BY_SERVER);
  if (object.kind !== "Pod") return { ...object, metadata };
  return { ...object, metadata, spec: without(object.spec, ["nodeName", "ephemeralContainers"]) };
}

function without(value: unknown, fields: readonly string[]): Record<string, unknown> {
  return Object.fromEntries(Object.entries(value ?? {}).filter(([key]) => !fields.includes(key)));
}
