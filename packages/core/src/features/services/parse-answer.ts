/** Checks the answers for `json`. No error quotes a body, which can have a token or another user's data. */
import { ServiceError } from "../../diagnostics/errors.ts";
import { isRecord } from "../../json/values.ts";
import { isStandardSchema } from "../../plugin/config/standard-schema.ts";
import { createValidator } from "../../plugin/config/validate-schema.ts";
import type { AnswerSchema, JsonOptions } from "../../plugin/service-types.ts";
import type { Answer } from "./transport.ts";

export interface TextAnswer {
  readonly status: number;
  readonly text: string;
}

/** A schema that depends on the request is compiled for each one, and ajv never frees a compiled schema. */
const MAX_SCHEMAS = 1_000;

const MAX_DESCRIBED_KEYS = 10;

const decoder = new TextDecoder();

/** The JSON Schemas by their text, because a handler can create an equal object in each call. */
let compiled: { schemas: Map<string, object>; validate: ReturnType<typeof createValidator> } | undefined;

export function toTextAnswer({ status, body }: Answer): TextAnswer {
  return { status, text: decoder.decode(body) };
}

/** @throws ServiceError if the status isn't accepted, or the body doesn't match */
export async function parseAnswer(
  service: string,
  { status, text }: TextAnswer,
  { schema, acceptStatuses }: JsonOptions<AnswerSchema>,
): Promise<unknown> {
  const fail = (problem: string, cause?: Error) =>
    new ServiceError(service, `answered ${status}${problem}`, { status, cause });
  const mismatch = (keys: readonly string[], detail: string) => {
    const location = keys.map((key) => `/${maskKey(key)}`).join("") || "the body";
    return fail(", and the body doesn't match the schema", new Error(`${location}: ${detail}`));
  };
  if (status >= 300 && !acceptStatuses?.includes(status)) {
    throw fail("", new Error("the status is not in the call's acceptStatuses"));
  }
  let value: unknown;
  try {
    value = text === "" ? null : JSON.parse(text);
  } catch {
    // The parser's message quotes the body.
    throw fail(", but not with JSON");
  }
  if (schema === undefined) return value;
  if (isStandardSchema(schema)) {
    const result = await schema["~standard"].validate(value);
    if (result.issues === undefined) return result.value;
    // The messages of Valibot and ArkType quote the value.
    const keys = Array.from(result.issues[0]?.path ?? [], (key) => String(typeof key === "object" ? key.key : key));
    // A union's issue has no path.
    throw mismatch(keys, keys.length > 0 ? "is missing or invalid" : `is ${describeShape(value)}`);
  }
  const [issue] = validateJsonSchema(schema, value);
  if (issue === undefined) return value;
  throw mismatch(
    issue.pointer.split("/").slice(1),
    issue.message.startsWith("unknown key") ? "is an unknown key" : issue.message,
  );
}

/** Keeps the name of a field and an index, but not the key of a map, which is data. */
function maskKey(key: string): string {
  return /^[a-z_]{0,24}\d{0,4}$/i.test(key) ? key : "…";
}

/** Returns a text such as `{ error: string }`. */
function describeShape(value: unknown): string {
  const getType = (item: unknown) => (item === null ? "null" : Array.isArray(item) ? "array" : typeof item);
  if (!isRecord(value)) return `of type ${getType(value)}`;
  const keys = Object.keys(value).slice(0, MAX_DESCRIBED_KEYS);
  return `{ ${keys.map((key) => `${maskKey(key)}: ${getType(value[key])}`).join(", ")} }`;
}

function validateJsonSchema(schema: object, value: unknown): { pointer: string; message: string }[] {
  if (compiled === undefined || compiled.schemas.size > MAX_SCHEMAS) {
    // As in JSON Schema 2019-09, `format` is only an annotation.
    const options = { useDefaults: true, strictTypes: false, allErrors: false, validateFormats: false };
    compiled = { schemas: new Map(), validate: createValidator(options) };
  }
  const text = JSON.stringify(schema);
  // Keep a copy, which the plugin can't change. With `$async`, ajv would return a promise, which looks like a success.
  const copy = compiled.schemas.getOrInsertComputed(text, () => ({ ...(JSON.parse(text) as object), $async: false }));
  return compiled.validate(copy, value, "");
}
