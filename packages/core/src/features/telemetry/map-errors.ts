import { Stream } from "node:stream";
import { isError } from "../../diagnostics/errors.ts";
import { isContainer } from "../../json/values.ts";

/** The depth at which `mayHaveError` gives up, because the value could be circular. */
const MAX_PLAIN_DEPTH = 16;

/** Limits the search, because getters and `toJSON` can create objects without end. */
const MAX_OBJECTS = 100_000;

/** What a logger can print of an object. */
interface Content {
  readonly properties: readonly (readonly [string, unknown])[];
  /** The items of a Set, or the entries of a Map. */
  readonly items: readonly unknown[];
  /** The result of `toJSON`, if the object has that method. */
  readonly json?: { readonly value: unknown } | undefined;
}

/**
 * Replaces each error in a value that is about to be logged, at any depth. Copies only the objects that lead to an
 * error, and keeps their cycles and the results of their `toJSON`, so that everything else is logged as it would be.
 * @internal
 */
export function mapErrors(value: unknown, map: (error: Error) => unknown): unknown {
  return replaceErrors(value, map, readContent);
}

/** Like `mapErrors`, for a logger that writes JSON. Doesn't search what JSON leaves out, which can be a large cache. */
export function mapJsonErrors(value: unknown, map: (error: Error) => unknown): unknown {
  return replaceErrors(value, map, (object) => {
    const { properties, json } = readContent(object, { withItems: false });
    // pino ignores `toJSON` of a line's fields. JSON ignores it in the result of `toJSON`, which can be the object itself.
    const isReplaced = json !== undefined && object !== value && !(isContainer(json.value) && "toJSON" in json.value);
    return { properties: isReplaced ? [] : properties, items: [], json };
  });
}

function replaceErrors(value: unknown, map: (error: Error) => unknown, read: (object: object) => Content): unknown {
  if (!mayHaveError(value)) return value;
  const parents = new Map<object, object[]>([[value, []]]);
  const contents = new Map<object, Content>();
  const replacements = new Map<unknown, unknown>();
  // Both loops use a Map as a work queue, because iterating over it also visits the keys that are added on the way.
  for (const object of parents.keys()) {
    if (isError(object)) replacements.set(object, map(object));
    else if (contents.size === MAX_OBJECTS) replacements.set(object, "[Too many objects]");
    else {
      const content = read(object);
      contents.set(object, content);
      for (const child of listChildren(content)) {
        if (!parents.has(child)) parents.set(child, []);
        parents.get(child)?.push(object);
      }
    }
  }
  for (const replaced of replacements.keys()) {
    for (const parent of parents.get(replaced as object) ?? []) {
      if (!replacements.has(parent)) replacements.set(parent, createEmpty(parent));
    }
  }
  const replace = (child: unknown) => (replacements.has(child) ? replacements.get(child) : child);
  for (const [object, content] of contents) {
    if (replacements.has(object)) fill(replace(object) as object, content, replace);
  }
  return replace(value);
}

/** Rules out primitives and plain data quickly, because nearly all log lines have nothing else. */
function mayHaveError(value: unknown, depth = 0): value is object {
  if (!isContainer(value)) return false;
  try {
    const isArray = Array.isArray(value);
    if (!isArray && value.constructor !== Object) {
      // Skip streams: a socket leads to much of the process, and pino wouldn't recognize a copy of an HTTP request.
      return !(value instanceof Date || value instanceof Stream || ArrayBuffer.isView(value));
    }
    if (depth === MAX_PLAIN_DEPTH || value["toJSON"] !== undefined) return true;
    if (isArray) {
      for (const item of value) if (mayHaveError(item, depth + 1)) return true;
    } else {
      for (const key in value) if (mayHaveError(value[key], depth + 1)) return true;
    }
  } catch {
    // Leave an unreadable object, such as a revoked proxy, to the logger, which can't serialize it either.
  }
  return false;
}

function readContent(object: object, { withItems = true } = {}): Content {
  try {
    const { toJSON } = object as { toJSON?: unknown };
    return {
      properties: Object.entries(object),
      items: withItems && (object instanceof Map || object instanceof Set) ? [...object] : [],
      json: typeof toJSON === "function" ? { value: toJSON.call(object, "") } : undefined,
    };
  } catch {
    // A getter or `toJSON` has thrown, as it will for the logger.
    return { properties: [], items: [] };
  }
}

function listChildren({ properties, items, json }: Content): object[] {
  return [...properties.map(([, child]) => child), ...items, json?.value].filter((child) => mayHaveError(child));
}

/** Drops any other class, whose methods could fail on a copy without the private fields. */
function createEmpty(object: object): object {
  if (object instanceof Map) return new Map();
  if (object instanceof Set) return new Set();
  return Array.isArray(object) ? [] : {};
}

function fill(copy: object, { properties, items, json }: Content, replace: (child: unknown) => unknown): void {
  // Define the properties, because assigning `__proto__` would replace the prototype.
  for (const [key, child] of properties) {
    Object.defineProperty(copy, key, { value: replace(child), enumerable: true, writable: true, configurable: true });
  }
  if (json !== undefined) Object.defineProperty(copy, "toJSON", { value: () => replace(json.value) });
  for (const item of items) {
    if (copy instanceof Map) copy.set(...((item as unknown[]).map(replace) as [unknown, unknown]));
    else if (copy instanceof Set) copy.add(replace(item));
  }
}
