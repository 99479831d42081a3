/**
 * Indexes that rule out most pairs of a webhook and a request, so that `gatewright doctor` doesn't have to match each
 * webhook with the requests of all others. They keep every pair that can match, and the simulator then decides.
 */
import type { ClusterObjects, Interceptor, InterceptorRule, LabelMap, Selector } from "@gatewright/simulator";
import { createIndex } from "./create-index.ts";
import type { Request } from "./request.ts";

/** A set of positions in a list, with one bit for each. */
type Bits = bigint;

/** Finds the webhooks or policies that may get a request, in their original order. */
export interface Candidates<T> {
  /** Ignores selectors. */
  byRules(request: Request): T[];
  byRulesAndSelectors(request: Request): T[];
}

export function indexInterceptors<T extends Interceptor>(
  interceptors: readonly T[],
  objects: ClusterObjects,
): Candidates<T> {
  const findRules = indexBits(interceptors.map(({ rules }) => rules.flatMap(listRuleKeys)));
  const matchNamespace = indexSelectors(interceptors.map(({ namespaceSelector }) => namespaceSelector));
  const matchObject = indexSelectors(interceptors.map(({ objectSelector }) => objectSelector));
  const select = (bits: Bits): T[] => {
    const digits = bits.toString(2);
    const positions = [...digits.matchAll(/1/g)].map(({ index }) => digits.length - 1 - index);
    return positions.reverse().flatMap((position) => interceptors[position] ?? []);
  };
  return {
    byRules: (request) => select(findRules(listRequestKeys(request))),
    byRulesAndSelectors(request) {
      const { resource, namespace, labels = {} } = request;
      const byRules = findRules(listRequestKeys(request));
      // The selectors see a mix of a Namespace's old and new labels.
      if (byRules === 0n || resource === "namespaces") return select(byRules);
      const byObject = byRules & matchObject(labels);
      return select(namespace === "" ? byObject : byObject & matchNamespace(objects.getNamespaceLabels(namespace)));
    },
  };
}

/** Returns a function that finds the requests that rules may match, in their original order. */
export function indexRequests(requests: readonly Request[]): (rules: readonly InterceptorRule[]) => Request[] {
  const find = createIndex(requests, listRequestKeys);
  return (rules) => find(rules.flatMap(listRuleKeys));
}

/** Returns the combinations of an operation, a group, a resource and a subresource in a rule. */
function listRuleKeys({ operations, apiGroups, resources }: InterceptorRule): string[] {
  const patterns = resources.map((pattern) => (pattern.includes("/") ? pattern : `${pattern}/`));
  return combine(operations, apiGroups, patterns);
}

const requestKeys = new Map<string, string[]>();

/** Returns the keys of the rules that can match a request. */
function listRequestKeys({ operation, group, resource, subresource }: Request): string[] {
  const type = `${operation} ${group} ${resource}/${subresource}`;
  const cached = requestKeys.get(type);
  if (cached !== undefined) return cached;
  // Events exist in two API groups.
  const groups = resource === "events" ? [group, "", "events.k8s.io"] : [group];
  const patterns = [resource, "*"].flatMap((name) => [`${name}/${subresource}`, `${name}/*`]);
  const keys = combine([operation, "*"], [...groups, "*"], patterns);
  requestKeys.set(type, keys);
  return keys;
}

function combine(operations: readonly string[], groups: readonly string[], patterns: readonly string[]): string[] {
  return operations.flatMap((operation) =>
    groups.flatMap((group) => patterns.map((pattern) => `${operation} ${group} ${pattern}`)),
  );
}

/** Returns a function that finds the selectors that may match labels. */
function indexSelectors(selectors: readonly Selector[]): (labels: LabelMap) => Bits {
  const listTerms = (selector: Selector, operators: readonly string[]): string[][] =>
    selector
      .filter(({ operator }) => operators.includes(operator))
      .map(({ key, operator, values }) => (operator.endsWith("In") ? values.map((value) => `${key}=${value}`) : [key]));
  const findExcluded = indexBits(selectors.map((selector) => listTerms(selector, ["NotIn", "DoesNotExist"]).flat()));
  const required = selectors.map((selector) => listTerms(selector, ["In", "Exists"]));
  // The nth index has the nth required label of each selector. All labels have the empty term.
  const depth = required.reduce((max, { length }) => Math.max(max, length), 0);
  const findIncluded = Array.from({ length: depth }, (_, nth) =>
    indexBits(required.map((terms) => terms[nth] ?? [""])),
  );
  return (labels) => {
    const terms = Object.entries(labels).flatMap(([key, value]) => [key, `${key}=${value}`]);
    return findIncluded.reduce((bits, find) => bits & find(["", ...terms]), ~findExcluded(terms));
  };
}

/** Returns a function that finds the positions of the lists that have at least one of the keys. */
function indexBits(lists: readonly (readonly string[])[]): (keys: readonly string[]) => Bits {
  const byKey = new Map<string, Bits>();
  for (const [position, keys] of lists.entries()) {
    for (const key of keys) byKey.set(key, (byKey.get(key) ?? 0n) | (1n << BigInt(position)));
  }
  return (keys) => keys.reduce((bits, key) => bits | (byKey.get(key) ?? 0n), 0n);
}
