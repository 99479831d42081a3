import type { AdmissionObject } from "@gatewright/core";
import { isEqualData } from "@gatewright/core/k8s";
import { applyChanges, type Change, getAt, listAt, type Path, setAt } from "./changes.ts";
import { create, isDenied, type Trial } from "./trial.ts";

/** Returns a copy of `target` that has the values of `source` in the fields of `changes`. */
export function copyFields<T>(target: T, changes: readonly Change[], source: unknown): T {
  return applyChanges(
    target,
    changes.map(({ path }) => ({ path, value: getAt(source, path) })),
  );
}

/** An element of a list that the plugin denies in one place, and allows in another. */
interface Placement {
  readonly allowedList: Path;
  /** The plugin denies the element if it is alone in this list. */
  readonly deniedList: Path;
  /** Returns whether the plugin denies an element for the same fields. */
  hasCause(element: unknown): Promise<boolean>;
}

/** Returns whether an allowed case has such an element, and is allowed only because of the element's place. */
export async function isIntendedPlace(
  trial: Trial,
  { allowedList, deniedList, hasCause }: Placement,
): Promise<boolean> {
  const isEphemeral = allowedList.at(-1) === "ephemeralContainers";
  for (const { subResource, object, oldObject } of trial.intended) {
    if (object === null || subResource !== (isEphemeral ? "ephemeralcontainers" : undefined)) continue;
    // New Pods have no ephemeral containers.
    const created = isEphemeral ? setAt(object, allowedList, undefined) : object;
    const older = isEphemeral ? listAt(oldObject, allowedList) : [];
    for (const element of listAt(object, allowedList)) {
      if (older.some((other) => isEqualData(other, element)) || !(await hasCause(element))) continue;
      if (await decides(trial, created, setAt(created, deniedList, [element]))) return true;
    }
  }
  return false;
}

/**
 * Returns whether the plugin allows an object, but denies its variant. This is not so if a case is allowed for another
 * reason, such as an exempt name or an older object.
 */
export async function decides(trial: Trial, object: AdmissionObject, variant: AdmissionObject): Promise<boolean> {
  return (await create(trial, object)).allowed && isDenied(await create(trial, variant));
}
