/** Compares the fields of an object with its Go type. Of a custom resource, only the metadata has one. */
import type { AdmissionObject } from "@gatewright/core";
import { isRecord } from "@gatewright/core/k8s";
import { getShapes, type Shape } from "../defaults/shapes.ts";
import { formatField } from "../objects/field-paths.ts";

/** A field that the API server can't decode, or whose value another tool has yet to substitute. */
export interface FieldIssue {
  readonly field: string;
  /** Such as `spec.replicas must be a number, not a string`. Undefined if the type is right. */
  readonly typeError: string | undefined;
  readonly isVariable: boolean;
}

type Path = (string | number)[];

/** The results of `typeof` that each scalar type accepts. */
const SCALARS: Readonly<Record<string, readonly string[]>> = {
  string: ["string"],
  number: ["number"],
  boolean: ["boolean"],
  IntOrString: ["string", "number"],
  Quantity: ["string", "number"],
};

/** Matches a variable of envsubst or Flux, such as `${TAG:=latest}`. An image can't contain any `$`. */
const VARIABLE = /\$\{[^}]+\}/;
/** Unlike `VARIABLE`, this doesn't match the expressions that operators evaluate, such as kro's `${schema.spec.image}`. */
const SHELL_VARIABLE = /\$\{\w+(?:[-:=][^}]*)?\}/;
/** Matches a whole value in Flux's syntax for a default. */
const ONLY_VARIABLE = /^\$\{\w+:?=[^}]*\}$/;
/** Matches a placeholder of any tool in a field that takes no text, such as `$(PORT)` or `__REPLICAS__`. */
const PLACEHOLDER = /[$<{%@#_]/;

/** The fields in which `${…}` is ordinary text, such as a script. So it is in all maps but these `LABELS`. */
const TEXT = /^(?:args|command|description|message|note|value|\w*[eE]xpression)$/;
const LABELS = /^(?:labels|matchLabels|nodeSelector|selector)$/;

export function checkFields(object: AdmissionObject): FieldIssue[] {
  const type = `${object.apiVersion} ${object.kind}`;
  const walk: Walk = { path: [], issues: [] };
  // A schema has arbitrary text, and fields of several types.
  if (getShapes(type) !== undefined && object.kind !== "CustomResourceDefinition") {
    checkValue(object, type, false, walk);
  } else {
    walk.path.push("metadata");
    checkValue(object.metadata, "ObjectMeta", false, walk);
    if (getShapes(type) === undefined) findCustomVariables(object["spec"], { ...walk, path: ["spec"] });
  }
  return walk.issues;
}

interface Walk {
  readonly path: Path;
  readonly issues: FieldIssue[];
}

function checkValue(value: unknown, type: string, isText: boolean, walk: Walk): void {
  if (value === null || value === undefined) return;
  const accepted = SCALARS[type];
  const shapes = accepted === undefined ? getShapes(type) : undefined;
  if (accepted?.includes(typeof value)) {
    const hasDollar = typeof value === "string" && !isText && value.includes("$");
    if (hasDollar && (VARIABLE.test(value) || type === "Quantity" || walk.path.at(-1) === "image")) addVariable(walk);
  } else if (accepted !== undefined) {
    addTypeError(value, accepted.join(" or a "), walk);
  } else if (shapes !== undefined && !isRecord(value)) {
    addTypeError(value, "map", walk);
  } else if (shapes !== undefined) {
    for (const [name, content] of Object.entries(value)) {
      const shape = shapes.get(name);
      if (shape === undefined || content === null || content === undefined) continue;
      walk.path.push(name);
      checkField(content, name, shape, walk);
      walk.path.pop();
    }
  }
}

function checkField(content: object, name: string, { type, form }: Shape, walk: Walk): void {
  const isText = type === "string" && (form === "map" ? !LABELS.test(name) : TEXT.test(name));
  if (form !== "list" && form !== "map") return checkValue(content, type, isText, walk);
  if (form === "list" ? !Array.isArray(content) : !isRecord(content)) return addTypeError(content, form, walk);
  for (const [key, element] of Array.isArray(content) ? content.entries() : Object.entries(content)) {
    walk.path.push(key);
    checkValue(element, type, isText, walk);
    walk.path.pop();
  }
}

/** Finds only certain variables, because any string of a custom resource can be text, such as a query or a script. */
function findCustomVariables(value: unknown, walk: Walk): void {
  const pattern = walk.path.at(-1) === "image" ? SHELL_VARIABLE : ONLY_VARIABLE;
  if (typeof value === "string" && pattern.test(value)) addVariable(walk);
  if (typeof value !== "object" || value === null) return;
  for (const [key, member] of Array.isArray(value) ? value.entries() : Object.entries(value)) {
    walk.path.push(key);
    findCustomVariables(member, walk);
    walk.path.pop();
  }
}

function addVariable({ path, issues }: Walk): void {
  issues.push({ field: formatField(path), typeError: undefined, isVariable: true });
}

function addTypeError(value: unknown, expected: string, { path, issues }: Walk): void {
  const field = formatField(path);
  const isVariable = typeof value === "string" && PLACEHOLDER.test(value);
  issues.push({ field, typeError: formatTypeError(field, expected, value), isVariable });
}

/** Never quotes the value, which may be part of a Secret. */
export function formatTypeError(field: string, expected: string, value: unknown): string {
  const actual = Array.isArray(value) ? "list" : isRecord(value) ? "map" : typeof value;
  return `${field} must be a ${expected}, not a ${actual}`;
}
