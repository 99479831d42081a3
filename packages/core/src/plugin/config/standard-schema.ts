import { createIssue, toJsonPointer } from "../../diagnostics/errors.ts";
import type { ConfigSchema, StandardConfigSchema } from "./config-types.ts";
import { findUnknownKeys } from "./unknown-keys.ts";
import { copyConfig, type Validated } from "./validate-config.ts";

/**
 * By default, the libraries throw for checks and transforms that JSON Schema cannot express. With these options, they
 * leave them out. The library still validates the configuration, so nothing is lost.
 */
const LIBRARY_OPTIONS = new Map<string, Record<string, unknown>>([
  ["zod", { unrepresentable: "any" }],
  ["valibot", { errorMode: "ignore" }],
  ["arktype", { fallback: ({ base }: { base: unknown }) => base }],
]);

/** Returns whether a value is a Standard Schema. It can be a function, as in ArkType. */
export function isStandardSchema(schema: unknown): schema is StandardConfigSchema {
  return "~standard" in Object(schema);
}

/**
 * Returns the JSON Schema (draft-07) of what users write as a plugin's configuration, for editors and forms. For a
 * Standard Schema, it lacks the checks that JSON Schema cannot express.
 *
 * @param schema - `config` of the plugin's definition
 * @throws Error if a Standard Schema has no JSON Schema
 * @internal
 */
export function toJsonSchema(schema: ConfigSchema | StandardConfigSchema): Readonly<Record<string, unknown>> {
  if (!isStandardSchema(schema)) return schema;
  const { vendor, jsonSchema } = schema["~standard"];
  if (jsonSchema === undefined) {
    const advice =
      vendor === "valibot"
        ? "wrap it in toStandardJsonSchema() of @valibot/to-json-schema"
        : "use a library with Standard JSON Schema, such as zod 4.2 or newer (not zod/mini)";
    throw new Error(`this schema of ${vendor} has no JSON Schema, which is needed to find misspelled keys: ${advice}`);
  }
  return jsonSchema.input({ target: "draft-07", libraryOptions: LIBRARY_OPTIONS.get(vendor) ?? {} });
}

/**
 * Checks a configuration against a Standard Schema. Returns the output of the schema, or all errors.
 *
 * @param pointer - the JSON pointer of `input`, for the errors
 * @throws Error if the schema has no JSON Schema
 */
export async function validateStandardConfig(
  schema: StandardConfigSchema,
  input: unknown,
  pointer: string,
): Promise<Validated> {
  const jsonSchema = toJsonSchema(schema);
  const copy = copyConfig(input, pointer);
  if ("issues" in copy) return copy;
  // Look for unknown keys first, because a transform can modify its input.
  const unknownKeys = findUnknownKeys(jsonSchema, copy.value, pointer);
  try {
    const result = await schema["~standard"].validate(copy.value);
    if (result.issues === undefined) return unknownKeys.length > 0 ? { issues: unknownKeys } : { value: result.value };
    const issues = Array.from(result.issues, ({ path = [], message }) => {
      const keys = Array.from(path, (segment) => String(typeof segment === "object" ? segment.key : segment));
      return createIssue(pointer + toJsonPointer(...keys), message);
    });
    // A strict schema can reject an unknown key itself, so avoid reporting the same key twice.
    const unknownKeyPointers = new Set(unknownKeys.map((issue) => issue.pointer));
    const allIssues = [...unknownKeys, ...issues.filter((issue) => !unknownKeyPointers.has(issue.pointer))];
    return { issues: allIssues.length > 0 ? allIssues : [createIssue(pointer, "does not match the schema")] };
  } catch (error) {
    // For example, a transform calls `new RegExp()` with a wrong pattern.
    const reason = error instanceof Error ? error.message : String(error);
    return { issues: [...unknownKeys, createIssue(pointer, `the plugin's schema threw an error: ${reason}`)] };
  }
}
