import jsonPatch from "fast-json-patch";
import type { LocatedIssue } from "../diagnostics/errors.ts";
import { isRecord } from "../json/values.ts";
import { toJsonSchema } from "./config/standard-schema.ts";
import type { Plugin } from "./define-plugin.ts";

/** An example value from a plugin's JSON Schema, and the configuration key of this value. */
interface SchemaExample {
  /** The example's key; undefined for an example of the whole configuration. */
  readonly key: string | undefined;
  readonly value: unknown;
}

/**
 * Adds examples from a plugin's schema to the issues in its configuration. Their values are JSON, which users can paste
 * into both YAML and TypeScript.
 *
 * @param at - the JSON pointer of the plugin's entry
 */
export function withExamples(
  issues: readonly LocatedIssue[],
  { definition, config }: Pick<Plugin, "definition" | "config">,
  at: string,
): LocatedIssue[] {
  const root = `${at}/config`;
  return issues.map((issue, index) => {
    // If a value has several issues, only the last one gets the example.
    const isLast = issues[index + 1]?.pointer !== issue.pointer;
    if (definition.config === undefined || !isLast || !issue.pointer.startsWith(root)) return issue;
    const schema = toJsonSchema(definition.config);
    const pointer = issue.pointer.slice(root.length);
    // Prefer the missing key's example, because pasting a whole configuration would drop the user's other options.
    const missingKeyExample = pointer === "" ? findMissingKeyExample(schema, config) : undefined;
    const example = missingKeyExample ?? findSchemaExample(schema, pointer);
    if (example === undefined) return issue;
    const { key = "config", value } = example;
    const property = /^[a-z]\w*$/i.test(key) ? key : JSON.stringify(key);
    try {
      return { ...issue, example: `${property}: ${JSON.stringify(value)}` };
    } catch {
      // An example that isn't JSON, such as a BigInt, must not hide the issue.
      return issue;
    }
  });
}

/** Returns the example of a required key, if the configuration lacks only that one. */
function findMissingKeyExample(schema: Readonly<Record<string, unknown>>, config: unknown): SchemaExample | undefined {
  const { required } = schema;
  if (!isRecord(config) || !Array.isArray(required)) return undefined;
  const [key, ...others] = (required as string[]).filter((name) => config[name] === undefined);
  return key === undefined || others.length > 0 ? undefined : getExample(getSubschema(schema, key), key);
}

/**
 * Returns an example for a value in a plugin's configuration, from the `examples` in the plugin's JSON Schema. If the
 * value has no example, returns the example of its nearest parent.
 *
 * @param pointer - RFC 6901 pointer to the value in the configuration
 */
function findSchemaExample(schema: unknown, pointer: string): SchemaExample | undefined {
  const segments = pointer.split("/").slice(1);
  // Use the example of the whole configuration only at the root, because it doesn't help with an error in one key.
  if (segments.length === 0) return getExample(schema, undefined) ?? combineExamples(schema);
  let subschema = schema;
  let nearest: SchemaExample | undefined;
  let key: string | undefined;
  for (const segment of segments) {
    const name = jsonPatch.unescapePathComponent(segment);
    subschema = getSubschema(subschema, name);
    if (!isRecord(subschema)) return undefined;
    const isArrayIndex = /^\d+$/.test(name);
    if (!isArrayIndex) key = name;
    nearest = getExample(subschema, key) ?? nearest;
  }
  return nearest;
}

function getSubschema(schema: unknown, name: string): unknown {
  if (!isRecord(schema)) return undefined;
  const { properties, items, additionalProperties } = schema;
  if (isRecord(properties) && Object.hasOwn(properties, name)) return properties[name];
  return isRecord(items) ? items : additionalProperties;
}

/** Returns an example with all required keys, if each of them has an example. */
function combineExamples(schema: unknown): SchemaExample | undefined {
  const { required } = isRecord(schema) ? schema : {};
  if (!Array.isArray(required) || required.length === 0) return undefined;
  const entries = required.map((key: string) => [key, getExample(getSubschema(schema, key), key)?.value]);
  if (entries.some(([, value]) => value === undefined)) return undefined;
  return { key: undefined, value: Object.fromEntries(entries) as unknown };
}

function getExample(schema: unknown, key: string | undefined): SchemaExample | undefined {
  const examples = isRecord(schema) ? schema["examples"] : undefined;
  if (!Array.isArray(examples) || examples.length === 0) return undefined;
  return { key, value: examples[0] as unknown };
}
