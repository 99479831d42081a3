import { isDeepStrictEqual } from "node:util";
import type { KubernetesObject } from "@gatewright/core";
import { describe } from "../../own-objects.ts";
import type { Change } from "../apply.ts";
import type { Installed } from "../installed.ts";
import { FIELD_MANAGER, hasMark, listAppliers, wasApplied } from "../mark.ts";

/** Returns whether the changes could undo what somebody has applied with kubectl, which needs `--take-over`. */
export function mayDropPatches(
  { deployment, objects }: Installed,
  manifests: readonly Change[],
  unused: readonly KubernetesObject[],
): boolean {
  const changes = manifests.filter(({ action }) => action !== "unchanged");
  // Without a Deployment, the remaining objects show who installed it.
  const witnesses = deployment === undefined ? [...objects.values()] : [deployment];
  if (witnesses.some(isUnmarked)) return changes.length > 0 || unused.length > 0;
  const dropsPatch = ({ object, result }: Change): boolean => {
    const existing = objects.get(describe(object));
    return existing !== undefined && (isUnmarked(existing) || takesFields(existing, result));
  };
  return changes.some(dropsPatch) || unused.some(isFromOverlay);
}

/** A Namespace needs no mark, because it keeps its labels and annotations. */
function isUnmarked(object: KubernetesObject): boolean {
  return object.kind !== "Namespace" && wasApplied(object) && !hasMark(object);
}

/** An apply by another field manager leaves the mark, but shows in who owns the fields that would change. */
function takesFields(existing: KubernetesObject, result: KubernetesObject | undefined): boolean {
  const remaining = result && listAppliers(result);
  return [...listAppliers(existing)].some(
    ([manager, fields]) => manager !== FIELD_MANAGER && !isDeepStrictEqual(fields, remaining?.get(manager)),
  );
}

function isFromOverlay(object: KubernetesObject): boolean {
  // Old ConfigMaps outlast a takeover, and the server writes the webhook configurations.
  if (object.kind === "ConfigMap" || object.kind.endsWith("WebhookConfiguration")) return false;
  return [...listAppliers(object).keys()].some((manager) => manager !== FIELD_MANAGER || !hasMark(object));
}
