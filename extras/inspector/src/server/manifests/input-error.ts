/** An error in what the user has entered. */
export class InputError extends Error {
  /** The line in the YAML, starting at 1. */
  readonly line: number | undefined;

  constructor(message: string, place?: { readonly line: number; readonly column: number }) {
    super(place ? `line ${place.line}, column ${place.column}: ${message}` : message);
    this.line = place?.line;
  }
}
