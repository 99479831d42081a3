/** Rejects the syntax that the parser accepts, but Node.js doesn't. */
import type { Node, Program } from "@babel/types";
import { CompileError } from "./compile-error.ts";
import { listNodes } from "./list-nodes.ts";

/** @throws CompileError for TypeScript that needs more than the removal of its types */
export function checkErasable(program: Program): void {
  for (const node of listNodes(program)) {
    const advice = getAdvice(node);
    if (advice !== undefined) throw CompileError.at(node, `Node.js only strips types, so it can't run ${advice}.`);
  }
}

function getAdvice(node: Node): string | undefined {
  if (node.type === "TSEnumDeclaration") return "an enum. Use an object with as const";
  if (node.type === "TSParameterProperty") return "a parameter property. Declare a field, and assign it";
  if (node.type === "TSTypeAssertion") return "the assertion <Type>value. Write: value as Type";
  if (node.type === "TSExportAssignment") return "export =. Write: export default";
  if (node.type === "Decorator") return "a decorator. Call the function instead";
  if (node.type === "ClassAccessorProperty") return "an accessor field. Use a getter and a setter";
  if (node.type === "TSImportEqualsDeclaration" && node.importKind !== "type") {
    return "import name = …. Use import … from, or const";
  }
  if (node.type === "TSModuleDeclaration" && hasValues(node)) return "a namespace with values. Use an object";
  return undefined;
}

/** Returns whether a statement declares more than types. */
function hasValues(node: Node): boolean {
  if (node.type === "TSModuleDeclaration") return node.body ? hasValues(node.body) : false;
  if (node.type === "TSModuleBlock") return node.body.some(hasValues);
  if (node.type === "ExportNamedDeclaration" && node.declaration) return hasValues(node.declaration);
  return node.type !== "TSInterfaceDeclaration" && node.type !== "TSTypeAliasDeclaration";
}

/** @throws CompileError for an invalid pattern, for which the browser's own error has no line */
export function checkRegularExpressions(program: Program): void {
  for (const node of listNodes(program)) {
    if (node.type !== "RegExpLiteral") continue;
    try {
      RegExp(node.pattern, node.flags);
    } catch (error) {
      throw CompileError.at(node, (error as Error).message);
    }
  }
}
