/** Compares the selectors of two webhooks. Only the API server can evaluate them, so each answer is "surely" or "maybe not". */
import { type LabelRequirement, listRequirements, NAME_LABEL } from "../../k8s/label-selector.ts";
import type { RegistrationOptions } from "../../webhook/options.ts";

/** Everything besides its rules that decides which requests a webhook gets. @internal */
export interface Selectors {
  readonly namespaceSelector: readonly LabelRequirement[];
  readonly objectSelector: readonly LabelRequirement[];
  /** The expressions of the configured conditions. */
  readonly matchConditions: readonly string[];
  readonly disableDefaultExclusions: readonly string[];
}

export function toSelectors(registration: RegistrationOptions): Selectors {
  const { namespaceSelector, objectSelector, matchConditions = [], disableDefaultExclusions = [] } = registration;
  return {
    namespaceSelector: listRequirements(namespaceSelector),
    objectSelector: listRequirements(objectSelector),
    matchConditions: matchConditions.map(({ expression }) => expression),
    disableDefaultExclusions,
  };
}

/** Narrows selectors to one namespace, by the label that the API server keeps equal to its name. */
export function inNamespace(selectors: Selectors, name: string): Selectors {
  const requirement = { key: NAME_LABEL, operator: "In", values: [name] };
  return { ...selectors, namespaceSelector: [...selectors.namespaceSelector, requirement] };
}

export function listSelectedNames({ namespaceSelector }: Selectors): string[] {
  return namespaceSelector.flatMap(({ key, values = [] }) => (key === NAME_LABEL ? values : []));
}

/** Returns whether `wide` surely selects every request that `narrow` selects. */
export function covers(wide: Selectors, narrow: Selectors): boolean {
  const coversLabels = (field: "namespaceSelector" | "objectSelector"): boolean =>
    wide[field].every((requirement) => narrow[field].some((other) => implies(other, requirement)));
  return (
    coversLabels("namespaceSelector") &&
    coversLabels("objectSelector") &&
    isSubset(wide.matchConditions, narrow.matchConditions) &&
    isSubset(narrow.disableDefaultExclusions, wide.disableDefaultExclusions)
  );
}

/** Returns whether surely no set of labels matches both selectors. */
export function isDisjoint(a: readonly LabelRequirement[], b: readonly LabelRequirement[]): boolean {
  return a.some((requirement) => b.some((other) => implies(requirement, negate(other))));
}

/** Returns whether all labels that satisfy `given` also satisfy `wanted`. */
function implies(given: LabelRequirement, wanted: LabelRequirement): boolean {
  if (given.key !== wanted.key) return false;
  const { values: givenValues = [] } = given;
  const { values: wantedValues = [] } = wanted;
  switch (`${given.operator} ${wanted.operator}`) {
    case "In In":
      return isSubset(givenValues, wantedValues);
    case "In NotIn":
      return !givenValues.some((value) => wantedValues.includes(value));
    case "NotIn NotIn":
      return isSubset(wantedValues, givenValues);
    case "In Exists":
    case "DoesNotExist NotIn":
      return true;
    default:
      return given.operator === wanted.operator;
  }
}

const OPPOSITES: Record<string, string> = { In: "NotIn", NotIn: "In", Exists: "DoesNotExist", DoesNotExist: "Exists" };

function negate(requirement: LabelRequirement): LabelRequirement {
  return { ...requirement, operator: OPPOSITES[requirement.operator] ?? "" };
}

function isSubset(part: readonly string[], whole: readonly string[]): boolean {
  return part.every((value) => whole.includes(value));
}
