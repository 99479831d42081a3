import { ManifestError, parseManifests } from "@gatewright/simulator/manifests";
import { formatYaml } from "@gatewright/simulator/yaml";
import { structuredPatch } from "diff";
import { immutableJSONPatch, type JSONPatchOperation } from "immutable-json-patch";
import { isMap, isSeq, LineCounter, type ParsedNode, parseDocument, type Range, visit } from "yaml";

/** A denial, warning or error of a plugin, as the pages show it. */
export interface Finding {
  readonly plugin: string;
  /** `change`: a plugin in warn or audit mode would have changed the object. */
  readonly kind: "denial" | "warning" | "error" | "change";
  readonly message: string;
  /** Path of the field that is marked in the YAML: `spec.hostNetwork`. */
  readonly field?: string;
  /** Set if the finding has no effect on the request. */
  readonly enforcement?: "warn" | "audit";
}

export interface YamlLine {
  /** Indentation and dashes. */
  readonly indent: string;
  readonly key: string;
  /** The text after the key, or the whole line if it has no key. */
  readonly afterKey: string;
}

/** A changed part of a text. Each line begins with `+`, `-` or a space. */
export interface Hunk {
  readonly oldStart: number;
  readonly lines: readonly string[];
}

export { formatYaml as toYaml };

/**
 * Reads one YAML document as kubectl does. Returns null if it's empty.
 *
 * @throws Error with line and column
 */
export function parseYaml(text: string): unknown {
  try {
    const [first, ...others] = parseManifests("", text);
    if (others.length > 0) throw new Error(`expected one object, but found ${others.length + 1}`);
    return first?.object ?? null;
  } catch (cause) {
    if (!(cause instanceof ManifestError)) throw cause;
    throw new Error(`line ${cause.place.line}, column ${cause.place.column}: ${cause.message}`, { cause });
  }
}

/** Matches `[0]` or `["example.com/team"]` and captures the key inside, or matches a plain key such as `labels`. */
const PATH_SEGMENT = /\[["']?([^\]]*?)["']?\]|[^.[\]]+/g;

/** Splits a path such as `metadata.labels["example.com/team"]` into its keys. */
function parseField(field: string): string[] {
  return [...field.matchAll(PATH_SEGMENT)].map(([segment, bracketedKey]) => bracketedKey ?? segment);
}

export interface YamlListing {
  text: string;
  lines: YamlLine[];
  /** Returns the line index of a field, or of its nearest ancestor if the field is missing. */
  findLineIndex: (field: string) => number;
}

/** Serializes a value as YAML, and splits each line around its key for highlighting. */
export function toYamlLines(value: unknown): YamlListing {
  const text = formatYaml(value);
  const counter = new LineCounter();
  const document = parseDocument(text, {
    schema: "failsafe",
    lineCounter: counter,
    // Skip the check for duplicates, which would take a minute for 30,000 keys.
    uniqueKeys: false,
  });
  const keyColumnsByLine = new Map<number, [start: number, end: number]>();
  const toPosition = (offset: number) => {
    const { line, col } = counter.linePos(offset);
    return { line: line - 1, column: col - 1 };
  };
  visit(document, {
    Pair(_, { key }) {
      const [start, end] = getRange(key);
      const { line, column } = toPosition(start);
      keyColumnsByLine.set(line, [column, column + end - start]);
    },
  });
  const lines = text
    .replace(/\n$/, "")
    .split("\n")
    .map((line, index): YamlLine => {
      const [start, end] = keyColumnsByLine.get(index) ?? [0, 0];
      return { indent: line.slice(0, start), key: line.slice(start, end), afterKey: line.slice(end) };
    });

  return { text, lines, findLineIndex: (field) => toPosition(findOffset(document.contents, field)).line };
}

/** Returns the offsets of a node in the YAML text. The library types children as `unknown`, even in a parsed document. */
function getRange(node: unknown): Range {
  return (node as ParsedNode).range;
}

/** Returns the offset of a field in the YAML text, or that of its nearest ancestor if the field is missing. */
function findOffset(root: unknown, field: string): number {
  let node = root;
  let offset = 0;
  for (const segment of parseField(field)) {
    if (isMap(node)) {
      const pair = node.items.find(({ key }) => String(key) === segment);
      if (pair === undefined) break;
      offset = getRange(pair.key)[0];
      node = pair.value;
    } else if (isSeq(node)) {
      const item = node.items[Number(segment)];
      if (item === undefined) break;
      offset = getRange(item)[0];
      node = item;
    } else break;
  }
  return offset;
}

/** Applies a JSON Patch. Skips operations that fail, such as those on a secret that was removed from the record. */
export function applyPatch(object: unknown, patch: readonly { op: string; path: string }[]): unknown {
  return patch.reduce((result, change) => {
    try {
      // A recorded `op` is typed as any string. The library throws for an unknown one, which is then skipped too.
      return immutableJSONPatch(result, [change as JSONPatchOperation]);
    } catch {
      return result;
    }
  }, object);
}

/** Returns the hunks of a diff between the YAML of two objects, or `undefined` if there are too many changes. */
export function diffYaml(before: unknown, after: unknown): Hunk[] | undefined {
  const patch = structuredPatch("", "", formatYaml(before), formatYaml(after), "", "", {
    context: 3,
    // Give up on very different texts, because comparing them takes quadratic time.
    maxEditLength: 2000,
  });
  return patch?.hunks;
}
