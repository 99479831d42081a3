import { EVENT_ID, type Event, getScalarValue, SCALAR_STYLE, type ScalarEvent } from "js-yaml";

/** Matches everything between the end of a node and the `|` or `>` of the block scalar that follows it. */
const BEFORE_BLOCK_SCALAR = /(?:#.*|[^#|>])*/y;
/** Matches everything between the end of a node and an empty value: its `:` or `-`, and the spaces after that. */
const BEFORE_EMPTY_VALUE = /(?:#.*\r?\n|[\s"'\]}])*[:-][ \t]*|/y;

/** Where a node starts in its document. Lines and columns start at 0. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

export interface Scalar extends Position {
  readonly kind: "scalar";
  readonly text: string;
  /** Whether the scalar has neither quotes nor a block indicator. */
  readonly isPlain: boolean;
  /** In its short form, such as `!!int`. */
  readonly tag: string | undefined;
}

export interface Collection extends Position {
  readonly kind: "map" | "list";
  /** In a map, keys alternate with their values. */
  readonly children: Node[];
}

export interface Alias extends Position {
  readonly kind: "alias";
  readonly name: string;
  /** The closest preceding node with that anchor. */
  readonly target: Node | undefined;
}

export type Node = Scalar | Collection | Alias;

/** Returns the root of the first document in a parser's events. The library's own tree has no positions. */
export function toSyntaxTree(text: string, events: readonly Event[]): Node | undefined {
  const anchors = new Map<string, Node>();
  const roots: Node[] = [];
  const parents: Node[][] = [];
  let siblings = roots;
  let previousEnd = 0;
  let line = 0;
  let lineStart = 0;
  let lineEnd = text.indexOf("\n");
  const advanceTo = (offset: number): number => {
    while (lineEnd !== -1 && lineEnd < offset) {
      line++;
      lineStart = lineEnd + 1;
      lineEnd = text.indexOf("\n", lineStart);
    }
    return offset - lineStart;
  };

  for (const event of events) {
    if (event.type === EVENT_ID.DOCUMENT) continue;
    if (event.type === EVENT_ID.POP) {
      siblings = parents.pop() ?? roots;
      continue;
    }
    const anchor = event.anchorStart === -1 ? undefined : text.slice(event.anchorStart, event.anchorEnd);
    let node: Node;
    if (event.type === EVENT_ID.ALIAS) {
      const column = advanceTo(event.anchorStart - "*".length);
      node = { kind: "alias", line, column, name: anchor ?? "", target: anchors.get(anchor ?? "") };
      previousEnd = event.anchorEnd;
    } else if (event.type === EVENT_ID.SCALAR && event.style === SCALAR_STYLE.PLAIN && text[event.valueStart] === "*") {
      // `maskDocument` has turned this alias into a scalar.
      const column = advanceTo(event.valueStart);
      const name = text.slice(event.valueStart + "*".length, event.valueEnd);
      node = { kind: "alias", line, column, name, target: anchors.get(name) };
      previousEnd = event.valueEnd;
    } else if (event.type === EVENT_ID.SCALAR) {
      const start = findStart(text, event, previousEnd);
      const column = advanceTo(start);
      const isPlain = event.style === SCALAR_STYLE.PLAIN;
      node = { kind: "scalar", line, column, text: getText(text, event), isPlain, tag: getTag(text, event) };
      previousEnd = Math.max(start, event.valueEnd);
    } else {
      const column = advanceTo(event.start);
      node = { kind: event.type === EVENT_ID.MAPPING ? "map" : "list", line, column, children: [] };
      previousEnd = event.start;
    }
    if (anchor !== undefined && node.kind !== "alias") anchors.set(anchor, node);
    siblings.push(node);
    if (node.kind === "map" || node.kind === "list") {
      parents.push(siblings);
      siblings = node.children;
    }
  }
  return roots[0];
}

/** Returns the content of a scalar. Unlike the library, kubectl accepts `\'` between double quotes. */
function getText(text: string, event: ScalarEvent): string {
  if (event.style !== SCALAR_STYLE.DOUBLE_QUOTED) return getScalarValue(text, event);
  const content = text
    .slice(event.valueStart, event.valueEnd)
    .replaceAll(/\\./g, (match) => (match === "\\'" ? "'" : match));
  return getScalarValue(content, { ...event, valueStart: 0, valueEnd: content.length });
}

/** Returns the offset of a scalar with its quote or block indicator. The event only has the offset of the content. */
function findStart(text: string, { style, valueStart, anchorEnd, tagEnd }: ScalarEvent, previousEnd: number): number {
  if (style === SCALAR_STYLE.SINGLE_QUOTED || style === SCALAR_STYLE.DOUBLE_QUOTED) return valueStart - 1;
  if (style === SCALAR_STYLE.PLAIN && valueStart !== -1) return valueStart;
  const propertiesEnd = Math.max(anchorEnd, tagEnd);
  if (style === SCALAR_STYLE.PLAIN && propertiesEnd !== -1) return propertiesEnd;
  const pattern = style === SCALAR_STYLE.PLAIN ? BEFORE_EMPTY_VALUE : BEFORE_BLOCK_SCALAR;
  pattern.lastIndex = Math.max(previousEnd, propertiesEnd);
  pattern.test(text);
  return pattern.lastIndex;
}

function getTag(text: string, { tagStart, tagEnd }: ScalarEvent): string | undefined {
  if (tagStart === -1) return undefined;
  // Decode escapes such as `%69`, and shorten `!<tag:yaml.org,2002:int>`.
  return unescape(text.slice(tagStart, tagEnd)).replace(/^!<(?:tag:yaml\.org,2002:(.*)|!)>$/, (_, name) =>
    name === undefined ? "!" : `!!${name}`,
  );
}
