import { mergeSecurityContext, type ContainerWithPath, type SecurityContext } from "./pod-security.ts";

export interface PodToValidate {
  /** The pod's own settings. */
  readonly pod: SecurityContext;
  readonly containers: readonly ContainerWithPath[];
  /**
   * False if the pod already exists. Its own settings cannot change then, so denials name the fields of containers.
   */
  readonly podIsNew: boolean;
  /** Whether to deny containers that could run as root. */
  readonly strict: boolean;
}

const CONFLICT = "runAsNonRoot specified, but runAsUser set to 0 (the root user)";
/** Says nothing about who has set `runAsNonRoot`, because the stored Pod does not tell. */
const INHERITED =
  "set to 0 (the root user), but the Pod has runAsNonRoot: true, which run-as-nonroot adds to Pods without this " +
  "field; for root, also set runAsNonRoot: false in this container";
const POD = "spec.securityContext";

/**
 * Returns the reasons to deny a pod. `runAsNonRoot: true` together with uid 0 is always denied. With the option
 * `strict`, all containers that could run as root are denied.
 *
 * @returns messages by the path of the field. Several containers can inherit the same field from their pod.
 */
export function findViolations({ pod, containers, podIsNew, strict }: PodToValidate): Map<string, string> {
  const found = new Map<string, string>();
  if (podIsNew && isConflict(pod)) found.set(`${POD}.runAsUser`, CONFLICT);
  for (const { path, own } of containers) {
    const at = `${path}.securityContext`;
    const holds = mergeSecurityContext(pod, own);
    // A denial names the container's field if this field is set, or if the pod's field can no longer change.
    const reject = (key: keyof SecurityContext, isOwn: boolean, message: string) => {
      const field = `${isOwn || !podIsNew ? at : POD}.${key}`;
      if (!found.has(field)) found.set(field, message);
    };
    const isInherited = isSet(own.runAsUser) && !isSet(own.runAsNonRoot);
    if (isConflict(holds) && !(strict && isInherited)) {
      const isOwn = isSet(own.runAsNonRoot) || isSet(own.runAsUser);
      reject("runAsUser", isOwn, isInherited ? INHERITED : CONFLICT);
    } else if (strict && holds.runAsUser === 0) {
      reject("runAsUser", isSet(own.runAsUser), "set to 0 (the root user), which is not allowed");
    } else if (strict && !isSet(holds.runAsUser) && holds.runAsNonRoot !== true) {
      const message = "must be true if runAsUser is not set, because the image could run as root";
      reject("runAsNonRoot", isSet(own.runAsNonRoot), message);
    }
  }
  return found;
}

function isConflict({ runAsNonRoot, runAsUser }: SecurityContext): boolean {
  return runAsNonRoot === true && runAsUser === 0;
}

function isSet(value: unknown): boolean {
  return value !== undefined && value !== null;
}
