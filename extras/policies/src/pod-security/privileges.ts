import {
  allowOnly,
  type CheckedPod,
  type Control,
  forbid,
  hasUserNamespace,
  isForWindows,
  MAX_VIOLATIONS,
  requireInContext,
  type Violation,
} from "./control.ts";

export const privileged: Control = (pod) =>
  pod.containers.flatMap(({ path, container }) =>
    forbid(`${path}.securityContext.privileged`, container.securityContext?.privileged),
  );

export const privilegeEscalation: Control = (pod, version) =>
  isForWindows(pod, version)
    ? []
    : pod.containers
        .filter(({ container }) => container.securityContext?.allowPrivilegeEscalation !== false)
        .map(({ path }) => ({
          field: `${path}.securityContext.allowPrivilegeEscalation`,
          message: "requires false",
        }));

/** The capabilities that container runtimes add by default, without `NET_RAW`. */
const DEFAULT_CAPABILITIES = [
  "AUDIT_WRITE",
  "CHOWN",
  "DAC_OVERRIDE",
  "FOWNER",
  "FSETID",
  "KILL",
  "MKNOD",
  "NET_BIND_SERVICE",
  "SETFCAP",
  "SETGID",
  "SETPCAP",
  "SETUID",
  "SYS_CHROOT",
];

export const baselineCapabilities: Control = (pod) => allowCapabilities(pod, DEFAULT_CAPABILITIES);

export const restrictedCapabilities: Control = (pod, version) => {
  if (isForWindows(pod, version)) return [];
  const withoutDropAll = pod.containers.filter(
    ({ container }) => !container.securityContext?.capabilities?.drop?.includes("ALL"),
  );
  return [
    ...withoutDropAll.map(({ path }) => ({
      field: `${path}.securityContext.capabilities.drop`,
      message: "requires ALL",
    })),
    ...allowCapabilities(pod, ["NET_BIND_SERVICE"]),
  ];
};

function allowCapabilities(pod: CheckedPod, allowed: readonly string[]): Violation[] {
  return pod.containers.flatMap(({ path, container }) => {
    const names = container.securityContext?.capabilities?.add ?? [];
    const forbidden = [...names.entries()].filter(([, name]) => !allowed.includes(name)).slice(0, MAX_VIOLATIONS);
    // Quote an empty name, which `allowOnly` would otherwise treat as unset.
    return forbidden.flatMap(([index, name]) =>
      allowOnly(`${path}.securityContext.capabilities.add[${index}]`, name || '""', allowed),
    );
  });
}

export const runAsNonRoot: Control = (pod, version) => {
  if (hasUserNamespace(pod, version)) return [];
  const asRoot = pod.securityContexts.filter(({ context }) => context.runAsNonRoot === false);
  return [
    ...asRoot.map(({ path }) => ({ field: `${path}.runAsNonRoot`, message: "requires true" })),
    ...requireInContext(pod, "runAsNonRoot", "runAsNonRoot", "true"),
  ];
};

export const runAsUser: Control = (pod, version) =>
  hasUserNamespace(pod, version)
    ? []
    : pod.securityContexts
        .filter(({ context }) => context.runAsUser === 0)
        .map(({ path }) => ({ field: `${path}.runAsUser`, message: "does not allow 0 (root)" }));
