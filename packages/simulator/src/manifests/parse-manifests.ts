import { isRecord } from "@gatewright/core/k8s";
import { asArray, asObject, asString, getPath } from "../objects/unstructured.ts";
import type { SourceObject } from "../objects/source-object.ts";
import jsonPatch from "fast-json-patch";
import {
  type Alias,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  parseAllDocuments,
  type Scalar,
  visit,
} from "yaml";

const TEMPLATE_HINT = "Render templates first: helm template CHART";

/** Maximum depth at which objects of `kind: List` are split into their items. */
const DEEPEST_LIST = 4;

/** A position in a file. Lines and columns start at 1. @internal */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** A manifest that cannot be read, or a kustomization that cannot be built. @internal */
export interface FileError {
  readonly message: string;
  readonly place: Place;
}

/** Thrown for text that is not valid YAML, or not a Kubernetes object. @internal */
export class ManifestError extends Error implements FileError {
  readonly place: Place;

  constructor(message: string, place: Place) {
    super(message);
    this.place = place;
  }
}

interface DocumentText {
  readonly file: string;
  readonly text: string;
  /** Number of the first line in the file. */
  readonly line: number;
}

interface ParsedDocument {
  readonly root: Node | null;
  readonly anchors: ReadonlyMap<Alias, Node | undefined>;
  toPlace(offset: number): Place;
}

/**
 * Parses all documents in a YAML or JSON text, with their positions. The values are the same as in kubectl.
 *
 * @throws ManifestError
 * @internal
 */
export function parseManifests(file: string, text: string): SourceObject[] {
  return (splitJson(file, text) ?? splitYaml(file, text)).flatMap((source) => {
    const document = parseDocument(source);
    // For the output of `helm template`, the position is the path of the template, without a line.
    const template = file === "-" ? findTemplate(source.text) : undefined;
    return expand({
      object: toValue(document),
      file: template ?? file,
      placeOf(pointer) {
        if (template !== undefined) return undefined;
        const { line, column } = findPlace(document, pointer);
        return { line, column };
      },
    });
  });
}

const countLines = (text: string) => text.split("\n").length - 1;

/** Splits a sequence of JSON objects, which needs no separators. Returns undefined for other texts. */
function splitJson(file: string, text: string): DocumentText[] | undefined {
  if (!/^\s*\{/.test(text)) return undefined;
  const documents: DocumentText[] = [];
  let [depth, start, line] = [0, 0, 1];
  for (const { 0: token, index } of text.matchAll(/"(?:[^"\\]|\\.)*"|[{}]/g)) {
    if (token === "{") depth++;
    if (token !== "}" || --depth > 0) continue;
    const own = text.slice(start, index + 1);
    if (!isJson(own)) return undefined;
    documents.push({ file, text: own, line });
    start = index + 1;
    line += countLines(own);
  }
  return text.slice(start).trim() === "" ? documents : undefined;
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Splits a text at lines that contain only `---` and a comment, as kubectl does. */
function splitYaml(file: string, text: string): DocumentText[] {
  const documents: DocumentText[] = [];
  let [start, line] = [0, 1];
  for (const { 0: separator, 1: rest = "", index } of text.matchAll(/^---(.*)/gm)) {
    const own = text.slice(start, index);
    documents.push({ file, text: own, line });
    start = index + separator.length;
    line += countLines(own);
    if (!/^\s*(?:#|$)/.test(rest)) {
      const message = "invalid Kubernetes YAML: --- must be on a line by itself";
      throw new ManifestError(message, { file, line, column: 1 });
    }
  }
  return [...documents, { file, text: text.slice(start), line }];
}

function parseDocument({ file, text, line: firstLine }: DocumentText, isIndented = false): ParsedDocument {
  const lineCounter = new LineCounter();
  const toPlace = (offset: number): Place => {
    const { line, col } = lineCounter.linePos(offset);
    return { file, line: firstLine + Math.max(line, 1) - 1, column: Math.max(col, 1) };
  };
  // The schema `failsafe` leaves all scalars as text. `resolveScalar` converts them as kubectl does.
  const documents = parseAllDocuments(text, {
    version: "1.1",
    schema: "failsafe",
    resolveKnownTags: false,
    uniqueKeys: false,
    prettyErrors: false,
    logLevel: "error",
    strict: false,
    lineCounter,
  });
  // kubectl ignores everything after the end of the first document (`...`).
  const [document] = "empty" in documents ? [] : documents;
  const [error] = document?.errors ?? [];
  if (error !== undefined) {
    const indented = /MISSING_CHAR|BAD_INDENT/.test(error.code) ? indentValues(text) : text;
    if (!isIndented && indented !== text) {
      return parseDocument({ file, text: indented, line: firstLine }, true);
    }
    const hint = text.includes("{{") ? `. ${TEMPLATE_HINT}` : "";
    throw new ManifestError(`invalid YAML: ${error.message}${hint}`, toPlace(error.pos[0]));
  }
  const root = document?.contents ?? null;
  const anchors = new Map<Alias, Node | undefined>();
  if (text.includes("*")) {
    const byName = new Map<string, Node>();
    visit(root, {
      Node(_, node) {
        if (isAlias(node)) anchors.set(node, byName.get(node.source));
        else if (node.anchor !== undefined) byName.set(node.anchor, node);
      },
    });
  }
  return { root, anchors, toPlace };
}

/** Matches the key of a value, or the dash of a list item, before a block scalar, a quote or a bracket. */
const VALUE = /^( *(?:- +)*)(?:(?:"[^"\n]*"|'[^'\n]*'|[^\s"'#[{-][^\n#]*?): +)?(?:([|>]).*|(?=["'[{]))/gm;

/**
 * Indents all values in quotes or brackets that have several lines. kubectl accepts such lines without indentation, but
 * the YAML library does not.
 */
function indentValues(text: string): string {
  let [indented, end] = ["", 0];
  for (const { 0: start, 1: parent = "", 2: isBlock, index } of text.matchAll(VALUE)) {
    // This is inside of the last value.
    if (index < end) continue;
    const offset = index + start.length;
    const rest = text.slice(offset);
    const pattern = isBlock ? new RegExp(`^(?:\\n(?: {${parent.length + 1}}.*| *$))*`, "m") : QUOTED;
    const value = pattern.exec(rest)?.[0] ?? rest.slice(0, findBracket(rest));
    indented += text.slice(end, offset);
    indented += isBlock ? value : value.replaceAll("\n", `\n${" ".repeat(100)}`);
    end = offset + value.length;
  }
  return indented + text.slice(end);
}

const QUOTED = /^(?:'(?:[^']|'')*'|"(?:[^"\\]|\\[^])*")/;

/** Returns the length of a list or map in brackets. */
function findBracket(text: string): number {
  let depth = 0;
  for (const { 0: token, index } of text.matchAll(/'[^']*'|"(?:[^"\\]|\\.)*"|#.*|[[\]{}]/g)) {
    if (token === "[" || token === "{") depth++;
    if ((token === "]" || token === "}") && --depth === 0) return index + 1;
  }
  return 0;
}

/** Returns the value of a document. Source: go.yaml.in/yaml/v2/decode.go and sigs.k8s.io/yaml/yaml.go */
function toValue({ root, anchors, toPlace }: ParsedDocument): unknown {
  const expanding = new Set<Node>();
  let [nodes, copies] = [0, 0];
  const fail = (message: string, node: unknown): never => {
    const offset = (node as Node | null)?.range?.[0] ?? 0;
    throw new ManifestError(`invalid Kubernetes YAML: ${message}`, toPlace(offset));
  };
  const convert = (node: unknown): unknown => {
    nodes++;
    if (expanding.size > 0) copies++;
    if (isAlias(node)) return convertAlias(node);
    if (isMap(node)) return Object.fromEntries(addEntries(new Map(), node));
    if (isSeq(node)) return node.items.map(convert);
    const value = isScalar(node) ? resolveScalar(node) : null;
    return Number.isNaN(value) ? fail("this number cannot be represented in JSON", node) : value;
  };
  const convertAlias = (alias: Alias): unknown => {
    const target = anchors.get(alias);
    if (target === undefined) return fail(`there is no anchor &${alias.source}`, alias);
    if (expanding.has(target)) return fail(`the anchor &${alias.source} contains itself`, alias);
    // Nested aliases can expand a small text to gigabytes.
    if (copies > 400_000 || (nodes > 1000 && copies > 0.99 * nodes)) fail("too many aliases", alias);
    expanding.add(target);
    const value = convert(target);
    expanding.delete(target);
    return value;
  };
  const addEntries = (entries: Map<string, unknown>, node: unknown): Map<string, unknown> => {
    const map = isAlias(node) ? anchors.get(node) : node;
    if (!isMap(map)) return fail("<< needs a map, or a list of maps", node);
    for (const { key, value } of map.items) {
      if (isScalar(key) && key.source === "<<" && key.type === "PLAIN") {
        // The first maps of a list have priority.
        const merged = isSeq(value) ? value.items.toReversed() : [value];
        for (const source of merged) addEntries(entries, source);
      } else entries.set(convertKey(key), convert(value));
    }
    return entries;
  };
  const convertKey = (node: unknown): string => {
    const key = convert(node);
    if (typeof key === "string") return key;
    if (typeof key === "number" || typeof key === "boolean") return String(key);
    // `{{ .Values.name }}` is a map with a map as its key.
    return fail(`a key must be a string, not a map, a list or null. ${TEMPLATE_HINT}`, node);
  };
  return convert(root);
}

const WORDS: readonly (readonly [value: unknown, words: RegExp])[] = [
  [true, /^(?:y|Y|yes|Yes|YES|true|True|TRUE|on|On|ON)$/],
  [false, /^(?:n|N|no|No|NO|false|False|FALSE|off|Off|OFF)$/],
  [null, /^(?:~|null|Null|NULL|)$/],
  // JSON has no infinite numbers.
  [Number.NaN, /^(?:[-+]?\.(?:inf|Inf|INF)|\.(?:nan|NaN|NAN))$/],
];
const INTEGER = /^([-+]?)(?:0o?(?<octal>[0-7]+)|(?<other>0x[\da-f]+|0b[01]+|0|[1-9]\d*))$/i;
const FLOAT = /^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:e[-+]?\d+)?$/i;

/**
 * Returns the value of a scalar. For example, the value of `yes` is true, and the value of `0644` is 420. Source:
 * go.yaml.in/yaml/v2/resolve.go
 */
function resolveScalar({ source: text = "", type, tag }: Scalar): unknown {
  if (tag === "tag:yaml.org,2002:binary") return Buffer.from(text, "base64").toString();
  const isTyped = /^tag:yaml\.org,2002:(?:int|float|bool|null)$/.test(tag ?? "");
  if (!isTyped && (tag !== undefined || type !== "PLAIN")) return text;
  const word = WORDS.find(([, words]) => words.test(text));
  if (word !== undefined) return word[0];
  const plain = text.replaceAll(/^[-+\d]/.test(text) ? /_/g : /(?<=\d)_(?=\d)/g, "");
  const [, sign, octal, other] = INTEGER.exec(plain) ?? [];
  const integer = Number(octal === undefined ? other : `0o${octal}`);
  if (integer < 2 ** 64) return sign === "-" ? -integer : integer;
  const float = FLOAT.test(plain) ? Number(plain) : Number.NaN;
  return Number.isFinite(float) ? float : text;
}

/**
 * Returns the position of the field at a JSON pointer. For a missing field, returns the position of its nearest
 * existing parent.
 */
function findPlace({ root, anchors, toPlace }: ParsedDocument, pointer: string): Place {
  let node: unknown = root;
  let offset = root?.range?.[0] ?? 0;
  for (const part of pointer.split("/").slice(1)) {
    const name = jsonPatch.unescapePathComponent(part);
    if (isAlias(node)) node = anchors.get(node);
    if (isSeq(node)) node = node.items[Number(name)];
    else if (isMap(node)) {
      // If a key is duplicated, the last value counts.
      const pair = node.items.findLast(({ key }) => isScalar(key) && String(resolveScalar(key)) === name);
      node = pair?.value;
    } else break;
    const start = (node as Node | null | undefined)?.range?.[0];
    if (start === undefined) break;
    offset = start;
  }
  return toPlace(offset);
}

/**
 * Returns the path of a Helm template from the comment that `helm template` writes above its output:
 * `# Source: shop/templates/deployment.yaml`.
 */
function findTemplate(text: string): string | undefined {
  return /^\s*(?:#.*[\r\n]\s*)*?# Source: (.*\S)/.exec(text)?.[1];
}

/** Returns the object of a document. If the object is a List, returns the items of the List. */
function expand(source: SourceObject, depth = 0): SourceObject[] {
  const { object, placeOf } = source;
  if (object === null) return [];
  const { apiVersion, items } = asObject(object);
  const kind = asString(getPath(object, "kind")) ?? "";
  const isList = kind.endsWith("List") && Array.isArray(items) && depth < DEEPEST_LIST;
  // An empty list of one kind, such as a `NamespaceList`, stays: it says that no such objects exist.
  if (!isList || (kind !== "List" && items.length === 0)) return [source];
  // In a list of one kind, the API server leaves out `apiVersion` and `kind` of the items.
  const type = kind === "List" ? {} : { apiVersion, kind: kind.slice(0, -"List".length) };
  return asArray(items).flatMap((item, index) => {
    const place = (pointer: string) => placeOf?.(`/items/${index}${pointer}`);
    const object = isRecord(item) ? { ...type, ...item } : item;
    return expand({ ...source, object, placeOf: place }, depth + 1);
  });
}
