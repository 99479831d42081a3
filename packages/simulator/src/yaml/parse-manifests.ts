import { asArray, asObject, asString, getPath, isRecord } from "@gatewright/core/k8s";
import jsonPatch from "fast-json-patch";
import type { SourceObject } from "../objects/source-object.ts";
import { decodeDocument, resolveScalar } from "./decode-document.ts";
import { type ParsedDocument, parseDocument } from "./parse-document.ts";
import { type DocumentText, splitDocuments } from "./split-documents.ts";
import type { Node } from "./syntax-tree.ts";

/** Maximum depth at which objects of `kind: List` are split into their items. */
const MAX_LIST_DEPTH = 4;

/**
 * Parses all documents in a YAML or JSON text, with their positions. The values are the same as in kubectl.
 *
 * @throws ManifestError
 * @internal
 */
export function parseManifests(file: string, text: string): SourceObject[] {
  return splitDocuments(file, text).flatMap((source) => {
    const document = parseDocument(source);
    // For the output of `helm template` on stdin (`-`), the position is the path of the template, without a line.
    const template = file === "-" ? findTemplate(source.text) : undefined;
    const locateField = createFieldLocator(source);
    return expandList(decodeDocument(document)).map(({ object, pointer }) => ({
      object,
      file: template ?? file,
      locate: template === undefined ? createLocator(locate(document, pointer), pointer, locateField) : noPosition,
    }));
  });
}

type Locate = (pointer: string) => { line: number; column: number };

// These functions are declared outside of `parseManifests`, where a closure would keep the syntax tree alive.
const noPosition = () => undefined;

function createLocator(start: ReturnType<Locate>, prefix: string, locateField: Locate): Locate {
  return (pointer) => (pointer === "" ? start : locateField(prefix + pointer));
}

/** Parses a document again on demand, because its syntax tree is large, and few objects need a field's position. */
function createFieldLocator(source: DocumentText): Locate {
  let cache: WeakRef<ParsedDocument> | undefined;
  return (pointer) => {
    const document = cache?.deref() ?? parseDocument(source);
    cache = new WeakRef(document);
    return locate(document, pointer);
  };
}

/**
 * Returns the position of the field at a JSON pointer. For a missing field, returns the position of its nearest
 * existing parent.
 */
function locate({ root, toPlace }: ParsedDocument, pointer: string): ReturnType<Locate> {
  let node = root;
  for (const part of pointer.split("/").slice(1)) {
    const child = findChild(node?.kind === "alias" ? node.target : node, jsonPatch.unescapePathComponent(part));
    if (child === undefined) break;
    node = child;
  }
  const { line, column } = toPlace(node ?? { line: 0, column: 0 });
  return { line, column };
}

function findChild(node: Node | undefined, name: string): Node | undefined {
  if (node?.kind === "list") return node.children[Number(name)];
  if (node?.kind !== "map") return undefined;
  // If a key is duplicated, the last value counts.
  const keyIndex = node.children.findLastIndex(
    (key, index) => index % 2 === 0 && key.kind === "scalar" && String(resolveScalar(key)) === name,
  );
  return keyIndex === -1 ? undefined : node.children[keyIndex + 1];
}

/**
 * Returns the path of a Helm template from the comment that `helm template` writes above its output:
 * `# Source: shop/templates/deployment.yaml`.
 */
function findTemplate(text: string): string | undefined {
  return /^\s*(?:#.*[\r\n]\s*)*?# Source: (.*\S)/.exec(text)?.[1];
}

/** Returns the objects of a document: none if it's empty, the items if it's a List, and otherwise itself. */
function expandList(object: unknown, pointer = "", depth = 0): { object: unknown; pointer: string }[] {
  if (object === null) return [];
  const { apiVersion, items } = asObject(object);
  const kind = asString(getPath(object, "kind")) ?? "";
  const isList = kind.endsWith("List") && Array.isArray(items) && depth < MAX_LIST_DEPTH;
  // Keep an empty typed list, such as a `NamespaceList`, because it declares that no such objects exist.
  if (!isList || (kind !== "List" && items.length === 0)) return [{ object, pointer }];
  // Restore `apiVersion` and `kind`, which the API server omits from the items of a typed list.
  const typeMeta = kind === "List" ? {} : { apiVersion, kind: kind.slice(0, -"List".length) };
  return asArray(items).flatMap((item, index) => {
    const typedItem = isRecord(item) ? { ...typeMeta, ...item } : item;
    return expandList(typedItem, `${pointer}/items/${index}`, depth + 1);
  });
}
