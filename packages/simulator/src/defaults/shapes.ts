/** The Go types of built-in objects. They decide which fields the API server drops, and which empty fields it adds. */
import { clone } from "@gatewright/core";
import { isRecord, toCompactObject, toQuantity } from "@gatewright/core/k8s";
import { sortKeys } from "./fields.ts";
import { SHAPES } from "./shapes-table.ts";

/** A field of a built-in type. @internal */
export interface Shape {
  /** The type of the value, or of a list's or map's elements, such as `string`, `Quantity` or `Container`. */
  readonly type: string;
  /** How the Go struct holds the type: as `T`, `*T`, `[]T` or `map[string]T`. */
  readonly form: "value" | "pointer" | "list" | "map";
  readonly isRequired: boolean;
  /** The value that webhooks get if the field is not set and has no default. Undefined if they get no such field. */
  readonly empty: unknown;
  /** How a strategic merge patch changes the field: `merge`, `retainKeys` or `replace`. */
  readonly patchStrategies?: readonly string[] | undefined;
  /** The field that identifies the items of a merged list, such as `name`. */
  readonly mergeKey?: string | undefined;
}

const FORMS: Readonly<Record<string, Shape["form"]>> = { "*": "pointer", "[]": "list", "{}": "map" };
const ZERO_VALUES: Readonly<Record<string, unknown>> = {
  string: "",
  number: 0,
  boolean: false,
  IntOrString: 0,
  Quantity: "0",
  any: null,
};

const ROUNDED_DECIMALS = 3;
/** The types whose maps of quantities keep their precision. The API server rounds all others up to thousandths. */
const UNROUNDED_TYPES = new Set([
  "CapacityRequirements",
  "CounterSetConsumption",
  "DeviceRequestAllocationResult",
  "Overhead",
]);

const getZeroValue = (type: string): unknown => (type in ZERO_VALUES ? ZERO_VALUES[type] : {});

/** Returns whether Go serializes a field even if it is not set. */
const isAlwaysWritten = ({ empty }: Shape): boolean => empty !== undefined;

/** Returns whether a field is a struct that exists even if it is not set, unlike a pointer to a struct. */
const isNonPointerStruct = ({ empty }: Shape): boolean => isRecord(empty);

const shapeCache = new Map<string, ReadonlyMap<string, Shape>>();

/**
 * Returns the fields of a type such as `Container` or `apps/v1 Deployment`. Undefined unless it is a built-in struct.
 * @internal
 */
export function getShapes(type: string): ReadonlyMap<string, Shape> | undefined {
  if (!shapeCache.has(type) && Object.hasOwn(SHAPES, type)) {
    shapeCache.set(type, new Map(Object.entries(SHAPES[type] ?? {}).map(([field, text]) => [field, parseShape(text)])));
  }
  return shapeCache.get(type);
}

/** Parses a field in `SHAPES`, such as `[]Container,required,always`. */
function parseShape(text: string): Shape {
  const [, prefix = "", type = "", tags = ""] = /^(\W*)([^,]+)(.*)/.exec(text) ?? [];
  const form = FORMS[prefix] ?? "value";
  const zero = form === "value" ? getZeroValue(type) : null;
  return {
    type,
    form,
    isRequired: tags.includes("required"),
    empty: tags.includes("always") ? zero : undefined,
    patchStrategies: /patch=([\w|]+)/.exec(tags)?.[1]?.split("|"),
    mergeKey: /key=(\w+)/.exec(tags)?.[1],
  };
}

/**
 * Returns a copy of a value as Go decodes it: with all structs, with canonical quantities, and without the fields that
 * are unknown or not set. A value of the wrong type stays as it is.
 */
export function decode(value: unknown, type: string): unknown {
  if (type === "Quantity") return toQuantity(value);
  const shapes = getShapes(type);
  if (shapes === undefined || !isRecord(value)) return typeof value === "object" ? clone(value) : value;
  const fields: Record<string, unknown> = {};
  for (const [name, content] of Object.entries(value)) {
    const shape = shapes.get(name);
    if (shape !== undefined && isSet(content, shape)) fields[name] = decodeField(content, shape, type);
  }
  // A struct that isn't a pointer always exists, so its fields can get defaults even if the object omits it.
  for (const [name, shape] of shapes) {
    if (isNonPointerStruct(shape)) fields[name] ??= decode({}, shape.type);
  }
  return fields;
}

/** Returns whether a field counts as set. Go can't tell a zero value from an unset one, except in a pointer. */
function isSet(content: unknown, shape: Shape): boolean {
  const { type, form } = shape;
  if (content === null || content === undefined) return false;
  if (form === "pointer") return true;
  if (form === "value") return content !== "" && content !== ZERO_VALUES[type];
  // An empty list or map is dropped, unless Go always writes the field.
  return isAlwaysWritten(shape) || typeof content !== "object" || Object.keys(content).length > 0;
}

function decodeField(content: unknown, { type, form }: Shape, parentType: string): unknown {
  const isRounded = type === "Quantity" && form === "map" && !UNROUNDED_TYPES.has(parentType);
  const decodeElement = (element: unknown) =>
    isRounded ? toQuantity(element ?? 0, ROUNDED_DECIMALS) : decode(element ?? getZeroValue(type), type);
  if (form === "list") return Array.isArray(content) ? content.map(decodeElement) : clone(content);
  if (form !== "map") return decode(content, type);
  if (!isRecord(content)) return clone(content);
  return sortKeys(toCompactObject(Object.entries(content).map(([key, element]) => [key, decodeElement(element)])));
}

/** Adds the fields to a decoded value that Go writes even if they are not set, such as `rules: null`. */
export function addEmptyFields(value: unknown, type: string): void {
  const shapes = getShapes(type);
  if (shapes === undefined) return;
  if (Array.isArray(value)) for (const element of value) addEmptyFields(element, type);
  if (!isRecord(value)) return;
  for (const [name, shape] of shapes) {
    if (isAlwaysWritten(shape)) value[name] ??= isNonPointerStruct(shape) ? {} : shape.empty;
    const content = value[name];
    // `shape.type` is the type of a map's values, so pass them as a list. The map itself would be taken for a struct.
    if (content) addEmptyFields(shape.form === "map" ? Object.values(content) : content, shape.type);
  }
}
