/** Compiles the user's plugin by the rules of Node.js, which runs it in an exported project. */
import { type ParseError, type ParserPlugin, parse } from "@babel/parser";
import type { Program } from "@babel/types";
import { transform } from "sucrase";
import { checkErasable, checkRegularExpressions } from "./check-syntax.ts";
import { CompileError } from "./compile-error.ts";
import { toFunction } from "./to-function.ts";

/** The parser's codes for errors that disappear with the types, so that Node.js doesn't report them. */
const TYPE_ERRORS: ReadonlySet<string> = new Set([
  "DeclaratorDefiniteAssertionRequiresTypeAnnotation",
  "DeclaratorDefiniteAssertionWithInitializer",
  "EmptyHeritageClauseType",
  "EmptyTypeParameters",
  "InitializerNotAllowedInAmbientContext",
  "PatternIsOptional",
  "TypeImportCannotSpecifyDefaultAndNamed",
  "UnexpectedReadonly",
  "VarRedeclaration",
]);

/**
 * Converts a TypeScript module to the source of a `ModuleFunction`, with the same line numbers. Does not check types.
 *
 * @param coreNames - the names that can be imported from `@gatewright/core`
 * @throws CompileError
 */
export function compile(code: string, coreNames: readonly string[]): string {
  checkErasable(parseModule(code, ["typescript", "decorators", "decoratorAutoAccessors"]));
  // Parse twice, as Node.js does, because TypeScript allows more, such as a function that is declared twice.
  const javaScript = stripTypes(code);
  const program = parseModule(javaScript, []);
  checkRegularExpressions(program);
  return toFunction(javaScript, program, coreNames);
}

function parseModule(code: string, plugins: ParserPlugin[]): Program {
  const isTypeScript = plugins.includes("typescript");
  try {
    const { program, errors } = parse(code, {
      sourceType: "module",
      plugins,
      errorRecovery: true,
      attachComment: false,
      createParenthesizedExpressions: true,
    });
    const error = errors?.find(({ reasonCode }) => !(isTypeScript && TYPE_ERRORS.has(reasonCode)));
    if (error !== undefined) throw error;
    return program;
  } catch (error) {
    throw toCompileError(error);
  }
}

function stripTypes(code: string): string {
  try {
    return transform(code, { transforms: ["typescript"], disableESTransforms: true, keepUnusedImports: true }).code;
  } catch (error) {
    throw toCompileError(error);
  }
}

function toCompileError(error: unknown): CompileError {
  const { message, loc } = error as Partial<ParseError> & Error;
  // Both libraries append `(line:column)`, but the page shows the line separately.
  return new CompileError(message.replace(/ \(\d+:\d+\)$/, ""), loc?.line);
}
