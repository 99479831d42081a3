import { styleText } from "node:util";
import type { Terminal } from "./terminal.ts";

export type Style = "error" | "warning" | "good" | "heading" | "faint";

const NODE_STYLES = {
  error: "red",
  warning: "yellow",
  good: "green",
  heading: "bold",
  faint: "dim",
} as const;

/** Applies a style to text. */
export type Paint = (style: Style, text: string) => string;

/** Returns a function that colours text for standard output. The text stays unchanged if colours are off. */
export function createColors({ colours }: Terminal): Paint {
  if (!colours) return (_, text) => text;
  // Skip Node's own check of `process.stdout`, because `terminal.colours` has already decided.
  return (style, text) => styleText(NODE_STYLES[style], text, { validateStream: false });
}
