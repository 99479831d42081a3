/**
 * Recognizes a misspelled built-in type, for which no plugin would be called. Any other unknown type can be a custom
 * resource, a kind of a newer Kubernetes, or another tool's configuration.
 */
import { builtinResources } from "@gatewright/core";
import { findClosestMatch, getPlural, SHORT_NAMES } from "@gatewright/core/k8s";
import { SHAPES } from "../defaults/shapes-table.ts";

/** From this length, a name with two wrong letters is still unlikely to be another word. */
const LONG_NAME = 8;

/** The group `extensions` was removed entirely, so no built-in resource has it. */
const BUILTIN_GROUPS = new Set([...builtinResources.map(({ group }) => group), "extensions"]);
const NAMED_GROUPS = [...BUILTIN_GROUPS].filter(Boolean);
const BUILTIN_TYPES = Object.keys(SHAPES).flatMap((type) => {
  const [apiVersion = "", kind] = type.split(" ");
  return kind === undefined ? [] : [{ apiVersion, group: getGroup(apiVersion), kind }];
});

export interface Misspelling {
  readonly field: "apiVersion" | "kind";
  readonly message: string;
}

export function findMisspelling(apiVersion: string, kind: string): Misspelling | undefined {
  if (Object.hasOwn(SHAPES, `${apiVersion} ${kind}`)) return undefined;
  const rearranged = BUILTIN_TYPES.find((type) => type.kind === kind && hasSameParts(type.apiVersion, apiVersion));
  // kubectl accepts `/v1`, which is the core group's empty name.
  if (rearranged !== undefined && apiVersion !== "/v1") return describeApiVersion(apiVersion, rearranged.apiVersion);
  const group = getGroup(apiVersion);
  const isBuiltinGroup = BUILTIN_GROUPS.has(group);
  const ownTypes = BUILTIN_TYPES.filter((type) => resemblesGroup(group, type.group));
  // A short kind in another group, such as `v1 Rule`, is more likely another tool's than a misspelled `Role`.
  const mayBeMisplaced = isBuiltinGroup ? kind.length >= LONG_NAME : findClosestMatch(group, NAMED_GROUPS, 1);
  const types = mayBeMisplaced ? [...ownTypes, ...BUILTIN_TYPES] : ownTypes;
  const kinds = types.map((type) => type.kind.toLowerCase());
  const abbreviated = ownTypes.find((type) => getPlural(type.kind) === SHORT_NAMES[kind.toLowerCase()]);
  const closestKind =
    abbreviated?.kind.toLowerCase() ?? findClosestMatch(kind.toLowerCase(), kinds, kind.length < LONG_NAME ? 1 : 2);
  const matches = types.filter((type) => type.kind.toLowerCase() === closestKind);
  const match = matches.find((type) => type.apiVersion.endsWith(apiVersion.slice(group.length))) ?? matches[0];
  if (match === undefined) return undefined;
  if (match.kind !== kind) {
    const suggestion = match.apiVersion === apiVersion ? match.kind : `${match.kind} in ${match.apiVersion}`;
    return { field: "kind", message: `${apiVersion} has no kind ${kind}: use ${suggestion}` };
  }
  // The caller reports a built-in kind in the wrong built-in group or version.
  return isBuiltinGroup ? undefined : describeApiVersion(apiVersion, match.apiVersion);
}

function describeApiVersion(apiVersion: string, suggestion: string): Misspelling {
  return { field: "apiVersion", message: `Kubernetes has no apiVersion ${apiVersion}: use ${suggestion}` };
}

/** Ignores the order, stray slashes and the start of a URL's path, as in `v1/apps`, `apps/v1/` and `api/v1`. */
function hasSameParts(builtin: string, apiVersion: string): boolean {
  const parts = apiVersion.split("/").filter((part) => !["", "api", "apis"].includes(part));
  return builtin === parts.join("/") || builtin === parts.toReversed().join("/");
}

function getGroup(apiVersion: string): string {
  return apiVersion.slice(0, Math.max(0, apiVersion.indexOf("/")));
}

/** Returns whether a group is a built-in one, perhaps misspelled, or by a familiar name such as `core` or `rbac`. */
function resemblesGroup(group: string, builtin: string): boolean {
  if (BUILTIN_GROUPS.has(group)) return group === builtin;
  const name = builtin.replace(".k8s.io", "") || "core";
  if ([name, name.split(".")[0]].includes(group.replace(/(?:\.k8s|\.kubernetes)?(?:\.io)?$/, ""))) return true;
  // Kubernetes' subprojects have groups such as `networking.x-k8s.io`.
  const maxDistance = builtin.includes(".") && !group.endsWith(".x-k8s.io") ? 2 : 1;
  return builtin !== "" && findClosestMatch(group, [builtin], maxDistance) !== undefined;
}
