import { type Control, MAX_VIOLATIONS, type Pod, toCheckedPod, type Violation } from "./control.ts";
import {
  cgroupMountModes,
  hostCgroupNamespaces,
  hostNamespaces,
  hostPathVolumes,
  hostPorts,
  hostProcesses,
  probeHosts,
  volumeTypes,
} from "./host-access.ts";
import {
  appArmorProfiles,
  baselineProcMounts,
  requiredSeccompProfiles,
  restrictedProcMounts,
  seccompProfiles,
  seLinuxOptions,
  sysctls,
} from "./kernel-security.ts";
import {
  baselineCapabilities,
  privileged,
  privilegeEscalation,
  restrictedCapabilities,
  runAsNonRoot,
  runAsUser,
} from "./privileges.ts";

/** The controls of the level `baseline`, each with the first minor version of the standard that has it. */
const BASELINE: readonly (readonly [since: number, Control])[] = [
  [0, hostNamespaces],
  [0, hostCgroupNamespaces],
  [0, hostPorts],
  [0, hostPathVolumes],
  [0, hostProcesses],
  [34, probeHosts],
  [0, privileged],
  [0, baselineCapabilities],
  [0, appArmorProfiles],
  [0, seccompProfiles],
  [0, seLinuxOptions],
  [0, baselineProcMounts],
  [0, sysctls],
];

/** The additional controls of the level `restricted`. */
const RESTRICTED: typeof BASELINE = [
  [0, volumeTypes],
  [0, cgroupMountModes],
  [8, privilegeEscalation],
  [22, restrictedCapabilities],
  [0, runAsNonRoot],
  [23, runAsUser],
  [19, requiredSeccompProfiles],
  [35, restrictedProcMounts],
];

/**
 * Returns the fields of a Pod that violate the Pod Security Standards. The rules are those of Kubernetes' module
 * `k8s.io/pod-security-admission/policy`.
 *
 * @param version - such as `v1.34`. Versions after the last one that is known here are the same as `latest`.
 */
export function findViolations(pod: Pod, level: "baseline" | "restricted", version: string): Violation[] {
  const minor = version === "latest" ? Infinity : Number(version.slice("v1.".length));
  const controls = level === "baseline" ? BASELINE : [...BASELINE, ...RESTRICTED];
  const checked = toCheckedPod(pod);
  const violations = controls
    .filter(([since]) => minor >= since)
    .flatMap(([, control]) => control(checked, minor).slice(0, MAX_VIOLATIONS));
  // Keep the last violation per field, so that the stricter message of `restricted` replaces that of `baseline`.
  return [...new Map(violations.map((violation) => [violation.field, violation])).values()];
}
