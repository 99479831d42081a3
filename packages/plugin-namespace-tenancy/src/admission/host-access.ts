/**
 * A Pod with access to its node can read the Secrets of other tenants, and one with a system priority preempts their
 * Pods. The plugin denies these itself, because the Pod Security label `baseline` would weaken a cluster's stricter
 * default, and would stop existing workloads from replacing their Pods.
 *
 * Controllers never wait for the webhook, so it checks what they create Pods from. Custom resources embed Pod specs,
 * containers and volumes in their own places, so it recognizes these by their shape. A key alone, such as `privileged`,
 * can mean anything there.
 */
import type { Problem } from "../messages.ts";
import { POD_SECURITY_LABEL } from "../reads.ts";
import { formatNames, quoteName } from "../users.ts";

const CONTAINER_LISTS = ["containers", "initContainers", "ephemeralContainers"];

/** Capabilities that affect the node. Others, such as `NET_ADMIN` for a service mesh, stay inside the Pod. */
const HOST_CAPABILITIES = [
  "ALL",
  "AUDIT_CONTROL",
  "AUDIT_READ",
  "BPF",
  "DAC_READ_SEARCH",
  "MAC_ADMIN",
  "MAC_OVERRIDE",
  "PERFMON",
  "SYS_ADMIN",
  "SYS_BOOT",
  "SYS_MODULE",
  "SYS_RAWIO",
  "SYS_TIME",
  "SYSLOG",
];

type Fields = Readonly<Record<string, unknown>>;

const isObject = (value: unknown): value is Fields => typeof value === "object" && value !== null;
const asFields = (value: unknown): Fields => (isObject(value) ? value : {});
const asList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** Returns a problem if a write adds host access to an object. Existing access can stay, so that it can be updated. */
export function findHostAccessProblems(namespace: string, oldObject: unknown, object: unknown): Problem[] {
  const after = countHostAccess(object);
  if (after.size === 0) return [];
  const before = countHostAccess(oldObject);
  const added = [...after].filter(([access, count]) => count > (before.get(access) ?? 0)).map(([access]) => access);
  if (added.length === 0) return [];
  const message =
    `tenants may not add ${formatNames(added)} in namespace ${quoteName(namespace)}, because that affects other ` +
    `tenants on the node. An administrator can allow it with the namespace label ${POD_SECURITY_LABEL}=privileged`;
  return [{ message }];
}

/** Counts each kind of access. A kind includes its value, so that changing a path or a port counts as new access. */
function countHostAccess(object: unknown): Map<string, number> {
  const counts = new Map<string, number>();
  const count = (found: readonly string[]) => {
    for (const access of found) counts.set(access, (counts.get(access) ?? 0) + 1);
  };
  // Don't recurse, because a custom resource can be deep enough to overflow the stack.
  const stack = Object.entries(asFields(object)).filter(([key]) => key !== "metadata" && key !== "status");
  for (let entry = stack.pop(); entry !== undefined; entry = stack.pop()) {
    const [key, value] = entry;
    if (Array.isArray(value)) {
      // The items of a list get its key.
      for (const item of value) if (isObject(item)) stack.push([key, item]);
    } else if (isObject(value)) {
      // A custom resource can have the fields of a Pod spec and of a container side by side.
      if (Array.isArray(value["containers"])) count(listPodAccess(value));
      if (CONTAINER_LISTS.includes(key) || typeof value["image"] === "string") count(listContainerAccess(value));
      if (key === "volumes") count(listVolumeAccess(value));
      for (const child in value) if (isObject(value[child])) stack.push([child, value[child]]);
    }
  }
  return counts;
}

function listVolumeAccess(volume: Fields): string[] {
  const { path } = asFields(volume["hostPath"]);
  return typeof path === "string" ? [`hostPath:${path}`] : [];
}

function listPodAccess(spec: Fields): string[] {
  const { priorityClassName } = spec;
  // Only the built-in PriorityClasses can have this prefix.
  const isSystem = typeof priorityClassName === "string" && priorityClassName.startsWith("system-");
  return [
    ...listFlags(spec, "hostNetwork", "hostPID", "hostIPC"),
    ...listFlags(asFields(spec["securityContext"])["windowsOptions"], "hostProcess"),
    ...(isSystem ? [`priorityClassName:${priorityClassName}`] : []),
  ];
}

function listContainerAccess(container: Fields): string[] {
  const context = asFields(container["securityContext"]);
  const hostPorts = asList(container["ports"]).map((port) => asFields(port)["hostPort"]);
  // Container runtimes ignore case, and some accept the prefix.
  const capabilities = asList(asFields(context["capabilities"])["add"])
    .filter((name) => typeof name === "string")
    .map((name) => name.toUpperCase().replace(/^CAP_/, ""));
  return [
    ...listFlags(container, "hostCgroupNamespace"),
    ...listFlags(context, "privileged"),
    ...listFlags(context["windowsOptions"], "hostProcess"),
    ...hostPorts.flatMap((port) => (typeof port === "number" && port > 0 ? `hostPort:${port}` : [])),
    ...capabilities.filter((name) => HOST_CAPABILITIES.includes(name)).map((name) => `capability:${name}`),
  ];
}

function listFlags(fields: unknown, ...flags: string[]): string[] {
  return flags.filter((flag) => asFields(fields)[flag] === true);
}
