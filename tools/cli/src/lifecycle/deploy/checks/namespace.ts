import type { KubernetesObject } from "@gatewright/core";
import { getPodSecurityLevel } from "../../../manifests/objects/namespace.ts";
import { describe } from "../../own-objects.ts";
import { getTemplate, type Installed } from "../installed.ts";
import { addMark, FIELD_MANAGER, hasMark, listAppliers, withoutMark } from "../mark.ts";
import { refuse } from "../run.ts";

const POD_SECURITY = "pod-security.kubernetes.io/";
const ENFORCE = `${POD_SECURITY}enforce`;

/**
 * Returns the Namespace to apply, so that an existing one keeps what its administrator has set. It has the mark only if
 * Gatewright chose its Pod Security levels, which then follow the configuration.
 *
 * @throws CommandError if the administrator's level forbids the server's Pods
 */
export function mergeNamespace(wanted: KubernetesObject, { objects, deployment }: Installed): KubernetesObject {
  const existing = objects.get(describe(wanted));
  if (existing === undefined) return wanted;
  const live = existing.metadata?.labels ?? {};
  const labels = { ...wanted.metadata?.labels, ...pickKept("labels", wanted, existing) };
  const annotations = withoutMark({ ...wanted.metadata?.annotations, ...pickKept("annotations", wanted, existing) });
  if (
    hasMark(existing) ||
    hasGeneratedLevel(existing, deployment) ||
    !Object.keys(live).some((key) => key.startsWith(POD_SECURITY))
  ) {
    const levels = Object.entries(wanted.metadata?.labels ?? {}).filter(([key]) => key.startsWith(POD_SECURITY));
    const metadata = { ...wanted.metadata, labels: { ...labels, ...Object.fromEntries(levels) }, annotations };
    return addMark({ ...wanted, metadata });
  }
  if (wanted.metadata?.labels?.[ENFORCE] === "privileged" && live[ENFORCE] !== "privileged") {
    const command = `kubectl label --overwrite namespace ${existing.metadata?.name} ${ENFORCE}=privileged`;
    refuse([`${describe(existing)} has its own Pod Security level. To allow deployment.hostNetwork, run ${command}`]);
  }
  return { ...wanted, metadata: { ...wanted.metadata, labels, annotations } };
}

/** Returns whether kubectl has applied the level that the manifests of its Deployment had, so a takeover includes it. */
function hasGeneratedLevel({ metadata }: KubernetesObject, deployment: KubernetesObject | undefined): boolean {
  if (deployment === undefined || hasMark(deployment)) return false;
  return (
    metadata?.labels?.[ENFORCE] ===
    getPodSecurityLevel({ hostNetwork: getTemplate(deployment).spec?.hostNetwork === true })
  );
}

/** Returns the entries that an apply would overwrite, or remove because kubectl has applied them. */
function pickKept(
  field: "labels" | "annotations",
  wanted: KubernetesObject,
  existing: KubernetesObject,
): Record<string, string> {
  const fields = listAppliers(existing).get(FIELD_MANAGER) as { "f:metadata"?: Record<string, object> } | undefined;
  const applied = fields?.["f:metadata"]?.[`f:${field}`] ?? {};
  const isKept = ([key]: [string, string]) => `f:${key}` in applied || wanted.metadata?.[field]?.[key] !== undefined;
  return Object.fromEntries(Object.entries(existing.metadata?.[field] ?? {}).filter(isKept));
}
