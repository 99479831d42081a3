/** Turns an ES module into a function, because the sandbox can evaluate a text, but can't import one. */
import type { ExportDefaultDeclaration, Identifier, Node, Program, Statement, StringLiteral } from "@babel/types";
import { CompileError } from "./compile-error.ts";
import { CORE, describeMissingModule } from "./imports.ts";
import { listNodes } from "./list-nodes.ts";

export type ModuleFunction = (host: {
  readonly core: object;
  /** Replaces `import()`. */
  readonly import: (name: string) => Promise<object>;
  /** Replaces `import.meta`. */
  readonly meta: object;
}) => Promise<{ default: unknown }>;

/** Names that the user's code is unlikely to have. */
const HOST = "$playgroundHost";
const DEFAULT = "$playgroundDefault";

/** The packages with Kubernetes' types that an exported project has. */
const KUBERNETES_TYPES = /^@gatewright\/kubernetes-types(?:\/|$)|^@kubernetes\/client-node$/;

interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/**
 * Returns the source of a `ModuleFunction` with the same line numbers.
 *
 * @throws CompileError if an import doesn't exist
 */
export function toFunction(code: string, program: Program, coreNames: readonly string[]): string {
  for (const statement of program.body) checkImports(statement, coreNames);
  // Declare the imports first, because they're hoisted.
  const imports = program.body.flatMap(toDeclarations).join("");
  const body = applyEdits(code, listNodes(program).flatMap(toEdits));
  const result = `{ default: ${findDefaultExport(program)} }`;
  return `(async function (${HOST}) {"use strict";${imports}${body}\n;return ${result};})`;
}

const getName = (node: Identifier | StringLiteral) => (node.type === "Identifier" ? node.name : node.value);

function checkImports(statement: Statement, coreNames: readonly string[]): void {
  if (!("source" in statement) || !statement.source) return;
  const { source, attributes } = statement;
  const specifiers = ("specifiers" in statement && statement.specifiers) || [];
  // Node.js keeps `import { type Pod }` as an empty import, which an exported project can resolve.
  if (specifiers.length === 0 && KUBERNETES_TYPES.test(source.value)) return;
  if (source.value !== CORE) {
    throw CompileError.at(source, `${describeMissingModule(source.value)} For types, write: import type { … }`);
  }
  if (attributes?.[0]) throw CompileError.at(attributes[0], `${CORE} can't be imported with attributes.`);
  for (const specifier of specifiers) {
    const name = getImportedName(specifier);
    if (name === undefined || coreNames.includes(name)) continue;
    const hint = name === "default" ? "Write: import { definePlugin }" : `For a type, write: import type { ${name} }`;
    throw CompileError.at(specifier, `The playground's ${CORE} has no export named "${name}". ${hint}`);
  }
}

/** Returns undefined for `* as name`. */
function getImportedName(specifier: Node): string | undefined {
  if (specifier.type === "ImportSpecifier") return getName(specifier.imported);
  if (specifier.type === "ExportSpecifier") return getName(specifier.local);
  return specifier.type === "ImportDefaultSpecifier" ? "default" : undefined;
}

function toDeclarations(statement: Statement): string[] {
  if (statement.type !== "ImportDeclaration") return [];
  return statement.specifiers.map((specifier) => {
    const name = getImportedName(specifier);
    return `const ${specifier.local.name} = ${HOST}.core${name === undefined ? "" : `.${name}`};`;
  });
}

/** Returns the variable that holds the default export. */
function findDefaultExport({ body }: Program): string {
  for (const statement of body) {
    if (statement.type === "ExportDefaultDeclaration") return getDeclaredName(statement) ?? DEFAULT;
    if (statement.type !== "ExportNamedDeclaration" || statement.source) continue;
    const specifier = statement.specifiers.find(({ exported }) => getName(exported) === "default");
    if (specifier?.type === "ExportSpecifier") return getName(specifier.local);
  }
  return "undefined";
}

function getDeclaredName({ declaration }: ExportDefaultDeclaration): string | undefined {
  const isDeclaration = declaration.type === "FunctionDeclaration" || declaration.type === "ClassDeclaration";
  return isDeclaration ? declaration.id?.name : undefined;
}

/** Returns the edits that remove a node's module syntax. Semicolons keep the neighboring statements apart. */
function toEdits(node: Node): Edit[] {
  const start = node.start ?? 0;
  const end = node.end ?? 0;
  if (node.type === "Program" && node.interpreter) return [{ start: 0, end: node.interpreter.end ?? 0, text: "" }];
  if (node.type === "ImportDeclaration" || node.type === "ExportAllDeclaration") return [{ start, end, text: ";" }];
  if (node.type === "ExportNamedDeclaration") return [{ start, end: node.declaration?.start ?? end, text: ";" }];
  if (node.type === "ExportDefaultDeclaration") {
    const text = getDeclaredName(node) === undefined ? `const ${DEFAULT} =` : "";
    return [
      { start, end: node.declaration.start ?? end, text },
      { start: end, end, text: ";" },
    ];
  }
  if (node.type === "ImportExpression") return [{ start, end: start, text: `${HOST}.` }];
  if (node.type === "MetaProperty" && node.meta.name === "import") return [{ start, end, text: `${HOST}.meta` }];
  return [];
}

/** Keeps the line breaks of the replaced text. */
function applyEdits(code: string, edits: readonly Edit[]): string {
  let result = "";
  let offset = 0;
  for (const { start, end, text } of edits.toSorted((a, b) => a.start - b.start)) {
    result += code.slice(offset, start) + text + code.slice(start, end).replaceAll(/./g, "");
    offset = end;
  }
  return result + code.slice(offset);
}
