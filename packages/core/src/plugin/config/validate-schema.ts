import { Ajv, type ErrorObject, type Options, type ValidateFunction } from "ajv";
import jsonPatch from "fast-json-patch";
import { createIssue, type LocatedIssue, toJsonPointer } from "../../diagnostics/errors.ts";
import { suggestKey } from "../../diagnostics/suggest.ts";

/** JSON Schema of an object that allows only the keys in its `properties`. */
export const closedObjectSchema = { type: "object", additionalProperties: false } as const;

export const textSchema = { type: "string", minLength: 1 } as const;

/** Schema of an option that is a function. It uses a custom keyword, because JSON Schema has no such type. */
export const callbackSchema = { isFunction: true, errorMessage: "must be a function" } as const;

/** JSON Schema for the name of a Service, a namespace or a similar object. @internal */
export const nameSchema = {
  type: "string",
  pattern: "^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$",
  errorMessage: "must consist of lowercase letters, digits and hyphens",
} as const;

/**
 * Creates a function that checks a value against a JSON Schema, and returns all errors, each with a JSON pointer.
 * The function throws if the schema is invalid.
 */
export function createValidator(options: Options): (schema: object, value: unknown, pointer: string) => LocatedIssue[] {
  const ajv = new Ajv({
    allErrors: true,
    verbose: true,
    formats: { date: isDate },
    ...options,
    keywords: [
      "errorMessage",
      {
        keyword: "isFunction",
        schema: false,
        validate: (value: unknown) => typeof value === "function",
      },
    ],
    // The meta-schema and optimized code would slow down each start. ajv still rejects unknown and malformed keywords.
    meta: false,
    validateSchema: false,
    code: { optimize: false },
  });
  const compiled = new WeakMap<object, ValidateFunction>();
  return (schema, value, pointer) => {
    let validate = compiled.get(schema);
    if (validate === undefined) {
      validate = ajv.compile(schema);
      compiled.set(schema, validate);
      // Unregister the schema, so that two plugins can use the same `$id`.
      ajv.removeSchema(schema);
    }
    return validate(value) ? [] : toIssues(validate.errors ?? [], pointer);
  };
}

/** Checks Gatewright's own options. Writes no defaults, because the options belong to the caller. @internal */
export const validateSchema = createValidator({ strictTypes: false });

/** Validates a field of a plugin's definition, and returns messages such as `validate.handle: must be a function`. */
export function describeSchemaIssues(schema: object, value: unknown, path: string): string[] {
  return validateSchema(schema, value, "").map(({ pointer, message }) => {
    const accessors = pointer.split("/").slice(1).map(toAccessor);
    const location = (path + accessors.join("")).replace(/^\./, "");
    return location === "" ? message : `${location}: ${message}`;
  });
}

/** Converts a segment of a JSON Pointer to JavaScript syntax: `[0]`, `.handle` or `["v1/pods"]`. */
function toAccessor(segment: string): string {
  const key = jsonPatch.unescapePathComponent(segment);
  if (/^\d+$/.test(key)) return `[${key}]`;
  return /^\w+$/.test(key) ? `.${key}` : `["${key}"]`;
}

function toIssues(errors: readonly ErrorObject[], pointer: string): LocatedIssue[] {
  const issues = new Map<string, LocatedIssue>();
  for (const error of errors) {
    const { keyword, params, instancePath, propertyName } = error;
    // Skip these keywords, because ajv also reports the more specific errors of their subschemas.
    if (["if", "anyOf", "propertyNames"].includes(keyword)) continue;
    if (keyword === "maxProperties" && countKnownKeys(error, errors) <= params["limit"]) continue;
    // For an invalid key, ajv points to the containing object, so append the key.
    const key: string | undefined = params["additionalProperty"] ?? propertyName;
    const keyPointer = key === undefined ? "" : toJsonPointer(key);
    const issue = createIssue(pointer + instancePath + keyPointer, getMessage(error));
    // Deduplicate, because several keywords can fail with the same `errorMessage`.
    issues.set(`${issue.pointer} ${issue.message}`, issue);
  }
  return [...issues.values()];
}

/** Counts the keys of an error's object, except those that are reported as unknown. */
function countKnownKeys({ data }: ErrorObject, errors: readonly ErrorObject[]): number {
  const unknown = errors.filter((error) => error.keyword === "additionalProperties" && error.data === data);
  return Object.keys(data as object).length - unknown.length;
}

/** Returns the message for a user. A schema's `errorMessage` describes the value itself, not the keys of the value. */
function getMessage({ keyword, params, message, parentSchema = {}, data }: ErrorObject): string {
  const { errorMessage, properties = {} } = parentSchema;
  if (keyword === "required") return `"${params["missingProperty"]}" is missing`;
  if (keyword === "additionalProperties") {
    const key: string = params["additionalProperty"];
    // If an object chooses one of several kinds, as `tls` does, it's easy to forget the level that names the kind.
    const kinds = parentSchema["maxProperties"] === 1 ? Object.keys(properties) : [];
    const kind = kinds.find((name) => properties[name].required?.includes(key));
    const advice = kind === undefined ? "" : `; move it into "${kind}"`;
    return describeUnknownKey(key, Object.keys(properties)) + advice;
  }
  if (typeof errorMessage === "string") return errorMessage;
  if (keyword === "type") return describeType([params["type"]].flat(), data);
  if (keyword === "enum") return describeEnum(params["allowedValues"], data);
  if (keyword === "const") return `must be ${JSON.stringify(params["allowedValue"])}`;
  if (keyword === "format") return "must be a date: 2027-01-31";
  if (keyword === "maxItems") return `must have at most ${params["limit"]} items`;
  // Matches `minLength`, `minItems` and `minProperties`, but not `minimum`.
  if (/^min[A-Z]/.test(keyword) && params["limit"] === 1) return "must not be empty";
  return message ?? `does not match the schema ("${keyword}")`;
}

/** Returns whether a string is a valid date such as `2027-01-31`. */
function isDate(text: string): boolean {
  if (!/^\d{4}-\d{2}-\d{2}$/.test(text)) return false;
  const day = new Date(text);
  // Check the round trip, because JavaScript reads November 31 as December 1.
  return !Number.isNaN(day.getTime()) && day.toISOString().startsWith(text);
}

function describeType(types: readonly string[], value: unknown): string {
  const expected = types.join(" or ");
  if (value === null) return `has no value; it must be ${expected}`;
  const actual = Array.isArray(value) ? "array" : typeof value;
  // Suggest quotes, because YAML doesn't parse a bare `true` or `1.20` as a string.
  const isUnquoted = types.includes("string") && ["boolean", "number"].includes(actual);
  return `must be ${expected}, not ${actual}${isUnquoted ? ": put it in quotes" : ""}`;
}

function describeEnum(allowed: readonly unknown[], value: unknown): string {
  const hint = typeof value === "string" ? suggestKey(value, allowed.map(String)) : "";
  const oneOf = allowed.length === 1 ? "" : "one of ";
  return `must be ${oneOf}${allowed.map((item) => JSON.stringify(item)).join(", ")}${hint}`;
}

/** Returns the message for an unknown key, with a suggestion if a known key is similar. */
export function describeUnknownKey(key: string, known: readonly string[]): string {
  const list = known.length === 0 ? "it has no keys" : `known keys: ${known.join(", ")}`;
  return `unknown key "${key}"${suggestKey(key, known)}; ${list}`;
}
