import { createIssue, type LocatedIssue } from "../../diagnostics/errors.ts";
import { isPlain } from "../../json/values.ts";
import { createValidator } from "./validate-schema.ts";

const validateWithDefaults = createValidator({ useDefaults: true, strict: true });

/** Either a configuration that passed a check, or all of its errors. */
export type Validated = { value: unknown } | { issues: LocatedIssue[] };

/**
 * Checks a configuration against a JSON Schema. Returns a copy of the configuration with default values, or all
 * errors.
 *
 * @param pointer - the JSON pointer of `input`, for the errors
 * @throws Error if `schema` is not a valid JSON Schema
 */
export function validateConfig(schema: object, input: unknown, pointer: string): Validated {
  const copy = copyConfig(input, pointer);
  if ("issues" in copy) return copy;
  const issues = validateWithDefaults(schema, copy.value, pointer);
  return issues.length > 0 ? { issues } : copy;
}

/**
 * Returns a copy of a configuration that a validator may change, or an issue if it isn't plain data. An absent
 * configuration is an empty object.
 */
export function copyConfig(input: unknown, pointer: string): Validated {
  try {
    return { value: copyData(input ?? {}) };
  } catch {
    const message = "must be plain data, without functions and class instances";
    return { issues: [createIssue(pointer, message)] };
  }
}

/**
 * Returns a deep copy of plain data, such as objects, arrays and strings.
 *
 * @throws TypeError for anything other than plain data
 */
function copyData(value: unknown): unknown {
  // Avoid `structuredClone`, which accepts class instances, and returns objects from another realm under Jest.
  if (typeof value === "function" || typeof value === "symbol") throw new TypeError("no data");
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(copyData);
  if (!isPlain(value)) throw new TypeError("no data");
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, copyData(member)]));
}
