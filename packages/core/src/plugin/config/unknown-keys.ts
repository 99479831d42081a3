import jsonPatch from "fast-json-patch";
import { createIssue, type LocatedIssue, toJsonPointer } from "../../diagnostics/errors.ts";
import { describeUnknownKey } from "./validate-schema.ts";

/** The keywords of JSON Schema (draft-07) that say which keys a value can have. */
interface Shape {
  readonly $ref?: string;
  readonly allOf?: readonly Shape[];
  readonly anyOf?: readonly Shape[];
  readonly oneOf?: readonly Shape[];
  readonly type?: string | readonly string[];
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Shape>>;
  readonly patternProperties?: Readonly<Record<string, Shape>>;
  readonly additionalProperties?: Shape | false;
  readonly items?: Shape | Shape[];
  readonly additionalItems?: Shape | false;
}

/**
 * Returns the keys of a configuration that its JSON Schema does not declare. zod, Valibot and ArkType accept such keys
 * by default, so a misspelt setting would have no effect. An object with `properties` has further keys only if
 * `additionalProperties` or `patternProperties` says so.
 */
export function findUnknownKeys(root: Shape, config: unknown, configPointer: string): LocatedIssue[] {
  function visit(shapes: readonly Shape[], value: unknown, pointer: string): LocatedIssue[] {
    if (typeof value !== "object" || value === null) return [];
    const alternatives = listAlternatives({ allOf: shapes }, root);
    // Without a union, there is nothing to choose. Look for unknown keys even if, say, a required key is missing.
    const matching =
      alternatives.length === 1
        ? alternatives
        : alternatives.filter((alternative) => alternative.every((shape) => canMatch(shape, value)));
    const results = matching.map((alternative) => visitMembers(alternative, value, pointer));
    // The user probably meant the alternative with the fewest unknown keys.
    return results.toSorted((a, b) => a.length - b.length)[0] ?? [];
  }

  function visitMembers(shapes: readonly Shape[], value: object, pointer: string): LocatedIssue[] {
    const getShapes = Array.isArray(value) ? getItemShapes : getPropertyShapes;
    return Object.entries(value).flatMap(([key, member]) => {
      const memberPointer = pointer + toJsonPointer(key);
      const declared = shapes.flatMap((shape) => getShapes(shape, key));
      if (declared.length > 0) return visit(declared, member, memberPointer);
      const hasFixedKeys = !Array.isArray(value) && shapes.some(({ properties }) => properties);
      if (!hasFixedKeys) return [];
      const known = shapes.flatMap(({ properties = {} }) => Object.keys(properties));
      return [createIssue(memberPointer, describeUnknownKey(key, known))];
    });
  }

  return visit([root], config, configPointer);
}

/** Resolves references, unions and intersections. A value must match all shapes of one of the returned lists. */
function listAlternatives(shape: Shape, root: Shape): Shape[][] {
  const { $ref, allOf = [], anyOf, oneOf } = shape;
  const referenced = $ref?.startsWith("#") ? [jsonPatch.getValueByPointer(root, $ref.slice(1)) as Shape] : [];
  // Treat each mandatory shape as a union with one member, and build the Cartesian product of all unions.
  const mandatory = [...referenced, ...allOf].map((member) => [member]);
  const unions = [...mandatory, anyOf, oneOf];
  let alternatives = [[shape]];
  for (const union of unions) {
    if (union === undefined) continue;
    const choices = union.flatMap((member) => listAlternatives(member, root));
    alternatives = alternatives.flatMap((shapes) => choices.map((choice) => [...shapes, ...choice]));
  }
  return alternatives;
}

/** Returns whether a member of a union fits a value by its type, its required keys and its discriminator. */
function canMatch({ type, required = [], properties = {}, ...shape }: Shape, value: object): boolean {
  if (type !== undefined && ![type].flat().includes(Array.isArray(value) ? "array" : "object")) return false;
  // A literal has no keys to check, so it's never the member that describes an object.
  if ("const" in shape || "enum" in shape) return false;
  if (!required.every((key) => Object.hasOwn(value, key))) return false;
  return Object.entries(properties).every(([key, property]) => {
    const allowed = property.const === undefined ? property.enum : [property.const];
    return allowed === undefined || !Object.hasOwn(value, key) || allowed.includes(Reflect.get(value, key));
  });
}

function getPropertyShapes(
  { properties = {}, patternProperties = {}, additionalProperties }: Shape,
  key: string,
): Shape[] {
  if (Object.hasOwn(properties, key)) return [properties[key] as Shape];
  const matching = Object.entries(patternProperties).filter(([pattern]) => new RegExp(pattern).test(key));
  if (matching.length > 0) return matching.map(([, shape]) => shape);
  return additionalProperties ? [additionalProperties] : [];
}

function getItemShapes({ items, additionalItems }: Shape, index: string): Shape[] {
  const item = Array.isArray(items) ? (items[Number(index)] ?? additionalItems) : items;
  return item ? [item] : [];
}
