import { join } from "node:path";
import { createGoLookup, type GoField } from "./go-fields.ts";
import { getReferencedName, isStableVersion, type Schema, type ServedApi } from "./openapi.ts";
import { parseTypeName } from "./schema-files.ts";

export const SHAPES_FILE = join(import.meta.dirname, "../../../../packages/simulator/src/defaults/shapes-table.ts");

/** If several modules have a type of the same name, these modules keep the short name. */
const PREFERRED_MODULES = new Set(["core/v1", "meta/v1", "autoscaling/v2", "rbac/v1"]);

/** Types whose JSON differs from their Go struct. */
const CUSTOM_JSON_TYPES: Readonly<Record<string, string>> = {
  FieldsV1: "any",
  IntOrString: "IntOrString",
  JSON: "any",
  JSONSchemaPropsOrArray: "JSONSchemaProps",
  JSONSchemaPropsOrBool: "JSONSchemaProps",
  JSONSchemaPropsOrStringArray: "any",
  MicroTime: "any",
  Quantity: "Quantity",
  RawExtension: "any",
  Time: "any",
};

const PRIMITIVES: Readonly<Record<string, string>> = {
  string: "string",
  boolean: "boolean",
  integer: "number",
  number: "number",
};

/** `apiVersion` and `kind`, from `TypeMeta`. `createGoLookup` doesn't follow embedded structs of other packages. */
const TYPE_META_FIELD: GoField = { isPointer: false, options: ["omitempty"] };

/** Creates the table from which the simulator knows the fields of all stable kinds. */
export function generateShapesFile({ gitVersion, schemas }: ServedApi): string {
  const kinds = listStableKinds(schemas);
  const getName = createNameLookup(schemas, kinds);
  const reached = new Set(kinds.keys());
  const resolveType = (schema: Schema): string => {
    const target = getReferencedName(schema);
    if (target === undefined) return PRIMITIVES[String(schema.type)] ?? "any";
    const customType = CUSTOM_JSON_TYPES[parseTypeName(target).name];
    if (customType === undefined) reached.add(target);
    return customType ?? getName(target);
  };
  const getGoFields = createGoLookup(gitVersion);
  const fieldsByType = new Map<string, string>();
  // `resolveType` adds to `reached`, so the loop also visits every nested type.
  for (const schemaName of reached) {
    const { properties = {}, required = [] } = schemas.get(schemaName) ?? {};
    const goFields = getGoFields(schemaName);
    const fields = Object.entries(properties).map(([field, schema]) => {
      const isTypeMeta = kinds.has(schemaName) && ["apiVersion", "kind"].includes(field);
      const goField = isTypeMeta ? TYPE_META_FIELD : goFields.get(field);
      if (goField === undefined) throw new Error(`the Go source of ${schemaName} has no field ${field}`);
      const mapValues = schema.additionalProperties as Schema | undefined;
      const tags = [getPrefix(schema, goField) + resolveType(schema.items ?? mapValues ?? schema)];
      if (required.includes(field)) tags.push("required");
      if (isAlwaysWritten(schema, goField)) tags.push("always");
      const { "x-kubernetes-patch-strategy": strategies, "x-kubernetes-patch-merge-key": mergeKey } = schema;
      if (strategies !== undefined) tags.push(`patch=${strategies.replaceAll(",", "|")}`);
      if (mergeKey !== undefined) tags.push(`key=${mergeKey}`);
      const key = /^\w+$/.test(field) ? field : JSON.stringify(field);
      return `${key}: "${tags.join(",")}"`;
    });
    const typeName = getName(schemaName);
    if (fieldsByType.has(typeName)) throw new Error(`two types have the name ${typeName}`);
    fieldsByType.set(typeName, fields.join(", "));
  }
  return formatShapes(gitVersion, fieldsByType);
}

/**
 * Returns a function that names a schema in the table: `apps/v1 Deployment` for a kind, and otherwise `PodSpec`, or
 * `MODULE.NAME` if the short name is ambiguous.
 */
function createNameLookup(
  schemas: ServedApi["schemas"],
  kinds: ReadonlyMap<string, string>,
): (schemaName: string) => string {
  const stableTypes = [...schemas.keys()].map(parseTypeName).filter(({ module }) => /\/v\d+$/.test(module));
  return (schemaName) => {
    const { module, name } = parseTypeName(schemaName);
    const keepsShortName =
      PREFERRED_MODULES.has(module) || stableTypes.filter((type) => type.name === name).length === 1;
    return kinds.get(schemaName) ?? (keepsShortName ? name : `${module}.${name}`);
  };
}

function formatShapes(gitVersion: string, fieldsByType: ReadonlyMap<string, string>): string {
  const types = [...fieldsByType].map(([name, fields]) => `  "${name}": { ${fields} },\n`);
  return `// Generated from the OpenAPI and the Go source of Kubernetes ${gitVersion} by \`npm run generate types\`. Do not edit.

/**
 * The fields of each type. \`[]\` is a list, \`{}\` a map, and \`*\` a pointer. Go writes a field with \`always\` even if it is
 * empty. \`patch\` and \`key\` are its strategies and its merge key in a strategic merge patch.
 */
export const SHAPES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
${types.toSorted().join("")}};
`;
}

/** Returns the stable kinds that have object metadata, such as `apps/v1 Deployment`, by schema name. */
function listStableKinds(schemas: ServedApi["schemas"]): Map<string, string> {
  return new Map(
    [...schemas].flatMap(([schemaName, schema]) => {
      const [type] = schema["x-kubernetes-group-version-kind"] ?? [];
      if (type === undefined) return [];
      const { group, version, kind } = type;
      const hasMetadata = getReferencedName(schema.properties?.["metadata"] ?? {})?.endsWith(".ObjectMeta");
      const apiVersion = group === "" ? version : `${group}/${version}`;
      return hasMetadata && isStableVersion(version) ? [[schemaName, `${apiVersion} ${kind}`] as const] : [];
    }),
  );
}

function getPrefix(schema: Schema, { isPointer }: GoField): string {
  if (schema.items) return "[]";
  if (schema.additionalProperties) return "{}";
  return isPointer ? "*" : "";
}

function isAlwaysWritten(schema: Schema, { isPointer, options }: GoField): boolean {
  const isStruct = !isPointer && getReferencedName(schema) !== undefined;
  // `omitempty` has no effect on a struct.
  return !options.includes("omitzero") && (isStruct || !options.includes("omitempty"));
}
