import { findClosestMatch } from "../diagnostics/suggest.ts";
import {
  builtinGroups,
  builtinResources,
  getPlural,
  isCustomGroup,
  isExempt,
  isStored,
  type ServedResource,
  toResourceKey,
} from "./builtin-resources.ts";
import { formatResourceKey, parseResourcePattern, type ResourceParts } from "./resource.ts";

/** A reason why no request can match a resource name, and the resource that was probably meant. @internal */
export interface ResourceIssue {
  readonly problem: string;
  /** The parts to correct. Empty if no known resource is similar. */
  readonly correction: Partial<ResourceParts>;
  /** `warning` if a newer Kubernetes may serve the resource, version or subresource. */
  readonly severity: "error" | "warning";
}

// Maximum edit distances at which a name counts as a typo of a known one.
const MAX_NAME_EDITS = 2;
const MAX_SUBRESOURCE_EDITS = 3;

/** Short names of resources, such as `deploy`, which kubectl accepts but webhook rules do not. @internal */
export const SHORT_NAMES: Readonly<Record<string, string>> = {
  cj: "cronjobs",
  cm: "configmaps",
  crd: "customresourcedefinitions",
  deploy: "deployments",
  ds: "daemonsets",
  ep: "endpoints",
  ev: "events",
  hpa: "horizontalpodautoscalers",
  ing: "ingresses",
  netpol: "networkpolicies",
  no: "nodes",
  ns: "namespaces",
  po: "pods",
  pdb: "poddisruptionbudgets",
  pv: "persistentvolumes",
  pvc: "persistentvolumeclaims",
  quota: "resourcequotas",
  rc: "replicationcontrollers",
  rs: "replicasets",
  sa: "serviceaccounts",
  sc: "storageclasses",
  sts: "statefulsets",
  svc: "services",
};

/**
 * Finds an error in the name of a resource, such as the API group `core` or the resource `pod`. Each part can be `*`.
 *
 * @param served - resources of Kubernetes itself, and custom resources if they are known. Other custom resources can
 *   have any name.
 * @internal
 */
export function findResourceIssue(
  { group, version, resource, subresource = "" }: ResourceParts,
  served: readonly ServedResource[] = builtinResources,
): ResourceIssue | undefined {
  const inGroup = served.filter((entry) => group === "*" || entry.group === group);
  const entries = inGroup.filter((entry) => resource === "*" || entry.resource === resource);
  const canBeCustom = group === "*" || isCustomGroup(group);
  if (entries.length === 0) {
    const correction = findIntendedResource(group, resource, served);
    const hasSuggestion = Object.keys(correction).length > 0;
    // Accept an unknown name that could be a custom resource.
    if (!hasSuggestion && canBeCustom) return undefined;
    const problem =
      inGroup.length === 0
        ? `the API group "${group}" does not exist`
        : `the API group "${group}" has no resource "${resource}"`;
    return { problem, correction, severity: hasSuggestion || inGroup.length === 0 ? "error" : "warning" };
  }
  // This wildcard also selects unknown custom resources, which can have any version and subresource.
  if (resource === "*" && canBeCustom) return undefined;
  return findVersionIssue(resource, version, entries) ?? findSubresourceIssue(resource, subresource, entries);
}

function findVersionIssue(
  resource: string,
  version: string,
  entries: readonly ServedResource[],
): ResourceIssue | undefined {
  const versions = [...new Set(entries.flatMap((entry) => entry.versions))];
  if (version === "*" || versions.includes(version)) return undefined;
  // Kubernetes removes betas after a stable version. Any other unknown version may be newer than this table.
  const isRemovedBeta = versions.includes("v1") && version.includes("beta");
  const looksLikeVersion = /^v\d/.test(version);
  const correction = { version: versions[0] ?? "v1" };
  const problem = `${resource} do not have the version ${version}`;
  return { problem, correction, severity: isRemovedBeta || !looksLikeVersion ? "error" : "warning" };
}

function findSubresourceIssue(
  resource: string,
  subresource: string,
  entries: readonly ServedResource[],
): ResourceIssue | undefined {
  const subresources = entries.flatMap((entry) => entry.subresources);
  if (["", "*", ...subresources].includes(subresource)) return undefined;
  const suggestion = findClosestMatch(subresource, subresources, MAX_SUBRESOURCE_EDITS);
  const problem = `${resource} have no subresource "${subresource}"`;
  return suggestion === undefined
    ? { problem, correction: {}, severity: "warning" }
    : { problem, correction: { subresource: suggestion }, severity: "error" };
}

/**
 * Returns the API group and resource that were probably meant, such as `deployments` of `apps` for `Deployment`.
 * Returns an empty object if nothing is similar.
 */
function findIntendedResource(
  group: string,
  resource: string,
  served: readonly ServedResource[],
): Partial<ResourceParts> {
  // A custom group with capitals or a version, such as `example.com/v1`.
  const unversionedGroup = group.toLowerCase().replace(/(?:^|\/)v\d\w*$/, "");
  if (unversionedGroup !== group && isCustomGroup(unversionedGroup)) return { group: unversionedGroup };

  // A kind, singular or short name instead of the plural.
  const [baseName = ""] = resource.toLowerCase().split(".");
  const spellings = [baseName, `${baseName}s`, `${baseName}es`, baseName.replace(/y$/, "ies"), SHORT_NAMES[baseName]];
  const candidates = served.filter((entry) => spellings.includes(entry.resource));
  const inSameGroup = candidates.find((entry) => group === "*" || entry.group === group);
  if (inSameGroup !== undefined) return { resource: inSameGroup.resource };

  // A known group that looks custom because of a typo, such as `apps.k8s.io`, or the kind of a custom resource.
  if (isCustomGroup(group)) {
    const groups = candidates.map((entry) => entry.group);
    const suggestion =
      groups.find((candidate) => `${candidate}.k8s.io` === group) ?? findClosestMatch(group, groups, MAX_NAME_EDITS);
    if (suggestion !== undefined) return { group: suggestion };
    if (baseName === resource) return {};
    return { resource: baseName.endsWith("s") ? baseName : getPlural(baseName) };
  }

  // A resource from another group, or a misspelled one from this group.
  const [first] = candidates;
  if (first !== undefined) return { group: first.group, resource: first.resource };
  const inGroup = served.filter((entry) => entry.group === group).map((entry) => entry.resource);
  if (inGroup.length > 0) {
    const suggestion = findClosestMatch(baseName, inGroup, MAX_NAME_EDITS);
    return suggestion === undefined ? {} : { resource: suggestion };
  }

  // An informal group name, such as `core` or `rbac`.
  const groupPrefix = unversionedGroup.replace(/^core$/, "");
  const suggestion = [...builtinGroups].find(
    (candidate) => candidate === groupPrefix || candidate.startsWith(`${groupPrefix}.`),
  );
  return suggestion === undefined ? {} : { group: suggestion };
}

/**
 * Returns the correct name of a resource, such as `v1/pods` for `pods`, `v1/pod` or `v1/pods`. Returns undefined if the
 * text has no version, and is not similar to a resource of Kubernetes.
 */
export function correctResourceKey(key: string): string | undefined {
  const parts = parseResourcePattern(key);
  if (parts !== undefined) {
    const issue = findResourceIssue(parts);
    return issue?.severity === "error" ? formatResourceKey({ ...parts, ...issue.correction }) : key;
  }
  const [name = "", group] = key.split("/").toReversed();
  const { resource } = findIntendedResource("*", name, builtinResources);
  const candidates = builtinResources.filter((entry) => entry.resource === resource);
  const suggestion = candidates.find((entry) => entry.group === group) ?? candidates[0];
  return suggestion && toResourceKey(suggestion, suggestion.versions[0] ?? "v1");
}

/**
 * Returns the operations for which the API server calls webhooks: for example, only CONNECT for `pods/exec`.
 * @internal
 */
export function listOperations(
  { group, resource, subresource = "" }: ResourceParts,
  served: readonly ServedResource[] = builtinResources,
): string[] {
  const entries = served.filter((entry) => entry.group === group && entry.resource === resource);
  if (entries.length > 0 && entries.every(isExempt)) return [];
  // Custom resources can have any subresource, and the pattern `pods/*` also selects the pods themselves.
  if (subresource === "*" || (entries.length === 0 && subresource !== "")) {
    return ["CREATE", "UPDATE", "DELETE", "CONNECT"];
  }
  if (subresource === "") {
    // An object that isn't stored, such as a TokenReview, can only be created.
    return entries.length === 0 || entries.some(isStored) ? ["CREATE", "UPDATE", "DELETE"] : ["CREATE"];
  }
  // Logs can only be read, and reads never go through admission.
  if (subresource === "log") return [];
  if (["attach", "exec", "portforward", "proxy"].includes(subresource)) return ["CONNECT"];
  return ["binding", "eviction", "token"].includes(subresource) ? ["CREATE"] : ["UPDATE"];
}
