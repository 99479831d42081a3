import type { LabelRequirement } from "@gatewright/core/k8s";
import { asArray, asObject, asString, asStringMap, asStrings, getPath } from "@gatewright/core/k8s";

/**
 * A Kubernetes LabelSelector as a list of requirements. All requirements must match, so an empty list matches
 * everything.
 * @internal
 */
export type Selector = readonly Required<LabelRequirement>[];

/** The labels of an object, by key. @internal */
export type LabelMap = Readonly<Record<string, string>>;

/**
 * Parses a Kubernetes LabelSelector with `matchLabels` and `matchExpressions`. Expressions without a key are left out.
 * @internal
 */
export function toSelector(value: unknown): Selector {
  const equalities = Object.entries(asStringMap(getPath(value, "matchLabels"))).map(([key, desired]) => ({
    key,
    operator: "In",
    values: [desired],
  }));
  const expressions = asArray(getPath(value, "matchExpressions")).flatMap((item) => {
    const { key, operator, values } = asObject(item);
    const name = asString(key);
    return name === undefined ? [] : [{ key: name, operator: asString(operator) ?? "", values: asStrings(values) }];
  });
  return [...equalities, ...expressions];
}

/** Formats a label selector in the syntax of kubectl, such as `a in (b,c),!d`. @internal */
export function formatSelector(selector: Selector): string {
  const texts = selector.map(({ key, operator, values }) => {
    if (operator === "Exists") return key;
    if (operator === "DoesNotExist") return `!${key}`;
    return `${key} ${operator === "In" ? "in" : "notin"} (${values.join(",")})`;
  });
  return texts.join(",");
}
