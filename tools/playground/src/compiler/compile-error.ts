import type { Node } from "@babel/types";

/** Thrown for source code that Node.js would reject, or that imports what the playground doesn't have. */
export class CompileError extends SyntaxError {
  /** Starts at 1. */
  readonly codeLine: number | undefined;

  constructor(message: string, codeLine: number | undefined) {
    super(message);
    this.codeLine = codeLine;
  }

  static at(node: Node, message: string): CompileError {
    return new CompileError(message, node.loc?.start.line);
  }
}
