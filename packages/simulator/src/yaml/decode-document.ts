import { toCompactObject } from "@gatewright/core/k8s";
import { decodeBase64 } from "../objects/base64.ts";
import { ManifestError, TEMPLATE_HINT } from "./manifest-error.ts";
import type { ParsedDocument } from "./parse-document.ts";
import type { Alias, Collection, Node, Scalar } from "./syntax-tree.ts";

// Limits on alias expansion, without which nested aliases could turn a small text into gigabytes.
const MAX_ALIASED_NODES = 400_000;
const MAX_ALIASED_RATIO = 0.99;
const MIN_NODES_FOR_RATIO = 1000;

const KEYWORDS: ReadonlyMap<string, unknown> = new Map([
  ...toKeywords(true, "y Y yes Yes YES true True TRUE on On ON"),
  ...toKeywords(false, "n N no No NO false False FALSE off Off OFF"),
  ...toKeywords(null, "~ null Null NULL"),
  ["", null],
  // JSON has neither infinity nor NaN, so map both to NaN, which the decoder rejects.
  ...toKeywords(Number.NaN, ".inf .Inf .INF +.inf +.Inf +.INF -.inf -.Inf -.INF .nan .NaN .NAN"),
]);
const MAX_KEYWORD_LENGTH = "false".length;
const NUMBER_START = /^[-+.\d]/;
/** Matches integers such as `0644` and `0o644` (octal), or `0xff`, `0b11` and `-12`. */
const INTEGER = /^([-+]?)(?:0o?(?<octal>[0-7]+)|(?<other>0x[\da-f]+|0b[01]+|0|[1-9]\d*))$/i;
const FLOAT = /^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:e[-+]?\d+)?$/i;
/** Matches the explicit tags, such as `!!int`, with which even a quoted scalar isn't a string. */
const NON_STRING_TAG = /^!!(?:int|float|bool|null)$/;
const MERGE_TAG = /^(?:!|!!merge)$/;

type Entry = [key: string, value: unknown];

/**
 * Converts a document to the JSON value that kubectl would read.
 *
 * Source: go.yaml.in/yaml/v2/decode.go and sigs.k8s.io/yaml/yaml.go
 *
 * @throws ManifestError
 */
export function decodeDocument(document: ParsedDocument): unknown {
  return document.root === undefined ? null : new Decoder(document).decode(document.root);
}

class Decoder {
  readonly #document: ParsedDocument;
  /** The anchors that are being expanded. */
  readonly #expanding = new Set<Node>();
  #nodeCount = 0;
  #aliasedNodeCount = 0;

  constructor(document: ParsedDocument) {
    this.#document = document;
  }

  decode(node: Node): unknown {
    this.#countNode();
    if (node.kind === "alias") return this.#expandAlias(node, (target) => this.decode(target));
    if (node.kind === "map") return toCompactObject(this.#addEntries([], node));
    if (node.kind !== "scalar") return node.children.map((item) => this.decode(item));
    const value = resolveScalar(node);
    if (value === undefined) throw this.#createError("the value after !!binary is not base64", node);
    if (Number.isNaN(value)) throw this.#createError("this number cannot be represented in JSON", node);
    return value;
  }

  #countNode(): void {
    this.#nodeCount++;
    if (this.#expanding.size > 0) this.#aliasedNodeCount++;
  }

  /** Calls `read` with the node that an alias refers to, unless that's a cycle or exceeds the limits. */
  #expandAlias<Value>(alias: Alias, read: (target: Node) => Value): Value {
    const { target } = alias;
    if (target === undefined) throw this.#createError(`there is no anchor &${alias.name}`, alias);
    if (this.#expanding.has(target)) throw this.#createError(`the anchor &${alias.name} contains itself`, alias);
    const exceedsRatio =
      this.#nodeCount > MIN_NODES_FOR_RATIO && this.#aliasedNodeCount > MAX_ALIASED_RATIO * this.#nodeCount;
    if (this.#aliasedNodeCount > MAX_ALIASED_NODES || exceedsRatio) throw this.#createError("too many aliases", alias);
    this.#expanding.add(target);
    const value = read(target);
    this.#expanding.delete(target);
    return value;
  }

  /** Adds the entries of a YAML map to `entries`, including those of merge keys (`<<`). The last value of a key counts. */
  #addEntries(entries: Entry[], { children }: Collection): Entry[] {
    for (let index = 0; index < children.length; index += 2) {
      const key = children[index] as Node;
      const value = children[index + 1] as Node;
      if (isMergeKey(key)) {
        // Merge a list in reverse, because its earlier maps take precedence.
        const merged = value.kind === "list" ? value.children.toReversed() : [value];
        for (const source of merged) this.#merge(entries, source);
      } else {
        entries.push([this.#decodeKey(key), this.decode(value)]);
      }
    }
    return entries;
  }

  /** Adds the entries of one map after a merge key, or of the map that it refers to. */
  #merge(entries: Entry[], source: Node): void {
    this.#countNode();
    const addEntries = (map: Node) => {
      if (map.kind !== "map") throw this.#createError("<< needs a map, or a list of maps", source);
      this.#addEntries(entries, map);
    };
    if (source.kind === "alias") this.#expandAlias(source, addEntries);
    else addEntries(source);
  }

  #decodeKey(node: Node): string {
    const key = this.decode(node);
    if (typeof key === "string") return key;
    if (typeof key === "number" || typeof key === "boolean") return String(key);
    // Mention templates, because `{{ .Values.name }}` parses as a map whose key is a map.
    throw this.#createError(`a key must be a string, not a map, a list or null. ${TEMPLATE_HINT}`, node);
  }

  #createError(message: string, node: Node): ManifestError {
    return new ManifestError(`invalid Kubernetes YAML: ${message}`, this.#document.toPlace(node));
  }
}

function isMergeKey(key: Node): boolean {
  return key.kind === "scalar" && key.text === "<<" && (key.tag === undefined ? key.isPlain : MERGE_TAG.test(key.tag));
}

/**
 * Returns the value of a scalar. For example, the value of `yes` is true, and the value of `0644` is 420. Source:
 * go.yaml.in/yaml/v2/resolve.go
 */
export function resolveScalar({ text, isPlain, tag }: Scalar): unknown {
  if (tag === "!!binary") return decodeBase64(text);
  if (tag === undefined ? !isPlain : !NON_STRING_TAG.test(tag)) return text;
  if (text.length <= MAX_KEYWORD_LENGTH && KEYWORDS.has(text)) return KEYWORDS.get(text);
  return NUMBER_START.test(text) ? (parseNumber(text) ?? text) : text;
}

function toKeywords(value: unknown, spellings: string): Entry[] {
  return spellings.split(" ").map((spelling) => [spelling, value]);
}

function parseNumber(text: string): number | undefined {
  // Remove digit separators, as in `1_000`. In a number that starts with a dot, they're only valid between digits.
  const separators = /^[-+\d]/.test(text) ? /_/g : /(?<=\d)_(?=\d)/g;
  const plain = text.replaceAll(separators, "");
  const [, sign, octal, other] = INTEGER.exec(plain) ?? [];
  const integer = Number(octal === undefined ? other : `0o${octal}`);
  // Like Go, read an integer that overflows 64 bits as a float. Other text gives NaN, which also fails this check.
  if (integer < 2 ** 64) return sign === "-" ? -integer : integer;
  const float = FLOAT.test(plain) ? Number(plain) : Number.NaN;
  return Number.isFinite(float) ? float : undefined;
}
