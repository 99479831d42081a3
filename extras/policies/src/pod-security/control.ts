import type { DeepReadonly, Kinds } from "@gatewright/core";
import { type ContainerWithPath, listContainers } from "../containers.ts";
import { toText } from "../shapes.ts";

export type Pod = DeepReadonly<Kinds["v1/pods"]>;

/** A field of a Pod that the standard does not allow. The message continues `Pod Security "baseline" …`. */
export interface Violation {
  readonly field: string;
  readonly message: string;
}

/** Caps the violations per control. Users see at most 100 denials, and thousands would block the event loop. */
export const MAX_VIOLATIONS = 100;

/**
 * A control of the Pod Security Standards, which returns the violations of a Pod.
 *
 * @param version - the minor version of the standard: 34 for v1.34
 */
export type Control = (pod: CheckedPod, version: number) => readonly Violation[];

type SecurityContext = NonNullable<(Pod["spec"] | ContainerWithPath["container"])["securityContext"]>;

/** A Pod with the lists that most controls need. Listing them for each control is too slow for a very large Pod. */
export interface CheckedPod extends Pod {
  readonly containers: readonly ContainerWithPath[];
  /** The `securityContext` of the Pod, and then those of all containers. */
  readonly securityContexts: readonly { path: string; context: SecurityContext }[];
}

export function toCheckedPod(pod: Pod): CheckedPod {
  const containers = listContainers(pod);
  const securityContexts = [{ path: "spec", container: pod.spec }, ...containers].map(({ path, container }) => ({
    path: `${path}.securityContext`,
    context: container.securityContext ?? {},
  }));
  const { apiVersion, kind, metadata, spec } = pod;
  return { apiVersion, kind, metadata, spec, containers, securityContexts };
}

/** Returns a violation if a field is set. `false`, 0 and "" are the same as no value. */
export function forbid(field: string, value: unknown): Violation[] {
  return value ? [{ field, message: "does not allow this field" }] : [];
}

/** Returns a violation if a field is set to a value that isn't allowed. */
export function allowOnly(field: string, value: string | undefined, allowed: readonly string[]): Violation[] {
  if (!value || allowed.includes(value)) return [];
  return [{ field, message: `does not allow ${toText(value)}, only ${allowed.join(", ")}` }];
}

/**
 * Returns a violation for each container that neither has a field in its `securityContext`, nor inherits it from the
 * Pod.
 *
 * @param key - the field that must be set
 * @param reportedPath - the path that the violation names, such as `seccompProfile.type`
 * @param requirement - the allowed values, as text for the message
 */
export function requireInContext(
  pod: CheckedPod,
  key: "runAsNonRoot" | "seccompProfile",
  reportedPath: string,
  requirement: string,
): Violation[] {
  const [podLevel, ...containers] = pod.securityContexts;
  if (podLevel?.context[key] !== undefined) return [];
  return containers
    .filter(({ context }) => context[key] === undefined)
    .map(({ path }) => ({
      field: `${path}.${reportedPath}`,
      message: `requires ${requirement}, here or in the Pod's securityContext`,
    }));
}

/** Returns whether the standard exempts a Pod from controls that Windows does not have, as it does since v1.25. */
export function isForWindows({ spec }: Pod, version: number): boolean {
  return version >= 25 && spec.os?.name === "windows";
}

/** Returns whether a Pod runs in a user namespace, for which the standard relaxes some controls since v1.35. */
export function hasUserNamespace({ spec }: Pod, version: number): boolean {
  return version >= 35 && spec.hostUsers === false;
}
