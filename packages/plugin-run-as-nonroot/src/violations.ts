import { type ContainerWithPath, mergeSecurityContext, type SecurityContext } from "./pod-security.ts";

export interface PodToValidate {
  /** The pod's own settings. */
  readonly podContext: SecurityContext;
  readonly containers: readonly ContainerWithPath[];
  /**
   * False if the pod already exists. Its own settings cannot change then, so denials name the fields of containers.
   */
  readonly isNewPod: boolean;
  /** Whether to deny containers that could run as root. */
  readonly strict: boolean;
}

interface Violation {
  readonly key: "runAsUser" | "runAsNonRoot";
  readonly message: string;
  /** False if the container only inherits the offending settings. */
  readonly isSetByContainer: boolean;
}

const CONFLICT = "which contradicts runAsNonRoot: true";
const OWN_UID = "uid 0 is root";
/** Replaces `OWN_UID` if a denial names a container's `runAsUser` that isn't set. */
const INHERITED_UID = "this container sets no runAsUser and inherits uid 0 from the Pod";
/** Doesn't claim that the plugin set `runAsNonRoot`, because the Pod doesn't show who did. */
const INHERITED_CONFLICT_MESSAGE =
  `${OWN_UID}, but the Pod has runAsNonRoot: true, which run-as-nonroot adds to Pods without this ` +
  "field; for root, also set runAsNonRoot: false in this container";
const POD_CONTEXT_PATH = "spec.securityContext";

/**
 * Returns the reasons to deny a pod. `runAsNonRoot: true` together with uid 0 is always denied. With the option
 * `strict`, all containers that could run as root are denied.
 *
 * @returns messages by the path of the field. Several containers can inherit the same field from their pod.
 */
export function findViolations({ podContext, containers, isNewPod, strict }: PodToValidate): Map<string, string> {
  const violations = new Map<string, string>();
  if (isNewPod && isConflict(podContext)) violations.set(`${POD_CONTEXT_PATH}.runAsUser`, `${OWN_UID}, ${CONFLICT}`);
  for (const { path, ownContext } of containers) {
    const violation = checkContainer(ownContext, { podContext, isNewPod, strict });
    if (violation === undefined) continue;
    // Point to the container if it caused the violation, or if the pod's settings can no longer change.
    const parent = violation.isSetByContainer || !isNewPod ? `${path}.securityContext` : POD_CONTEXT_PATH;
    const field = `${parent}.${violation.key}`;
    if (!violations.has(field)) violations.set(field, violation.message);
  }
  return violations;
}

function checkContainer(
  ownContext: SecurityContext,
  { podContext, isNewPod, strict }: Omit<PodToValidate, "containers">,
): Violation | undefined {
  const effective = mergeSecurityContext(podContext, ownContext);
  const setsUid = isSet(ownContext.runAsUser);
  const setsNonRoot = isSet(ownContext.runAsNonRoot);
  const createUidViolation = (reason: string, isSetByContainer: boolean): Violation => {
    const namesUnsetField = !setsUid && (isSetByContainer || !isNewPod);
    return { key: "runAsUser", message: `${namesUnsetField ? INHERITED_UID : OWN_UID}, ${reason}`, isSetByContainer };
  };
  if (isConflict(effective)) {
    const setsOnlyUid = setsUid && !setsNonRoot;
    // Either the container sets `runAsNonRoot: true` itself, or it inherits both conflicting fields from the pod.
    if (!setsOnlyUid) return createUidViolation(CONFLICT, setsNonRoot);
    // The container sets uid 0 and inherits `runAsNonRoot: true`, so the message explains how to run as root. Strict
    // mode forbids root, so it falls through to the check for uid 0 below.
    if (!strict) return { key: "runAsUser", message: INHERITED_CONFLICT_MESSAGE, isSetByContainer: true };
  }
  // Only strict mode denies a container that runs as root, or could, without a conflict.
  if (!strict) return undefined;
  if (effective.runAsUser === 0) return createUidViolation("which is not allowed", setsUid);
  if (!isSet(effective.runAsUser) && effective.runAsNonRoot !== true) {
    const message = "must be true if runAsUser is not set, because the image could run as root";
    return { key: "runAsNonRoot", message, isSetByContainer: setsNonRoot };
  }
  return undefined;
}

function isConflict({ runAsNonRoot, runAsUser }: SecurityContext): boolean {
  return runAsNonRoot === true && runAsUser === 0;
}

function isSet(value: unknown): boolean {
  return value !== undefined && value !== null;
}
