import {
  findResourceIssue,
  parseResourceKey,
  type ResourceParts,
  splitResourceKey,
  toResourceKey,
} from "@gatewright/core/k8s";
import { InputError } from "./input-error.ts";
import type { ParsedObject } from "./parse-object.ts";

const SCALE = "autoscaling/v1 Scale";

/** The types that are sent to another resource than their plural. The first resource is the most common one. */
const RESOURCES_BY_TYPE: ReadonlyMap<string, readonly string[]> = new Map([
  ["authentication.k8s.io/v1 TokenRequest", ["v1/serviceaccounts/token"]],
  [
    SCALE,
    [
      "apps/v1/deployments/scale",
      "apps/v1/statefulsets/scale",
      "apps/v1/replicasets/scale",
      "v1/replicationcontrollers/scale",
    ],
  ],
  ["policy/v1 Eviction", ["v1/pods/eviction"]],
  ["v1 Binding", ["v1/pods/binding", "v1/bindings"]],
  ["v1 NodeProxyOptions", ["v1/nodes/proxy"]],
  ["v1 PodAttachOptions", ["v1/pods/attach"]],
  ["v1 PodExecOptions", ["v1/pods/exec"]],
  ["v1 PodPortForwardOptions", ["v1/pods/portforward"]],
  ["v1 PodProxyOptions", ["v1/pods/proxy"]],
  ["v1 ServiceProxyOptions", ["v1/services/proxy"]],
]);

/** The resource that a kind has if it isn't sent to a subresource. */
interface OwnResource {
  /** Such as `apps/v1/deployments`. */
  readonly key: string;
  /** Whether the kind is built in or has a CRD. Otherwise, the key is a guess. */
  readonly isKnown: boolean;
}

export interface SelectedResource {
  readonly parts: ResourceParts;
  /** The other resources that the object could be meant for. */
  readonly alternatives: readonly string[];
}

export function formatResource(parts: ResourceParts): string {
  return [toResourceKey(parts, parts.version), parts.subresource].filter(Boolean).join("/");
}

/**
 * Returns the resource or subresource that an object is sent to.
 *
 * @param entered - the user's choice, such as `pods/status` or `apps/v1/deployments/scale`, or an empty string
 * @throws InputError if that resource doesn't exist, or takes another kind
 */
export function selectResource(object: ParsedObject["object"], own: OwnResource, entered: string): SelectedResource {
  const type = `${object.apiVersion} ${object.kind}`;
  const keys = RESOURCES_BY_TYPE.get(type) ?? [];
  const candidates = keys.flatMap((key) => parseResourceKey(key) ?? []);
  const ownParts = { ...splitResourceKey(own.key), subresource: undefined };
  if (entered === "") return { parts: candidates[0] ?? ownParts, alternatives: keys.slice(1) };

  const parts = parseEntered(entered, candidates, ownParts);
  const issue = findResourceIssue(parts);
  if (issue?.severity === "error") {
    throw new InputError(`Resource: ${issue.problem}: use ${formatResource({ ...parts, ...issue.correction })}`);
  }
  const key = formatResource(parts);
  const expectedType =
    parts.subresource === "scale" ? SCALE : [...RESOURCES_BY_TYPE].find(([, all]) => all.includes(key))?.[0];
  if (expectedType !== undefined && expectedType !== type) {
    throw new InputError(`Resource: the object for ${key} must be a ${expectedType}, not a ${type}`);
  }
  const isOwn = own.isKnown ? toResourceKey(parts, parts.version) === own.key : parts.group === ownParts.group;
  if (expectedType === undefined && (keys.length > 0 || !isOwn)) {
    throw new InputError(`Resource: a ${object.kind} is sent to ${keys[0] ?? own.key}, not to ${key}`);
  }
  return { parts, alternatives: [] };
}

/** Completes a name without a version, such as `pods/status`, from the resources that the object can be sent to. */
function parseEntered(entered: string, candidates: readonly ResourceParts[], own: ResourceParts): ResourceParts {
  const text = entered.toLowerCase();
  const complete = parseResourceKey(text);
  if (complete !== undefined) return complete;
  const [, resource, subresource] = /^([a-z\d-]+)(?:\/([a-z\d-]+))?$/.exec(text) ?? [];
  const candidate = candidates.find((parts) => parts.resource === resource);
  if (candidate !== undefined) return { ...candidate, subresource: subresource ?? candidate.subresource };
  if (resource !== undefined && candidates.length === 0) return { ...own, resource, subresource };
  const example = formatResource(candidates[0] ?? own);
  throw new InputError(`Resource: write "${entered}" with its API group and version, like ${example}`);
}
