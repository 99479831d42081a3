/** Parses a source file, and reduces its syntax tree to what neither a formatter nor a secret affects. */
import { stripTypeScriptTypes } from "node:module";
import { type AnyNode, type Identifier, type Literal, type Program, parse } from "acorn";

/** Fields that only describe how a node was written. */
const LAYOUT_FIELDS = new Set(["start", "end", "shorthand"]);
const CREDENTIAL_NAME =
  /(?:pass(?:word|wd|phrase)|token|authorization|(?:api|secret|private)[-_]?key|client[-_]?secret)$/i;
const URL_CREDENTIALS = /(?<=:\/\/)[^\s/@]+@/g;

/**
 * Parses JavaScript, TypeScript, or JSON as a module's default export.
 *
 * @throws if Node.js couldn't run the file as an ES module without a compiler
 */
export function parseSource(text: string, path: string): Program {
  if (path.endsWith(".json")) return parseSource(`export default ${text}`, "");
  return parse(/\.[cm]?ts$/.test(path) ? stripTypes(text) : text, { ecmaVersion: "latest", sourceType: "module" });
}

function stripTypes(text: string): string {
  // Node.js warns that the function is experimental, although it has just loaded these files with the same code.
  const { emitWarning } = process;
  process.emitWarning = () => {};
  try {
    return stripTypeScriptTypes(text);
  } finally {
    process.emitWarning = emitWarning;
  }
}

function isNode(value: unknown): value is AnyNode {
  return typeof (value as AnyNode | null | undefined)?.type === "string";
}

/** Returns the nodes directly below a node, except for property names, which refer to no variable. */
export function listChildren(node: AnyNode): AnyNode[] {
  const name = "computed" in node && !node.computed && ("key" in node ? node.key : node.property);
  const children: AnyNode[] = [];
  for (const value of Object.values(node)) {
    if (Array.isArray(value)) children.push(...value.filter(isNode));
    else if (isNode(value) && value !== name) children.push(value);
  }
  return children;
}

/** Returns the name that a property or a variable declares, unless it's computed. */
export function getName(node: AnyNode): string | undefined {
  if (node.type === "VariableDeclarator") return node.id.type === "Identifier" ? node.id.name : undefined;
  return "computed" in node && "key" in node && !node.computed ? toName(node.key as Identifier | Literal) : undefined;
}

export function toName(node: Identifier | Literal): string {
  return node.type === "Literal" ? String(node.value) : node.name;
}

/**
 * Returns a text that is the same for nodes that only differ in layout, or in strings that look like credentials.
 *
 * @param ignored - other strings to leave out
 */
export function formatNode(node: AnyNode, ignored: readonly string[] = []): string {
  if (node.type === "EmptyStatement") return "";
  if (node.type === "TemplateElement") return formatString(node.value.raw);
  if (isString(node)) return ignored.includes(node.value) ? "string" : formatString(node.value);
  if (node.type === "Literal") return `{${node.regex ? node.raw : String(node.value)}}`;
  const name = getName(node);
  const isCredential = name !== undefined && CREDENTIAL_NAME.test(name);
  const format = (value: unknown): string => {
    if (Array.isArray(value)) return value.map((item) => (item ? format(item) : "hole,")).join("");
    if (!isNode(value)) return value ? JSON.stringify(value) : "";
    return isCredential && isString(value) ? "" : formatNode(value, ignored);
  };
  let text = "";
  for (const field of Object.keys(node).sort()) {
    if (LAYOUT_FIELDS.has(field)) continue;
    const value = format(field === "key" ? (name ?? node[field as never]) : node[field as never]);
    // The CLI and the server can have different versions of the parser, which add empty fields for new syntax.
    if (value !== "") text += `${field}:${value} `;
  }
  return `{${text}}`;
}

function isString(node: AnyNode): node is Literal & { value: string } {
  return node.type === "Literal" && typeof node.value === "string";
}

function formatString(text: string): string {
  return JSON.stringify(text.replace(URL_CREDENTIALS, ""));
}
