import { transform } from "sucrase";

/** Converts TypeScript to CommonJS with the same line numbers. Does not check types. */
export function compile(code: string): string {
  return transform(code, { transforms: ["typescript", "imports"], disableESTransforms: true }).code;
}
