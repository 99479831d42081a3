import { builtinTypes, findBuiltinType, hasType } from "./builtin-types.ts";
import type { Definition, Version } from "./definition.ts";
import { docComment } from "./doc-comment.ts";
import { type Field, fieldText, type Schema, toType } from "./schema.ts";

/** The first line of a generated file. It has no version and no path, so that `--check` depends only on the CRDs. */
export const MARK = "// Generated from CustomResourceDefinitions by `gatewright types`. Do not edit.";

/** Returns a module that exports a type for each version, such as `CronTabV1`, and adds the served ones to `Kinds`. */
export function typesFile(definitions: readonly Definition[]): string {
  const used = new Set<string>();
  const names = new Set<string>();
  const declarations: string[] = [];
  const entries: Record<string, string[]> = { Kinds: [], Scopes: [], ServedOperations: [] };
  const addEntry = (table: string, name: string, type: string) =>
    entries[table]?.push(`  ${fieldText({ name, type })}`);
  const sortKey = ({ group, plural }: Definition) => `${group}/${plural}`;

  for (const definition of definitions.toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1))) {
    const { group, kind, plural, scope } = definition;
    const isAmbiguous = definitions.some((other) => other.kind === kind && other.group !== group);
    for (const version of definition.versions) {
      const name = claimName(names, toPascalCase(`${isAmbiguous ? group : ""}-${kind}-${version.name}`));
      declarations.push(...declareVersion(name, definition, version, { used, names }));
      // A version that is not served can still be stored, so a conversion needs its type.
      if (!version.served) continue;
      const key = `${group}/${version.name}/${plural}`;
      addEntry("Kinds", key, name);
      addEntry("Scopes", key, `"${scope}"`);
      for (const subresource of version.subresources) {
        addEntry(
          "Kinds",
          `${key}/${subresource}`,
          subresource === "scale" ? 'Kinds["apps/v1/deployments/scale"]' : name,
        );
        addEntry("Scopes", `${key}/${subresource}`, `"${scope}"`);
        addEntry("ServedOperations", `${key}/${subresource}`, '"UPDATE"');
      }
    }
  }

  const aliases = Object.entries(builtinTypes).filter(([name]) => used.has(name));
  const tables = Object.entries(entries).filter(([, lines]) => lines.length > 0);
  return [
    `${MARK}\nimport type { ${aliases.length > 0 ? "Kinds, " : ""}ObjectMeta } from "@gatewright/core";\n`,
    `declare module "@gatewright/core" {\n${tables.map(([name, lines]) => `  interface ${name} {\n${lines.join("")}  }\n`).join("")}}\n`,
    ...declarations,
    ...(aliases.length > 0 ? [aliases.map(([name, type]) => `type ${name} = ${type};\n`).join("")] : []),
  ].join("\n");
}

/** The names in a file: of the built-in types that it uses, and of the types that it exports. */
interface Names {
  readonly used: Set<string>;
  readonly names: Set<string>;
}

/** Declares the type of a version, and the types of its `spec` and `status`, such as `CronTabV1Spec`. */
function declareVersion(name: string, { group, kind }: Definition, version: Version, { used, names }: Names): string[] {
  const { schema, subresources } = version;
  const parts: string[] = [];
  const fields = getFields(schema, used)
    .filter((field) => !["apiVersion", "kind", "metadata"].includes(field.name))
    // The API server removes the status of a new object before the validating webhooks, even a default status.
    .map((field) => (field.name === "status" && subresources.includes("status") ? { ...field, optional: true } : field))
    .map((field) => {
      if (!["spec", "status"].includes(field.name) || !/^\{.*\}$/s.test(field.type)) return field;
      const type = claimName(names, name + toPascalCase(field.name));
      parts.push(`export interface ${type} ${field.type}\n`);
      return { ...field, type };
    });
  const body = objectText(schema, [
    { name: "apiVersion", type: `"${group}/${version.name}"` },
    { name: "kind", type: `"${kind}"` },
    { name: "metadata", type: "ObjectMeta" },
    ...fields,
  ]);
  return [`${docComment(getDescription(schema))}export interface ${name} ${body}\n`, ...parts];
}

function getFields({ properties, required }: Schema, used: Set<string>): Field[] {
  const toObjectType = (schema: Schema): string | undefined => {
    if (schema["x-kubernetes-embedded-resource"] === true) {
      const own = getFields(schema, used).filter(({ name }) => name !== "metadata");
      const typeFields = ["apiVersion", "kind"].map((name) => {
        return { type: "string", ...own.find((field) => field.name === name), name, optional: false };
      });
      return objectText(schema, [
        ...typeFields,
        { name: "metadata", type: "ObjectMeta", optional: !schema.required?.includes("metadata") },
        ...own.filter(({ name }) => name !== "apiVersion" && name !== "kind"),
      ]);
    }
    if (Object.keys(schema.properties ?? {}).length === 0) return undefined;
    const builtin = findBuiltinType(schema);
    if (builtin !== undefined) used.add(builtin);
    return builtin ?? objectText(schema, getFields(schema, used));
  };
  // An API server sorts the fields. A file and a cluster must give the same text.
  const sorted = Object.entries(properties ?? {}).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return sorted.map(([name, schema]) => ({
    name,
    type: name === "metadata" && isTemplateMetadata(schema, properties) ? "ObjectMeta" : toType(schema, toObjectType),
    // The API server sets defaults when it decodes an object, which is before admission.
    optional: !required?.includes(name) && (schema.default ?? undefined) === undefined,
    description: getDescription(schema),
  }));
}

function isTemplateMetadata(schema: Schema, siblings: Schema["properties"]): boolean {
  return siblings?.["spec"] !== undefined && schema.nullable !== true && hasType(schema, "ObjectMeta");
}

function objectText(schema: Schema, fields: readonly Field[]): string {
  const isOpen = schema["x-kubernetes-preserve-unknown-fields"] === true || schema.additionalProperties === true;
  return `{\n${fields.map(fieldText).join("")}${isOpen ? "  [key: string]: unknown;\n" : ""}}`;
}

// Tags such as @ts-expect-error instruct the compiler. Control characters can hide text in a terminal or in a review.
function getDescription({ description }: Schema): string | undefined {
  return description?.replaceAll(/(?![\n\t])[\p{Cc}\p{Cf}]/gu, "").replaceAll(/(?<!\w)@/g, "\\@");
}

function toPascalCase(text: string): string {
  const name = text.replaceAll(/(?:^|[.-])+(\w?)/g, (_, letter: string) => letter.toUpperCase());
  return /^\d/.test(name) ? `_${name}` : name;
}

// TypeScript would merge two interfaces with the same name, such as those of the versions `v1` and `v-1`.
function claimName(names: Set<string>, name: string): string {
  if (names.has(name) || name in builtinTypes || name === "ObjectMeta") return claimName(names, `${name}_`);
  names.add(name);
  return name;
}
