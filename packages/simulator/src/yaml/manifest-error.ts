/** Appended to errors that an unrendered Helm template may have caused. */
export const TEMPLATE_HINT = "Render templates first: helm template CHART";

/** A position in a file. Lines and columns start at 1. @internal */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** A manifest that cannot be read, or a kustomization that cannot be built. @internal */
export interface FileError {
  readonly message: string;
  readonly place: Place;
}

/** Thrown for text that is not valid YAML, or not a Kubernetes object. @internal */
export class ManifestError extends Error implements FileError {
  readonly place: Place;

  constructor(message: string, place: Place) {
    super(message);
    this.place = place;
  }
}
