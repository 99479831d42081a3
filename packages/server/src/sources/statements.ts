/** Divides a source file into its top-level statements, with what each declares and uses. */
import type { AnyNode, ImportDeclaration, Program } from "acorn";
import { removeDeployment } from "./remove-deployment.ts";
import { formatNode, listChildren, parseSource, toName } from "./syntax-tree.ts";

/** Stands for all exports of a file. */
const ALL_EXPORTS = "*";

export interface Statement {
  /** The statement in a form that doesn't depend on its layout. */
  readonly code: string;
  /** `code` without the strings that name the image, if it has any. */
  readonly codeWithoutImage?: string;
  /** The variables that it declares, and `ALL_EXPORTS` if it exports them. Without any, the statement always counts. */
  readonly declares: readonly string[];
  readonly uses: ReadonlySet<string>;
  readonly imports: readonly { readonly specifier: string; readonly name: string }[];
}

/**
 * Returns a file's statements, without the configuration's `deployment` key.
 *
 * @throws if the file can't be parsed
 */
export function parseStatements(text: string, path: string, image: string | undefined): Statement[] {
  const program = parseSource(text, path);
  removeDeployment(program);
  // A file of settings can have the image, its tag or its digest beside the options of plugins.
  const imageParts = image === undefined ? [] : [image, ...(image.match(/(?<=:)[\w.-]+(?=@|$)|(?<=@).+/g) ?? [])];
  // Formatters sort imports.
  const imports = program.body
    .flatMap((node) => (node.type === "ImportDeclaration" ? splitImport(node) : []))
    .sort((a, b) => (a.code < b.code ? -1 : 1));
  const others = program.body.filter(({ type }) => type !== "ImportDeclaration" && type !== "EmptyStatement");
  return [...imports, ...others.map((node) => toStatement(node, imageParts))];
}

/** Returns one statement for each imported name. */
function splitImport({ source, specifiers }: ImportDeclaration): Statement[] {
  const specifier = String(source.value);
  const create = (name: string, declares: string[]): Statement => ({
    code: JSON.stringify([specifier, name, declares]),
    declares,
    uses: new Set(),
    imports: [{ specifier, name }],
  });
  if (specifiers.length === 0) return [create(ALL_EXPORTS, [])];
  return specifiers.map((node) => {
    if (node.type === "ImportSpecifier") return create(toName(node.imported), [node.local.name]);
    return create(node.type === "ImportDefaultSpecifier" ? "default" : ALL_EXPORTS, [node.local.name]);
  });
}

function toStatement(statement: Program["body"][number], imageParts: readonly string[]): Statement {
  const nodes = listNodes(statement);
  const hasImage = nodes.some((node) => node.type === "Literal" && imageParts.includes(String(node.value)));
  return {
    code: formatNode(statement),
    ...(hasImage && { codeWithoutImage: formatNode(statement, imageParts) }),
    declares: listDeclared(statement),
    uses: new Set(listIdentifiers(nodes)),
    imports: nodes
      .map(findSource)
      .flatMap((source) => (source?.type === "Literal" ? { specifier: String(source.value), name: ALL_EXPORTS } : [])),
  };
}

function listDeclared(node: AnyNode): string[] {
  switch (node.type) {
    case "ExportNamedDeclaration":
      return node.declaration ? [ALL_EXPORTS, ...listDeclared(node.declaration)] : [];
    case "VariableDeclaration":
      return listIdentifiers(node.declarations.flatMap(({ id }) => listNodes(id)));
    case "FunctionDeclaration":
      return node.id ? [node.id.name] : [];
    default:
      return [];
  }
}

/** Returns the argument of `import()`, `require()` or `export … from`. */
function findSource(node: AnyNode): AnyNode | null | undefined {
  if ("source" in node) return node.source;
  const isRequire =
    node.type === "CallExpression" && node.callee.type === "Identifier" && node.callee.name === "require";
  return isRequire ? node.arguments[0] : undefined;
}

function listNodes(root: AnyNode): AnyNode[] {
  const nodes = [root];
  for (const node of nodes) nodes.push(...listChildren(node));
  return nodes;
}

function listIdentifiers(nodes: readonly AnyNode[]): string[] {
  return nodes.flatMap((node) => (node.type === "Identifier" ? node.name : []));
}
