/** A Kubernetes object from a cluster or a file, and its location in the file. */
export interface SourceObject {
  /** Parsed JSON or YAML, which can be invalid. */
  readonly object: unknown;
  /** File of the object. Undefined for objects of a cluster. */
  readonly file?: string;
  /**
   * Returns the line and column of a JSON pointer within the object, starting at 1. For a missing field, this is the
   * position of the nearest existing parent. A patch of the object can be in another file.
   */
  readonly placeOf?: (
    pointer: string,
  ) => { readonly file?: string; readonly line: number; readonly column: number } | undefined;
}

/**
 * Input of `gatewright doctor`: the known Kubernetes objects of a cluster or of files.
 */
export interface Snapshot {
  readonly objects: readonly SourceObject[];
  /** Whether these are all objects, as in a cluster. Files can contain only some of them. */
  readonly complete: boolean;
  /** Kinds that could not be read, such as `Service`. */
  readonly unread?: ReadonlySet<string>;
  /** @default now */
  readonly now?: Date;
}
