import type { DeepReadonly, Kinds, KubernetesObject, PluginFactory } from "@gatewright/core";
import type { JsonPatchOperation } from "@gatewright/testing";

/** A plugin with one bypass, its fixed version, and the two objects with which its author tests it. */
export interface Example {
  /** The bug that allows the bypass. */
  bypass: string;
  /** URL of a public report about this kind of bug. The plugin is our own. */
  report?: string;
  /** The part of the tester's message that describes the fix. */
  advice?: string;
  /** The number of commands that the fixed plugin denies. @default only the last command */
  deniedCommands?: number;
  /** The minor version of Kubernetes from which the bypass no longer works. We still support older ones. */
  closedInMinor?: number;
  define(hasBypass: boolean): PluginFactory;
  allowed: Manifest;
  denied: Manifest;
  /** The operation of both test cases. UPDATE changes the allowed object into the denied one. @default "CREATE" */
  operation?: "DELETE" | "UPDATE";
  /** The patch that a mutator applies to the `denied` object instead of denying it. */
  patch?: JsonPatchOperation[];
  /** Returns whether a stored object breaks the rule. Absent for a plugin that throws, and for `DELETE`. */
  // oxlint-disable-next-line typescript/no-explicit-any -- a test reaches for the one field it is about
  isForbidden?(object: any): boolean;
  /** For a plugin that throws: whether the fixed version denies objects without the field. */
  requiresField?: boolean;
}

export type Manifest = KubernetesObject & { metadata: { name: string } } & Record<string, unknown>;

export type PodSpec = DeepReadonly<Kinds["v1/pods"]["spec"]>;

export type Container = NonNullable<PodSpec["containers"]>[number];

/** Returns the operations of a plugin whose bypass is a missing UPDATE. */
export function getOperations(hasBypass: boolean): readonly ("CREATE" | "UPDATE")[] {
  return hasBypass ? ["CREATE"] : ["CREATE", "UPDATE"];
}

/** Returns keys of `on` for the fixed version only. Both versions get the same type, so they can share a handler. */
export function ifFixed<const On extends object>(hasBypass: boolean, on: On): On {
  return hasBypass ? ({} as On) : on;
}

export function listContainers(spec: PodSpec | undefined): Container[] {
  return [...(spec?.containers ?? []), ...(spec?.initContainers ?? []), ...(spec?.ephemeralContainers ?? [])];
}

export const IMAGE = "registry.example.com/shop/web:1.4";

export function pod(name: string, container: object = {}, spec: object = {}): Manifest {
  const containers = [{ name: "app", image: IMAGE, ...container }];
  return { apiVersion: "v1", kind: "Pod", metadata: { name }, spec: { containers, ...spec } };
}

export function service(name: string, spec: object = {}): Manifest {
  return {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name },
    spec: { selector: { app: "web" }, ports: [{ port: 80 }], ...spec },
  };
}

/** Creates a workload whose selector contains its name, as `kubectl create deployment` does. */
export function workload(kind: "Deployment" | "StatefulSet", name: string, spec = {}, podSpec = {}): Manifest {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: pod(name, {}, podSpec).spec };
  return {
    apiVersion: "apps/v1",
    kind,
    metadata: { name },
    spec: { selector: { matchLabels: labels }, template, ...spec },
  };
}

export function withMetadata(object: Manifest, metadata: object): Manifest {
  return { ...object, metadata: { ...object.metadata, ...metadata } };
}
