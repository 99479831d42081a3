import type { ConfigurationIssue } from "../diagnostics/errors.ts";

/** The labels of a Kubernetes object; null or undefined if the object has no labels. */
export type Labels = Readonly<Record<string, string>> | null | undefined;

/** One entry in a label selector's `matchExpressions`. */
export interface LabelRequirement {
  readonly key: string;
  /** `In`, `NotIn`, `Exists` or `DoesNotExist`. Any other operator matches no labels. */
  readonly operator: string;
  readonly values?: readonly string[];
}

/** Selects Kubernetes objects by their labels, like `metav1.LabelSelector`. */
export interface LabelSelector {
  matchLabels?: Readonly<Record<string, string>>;
  matchExpressions?: readonly {
    key: string;
    operator: "In" | "NotIn" | "Exists" | "DoesNotExist";
    values?: readonly string[];
  }[];
}

/** The label in which the API server repeats the name of each Namespace. @internal */
export const NAME_LABEL = "kubernetes.io/metadata.name";

/** Matches a valid name of a Namespace, which is a DNS label (RFC 1123). */
export const NAMESPACE_NAME = /^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$/;

// The grammar of one requirement in `kubectl --selector` syntax: `!a`, `a`, `a=b`, `a!=b` or `a in (b, c)`.
const NAME = "[A-Za-z0-9](?:[-A-Za-z0-9_.]*[A-Za-z0-9])?";
const KEY = `(?:${NAME}/)?${NAME}`;
const EQUALITY = `\\s*(?<operator>==?|!=)\\s*(?<value>${NAME})?`;
const SET = `\\s+(?<setOperator>in|notin)\\s*\\((?<list>[^()]*)\\)`;
const REQUIREMENT = new RegExp(`^(?:!\\s*(?<absentKey>${KEY})|(?<key>${KEY})(?:${EQUALITY}|${SET})?)$`);

/** A label key: an optional lowercase prefix such as `example.com/`, and a name of at most 63 characters. */
export const LABEL_KEY = new RegExp(`^(?:[a-z0-9](?:[-a-z0-9.]*[a-z0-9])?/)?(?=.{1,63}$)${NAME}$`);
const LABEL_VALUE = new RegExp(`^(?:${NAME})?$`);
const MAX_VALUE_LENGTH = 63;

/**
 * Returns whether an object's labels match a label selector, such as the `spec.selector` of a PodDisruptionBudget. As
 * in Kubernetes, an empty selector matches all objects, and a missing or null selector matches none.
 *
 * @param selector - like `LabelSelector`, but `operator` can be any string, as in a selector read from an object
 */
export function matchesLabelSelector(
  selector:
    | {
        readonly matchLabels?: Readonly<Record<string, string>>;
        readonly matchExpressions?: readonly LabelRequirement[];
      }
    | null
    | undefined,
  labels: Labels,
): boolean {
  // A mutator gets objects before their validation, so the selector and its fields can be null.
  if (selector === undefined || selector === null) return false;
  const matchLabels = selector.matchLabels ?? {};
  // In a string or a list, each character or item would become a key.
  if ((typeof matchLabels === "string" || Array.isArray(matchLabels)) && matchLabels.length > 0) return false;
  return (
    Object.keys(matchLabels).every((key) => matchesLabels([createEquality(key, matchLabels[key] as string)], labels)) &&
    matchesLabels([...(selector.matchExpressions ?? [])], labels)
  );
}

/** Returns the `matchLabels` and `matchExpressions` of a selector as one list. @internal */
export function listRequirements({ matchLabels = {}, matchExpressions = [] }: LabelSelector = {}): LabelRequirement[] {
  return [...toEqualities(matchLabels), ...matchExpressions];
}

function toEqualities(matchLabels: Readonly<Record<string, string>>): LabelRequirement[] {
  return Object.entries(matchLabels).map(([key, value]) => createEquality(key, value));
}

/** Returns a copy of `labels`, adjusted to satisfy the requirements wherever that's possible. */
export function chooseLabels(
  requirements: readonly LabelRequirement[],
  labels: Readonly<Record<string, string>> = {},
): Record<string, string> {
  const chosen = new Map(Object.entries(labels));
  for (const [key, keyRequirements] of Map.groupBy(requirements, (requirement) => requirement.key)) {
    const listed = keyRequirements.flatMap(({ values = [] }) => values);
    // Try the current value, then the listed ones, and finally an arbitrary value that satisfies `Exists` and `NotIn`.
    const value = [chosen.get(key), ...listed, "gatewright-self-test"].find((candidate) =>
      matchesLabels(keyRequirements, candidate === undefined ? {} : { [key]: candidate }),
    );
    if (value === undefined) chosen.delete(key);
    else chosen.set(key, value);
  }
  return Object.fromEntries(chosen);
}

/** Returns why a selector, or a part of it, can never match. */
export function explainUnsatisfiable(requirements: readonly LabelRequirement[]): string | undefined {
  for (const { key, values = [] } of requirements) {
    if (!LABEL_KEY.test(key)) return `"${key}" is not a valid label key`;
    const invalid = values.find((value) => !isPossibleValue(key, value));
    if (invalid !== undefined) {
      return `the label ${key} is never "${invalid}": write a valid value, without wildcards`;
    }
  }
  const labels = chooseLabels(requirements);
  const unmet = requirements.find((requirement) => !matchesLabels([requirement], labels));
  return unmet && `can never match, because the requirements for ${unmet.key} contradict each other`;
}

function isPossibleValue(key: string, value: string): boolean {
  return key === NAME_LABEL ? NAMESPACE_NAME.test(value) : value.length <= MAX_VALUE_LENGTH && LABEL_VALUE.test(value);
}

/**
 * Validates a label selector in `kubectl --selector` syntax. Reports an issue if it's invalid or can never match, such
 * as `plan=small,plan=large`. A plugin's `checkConfig` can return these issues as they are.
 *
 * @param path - the path of the selector in the configuration
 */
export function findLabelSelectorIssues(selector: string, path: ConfigurationIssue["path"]): ConfigurationIssue[] {
  try {
    const issue = explainUnsatisfiable(parseRequirements(selector));
    return issue === undefined ? [] : [{ path, message: `label selector "${selector}": ${issue}` }];
  } catch (error) {
    return [{ path, message: (error as Error).message }];
  }
}

/**
 * Returns whether an object's labels meet all requirements, by the rules of Kubernetes
 * (`apimachinery/pkg/labels/selector.go`).
 * @internal
 */
export function matchesLabels(requirements: readonly LabelRequirement[], labels: Labels): boolean {
  return requirements.every(({ key, operator, values = [] }) => {
    // Converting nested lists to a key, or searching one string in another, can take quadratic time.
    if (Array.isArray(key) || typeof values === "string") return false;
    const value = labels && Object.hasOwn(labels, key) ? labels[key] : undefined;
    switch (operator) {
      case "In":
        return value !== undefined && values.includes(value);
      case "NotIn":
        return value === undefined || !values.includes(value);
      case "Exists":
        return value !== undefined;
      case "DoesNotExist":
        return value === undefined;
      default:
        return false;
    }
  });
}

/**
 * Parses a label selector as in `kubectl --selector`, and returns a function that checks the labels of an object. An
 * empty selector matches all labels.
 *
 * Accepts the syntax of apimachinery's `labels.Parse`, without `gt` and `lt`.
 *
 * @example
 * parseLabelSelector("app=web,tier!=db,zone in (a, b),env notin (dev),canary,!legacy")
 * @throws TypeError if the selector is not valid.
 */
export function parseLabelSelector(selector: string): (labels: Labels) => boolean {
  const requirements = parseRequirements(selector);
  return (labels) => matchesLabels(requirements, labels);
}

function parseRequirements(selector: string): LabelRequirement[] {
  return splitSelector(selector).map((text) => parseRequirement(text, selector));
}

/** Splits a label selector into its requirements, at each comma that is not between parentheses. */
function splitSelector(selector: string): string[] {
  if (selector.trim() === "") return [];
  const parts: string[] = [];
  let end = selector.length;
  let isInList = false;
  // Scan backward, because looking ahead from each comma would take quadratic time.
  for (let index = end - 1; index >= 0; index--) {
    const character = selector[index];
    if (character === "(" || character === ")") isInList = character === ")";
    if (character !== "," || isInList) continue;
    parts.push(selector.slice(index + 1, end).trim());
    end = index;
  }
  parts.push(selector.slice(0, end).trim());
  return parts.reverse();
}

function parseRequirement(text: string, selector: string): LabelRequirement {
  const match = REQUIREMENT.exec(text);
  if (match === null) {
    throw new TypeError(
      `"${selector}" is not a label selector: write "${text}" as "a", "!a", "a=b", "a!=b", "a in (b, c)" or "a notin (b, c)"`,
    );
  }
  const { absentKey, key = "", operator, value = "", setOperator, list = "" } = match.groups ?? {};
  if (absentKey !== undefined) return { key: absentKey, operator: "DoesNotExist" };
  if (setOperator !== undefined) {
    const values = list.split(",").map((item) => item.trim());
    for (const item of values) {
      if (!LABEL_VALUE.test(item)) {
        throw new TypeError(`"${selector}" is not a label selector: "${item}" is not a valid label value`);
      }
    }
    return { key, operator: setOperator === "in" ? "In" : "NotIn", values };
  }
  if (operator === undefined) return { key, operator: "Exists" };
  return operator === "!=" ? { key, operator: "NotIn", values: [value] } : createEquality(key, value);
}

function createEquality(key: string, value: string): LabelRequirement {
  return { key, operator: "In", values: [value] };
}
