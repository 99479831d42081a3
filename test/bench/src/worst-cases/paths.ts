import { clone } from "@gatewright/core";

/** The keys that lead to a value, such as `["object", "spec", "containers", "0"]`. */
export type Path = readonly string[];

export function getAt(root: unknown, path: Path): unknown {
  return path.reduce((value, key) => (value as Record<string, unknown> | null | undefined)?.[key], root);
}

/** Returns a copy of `root` with a value at a path. Creates the parents that are missing. */
export function withValueAt<T>(root: T, [key, ...rest]: Path, value: unknown): T {
  if (key === undefined) return value as T;
  const isContainer = typeof root === "object" && root !== null;
  const copy = (isContainer ? clone(root) : key === "0" ? [] : {}) as Record<string, unknown>;
  copy[key] = withValueAt(copy[key], rest, value);
  return copy as T;
}
