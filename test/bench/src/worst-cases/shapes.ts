/** The kinds of padding. They're built as JSON text, because their objects would fill this process's heap too. */
import { isRecord } from "@gatewright/core/k8s";

export type FieldType = "map" | "list" | "string";

export interface ShapeContext {
  /** The value that the padding replaces. */
  readonly original: unknown;
  /** A letter that makes the keys and strings differ from those of another padding. */
  readonly salt: string;
  readonly depth: number;
  readonly maxStringLength: number;
}

export interface Shape {
  /** The types of the fields that get this shape. A field that no sample has can be of any type. */
  readonly types: readonly FieldType[];
  /** For a single string, the characters of each unit. */
  readonly unitLength?: number;
  /** Returns JSON text with `count` units, which all have the same size. */
  build(count: number, context: ShapeContext): string;
}

const join = (count: number, unit: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => unit(index)).join();

/** Returns a different word of six letters and digits for each index. */
const toWord = (index: number, salt: string) => salt + index.toString(36).padStart(5, "0");

type Unit = (word: string, context: ShapeContext) => string;

const list = (types: Shape["types"], item: Unit): Shape => ({
  types,
  build: (count, context) => `[${join(count, (index) => item(toWord(index, context.salt), context))}]`,
});

/** Keeps the original entries, which can be what makes a plugin read the others. */
const map = (types: Shape["types"], entry: Unit): Shape => ({
  types,
  build(count, context) {
    const original = isRecord(context.original) ? JSON.stringify(context.original).slice(1, -1) : "";
    return `{${original && `${original},`}${join(count, (index) => entry(toWord(index, context.salt), context))}}`;
  },
});

/** Ends with a character that makes anchored patterns fail as late as possible. */
const repeated = (types: Shape["types"], unit: string): Shape => ({
  types,
  unitLength: (JSON.parse(`"${unit}"`) as string).length,
  build: (count, { salt }) => `"${unit.repeat(count)}${salt}!"`,
});

/** Returns the first item of the original list as text, with a word added to its strings. */
function copyItem(word: string, { original }: ShapeContext): string {
  const item: unknown = Array.isArray(original) ? original[0] : undefined;
  if (typeof item === "string") return JSON.stringify(item + word);
  // Only the top level changes, so that quantities stay valid.
  return JSON.stringify(item ?? { name: "" }, function (this: unknown, _key, value: unknown) {
    return typeof value === "string" && (this === item || item === undefined) ? value + word : value;
  });
}

export const shapes: Readonly<Record<string, Shape>> = {
  "wide-map": map(["map"], (word) => `"${word}":"1"`),
  "numeric-map": map(["map"], (word) => `"${1e9 + (Number.parseInt(word, 36) % 1e9)}":"1"`),
  "deep-nesting": map(["map"], (word, { depth }) => `"${word}":${'{"a":'.repeat(depth)}0${"}".repeat(depth)}`),
  // One character outside of Latin-1 doubles the memory of a string.
  "long-strings": map(["map"], (word, { maxStringLength }) => `"${word}":"€${"a".repeat(maxStringLength - 3)}"`),
  "empty-items": list(["list", "map"], () => "{}"),
  "many-items": list(["list"], copyItem),
  // Each of these objects gets its own hidden class in V8.
  "unique-keys": list(["list"], (word) => `{"${word}":0}`),
  // A copy that is made key by key takes 12 KB.
  "numeric-keys": list(["list"], () => '{"1023":0}'),
  "short-strings": list(["list", "string"], (word) => `"${word}"`),
  "long-string": repeated(["string", "map", "list"], "a"),
  digits: repeated(["string"], "1"),
  separators: repeated(["string"], "a./:-@ "),
  // Go escapes each `<` as six bytes.
  escapes: repeated(["string"], "\\u003c"),
  words: {
    types: ["string"],
    unitLength: 7,
    build: (count, { salt }) => `"${join(count, (index) => toWord(index, salt))}"`,
  },
};

/** Returns the shapes for a field that has this value in a sample. */
export function listShapes(original: unknown): string[] {
  if (original === undefined) return ["wide-map", "empty-items", "short-strings", "long-string"];
  const type = Array.isArray(original) ? "list" : isRecord(original) ? "map" : "string";
  return Object.keys(shapes).filter((name) => shapes[name]?.types.includes(type));
}
