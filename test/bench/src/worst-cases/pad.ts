/** Pads a request up to the limits in docs/limits.md. */
import { getAt, type Path, withValueAt } from "./paths.ts";
import type { Shape } from "./shapes.ts";

export const LIMITS = {
  bodyBytes: 20 * 2 ** 20,
  stringLength: 3 * 2 ** 20,
  bodyValues: 3_407_872,
  reviewKeys: 1_048_576,
  createValues: 262_144,
  updateValues: 393_216,
  nonGrowingUpdateValues: 524_288,
  convertedValues: 1_572_864,
  depth: 1_000,
  oldDepth: 10_000,
};

/** Room for the rest of a request, in values, bytes or characters. */
const MARGIN = 4_000;
const DEPTH_MARGIN = 20;

/** A place in a request, and the limits for its padding. */
export interface Slot {
  readonly path: Path;
  readonly values: number;
  /** @default LIMITS.depth */
  readonly depth?: number;
  /** @default LIMITS.stringLength */
  readonly stringLength?: number;
  /** Slots with the same salt and limits get the same padding. @default "a" */
  readonly salt?: string;
}

/** Returns the JSON of a request with a shape in each slot. At a `scale` of 1, it's just below the limits. */
export function pad(request: object, slots: readonly Slot[], shape: Shape, scale: number): string {
  const toMarker = (index: number) => `<slot ${index}>`;
  let text = JSON.stringify(slots.reduce((all, { path }, index) => withValueAt(all, path, toMarker(index)), request));
  const maxKeys = "operation" in request ? LIMITS.reviewKeys : Infinity;
  const allValues = slots.reduce((sum, { values }) => sum + values, 0);
  for (const [index, slot] of slots.entries()) {
    const { path, values, depth = LIMITS.depth, stringLength = LIMITS.stringLength, salt = "a" } = slot;
    const maxStringLength = Math.floor((stringLength - MARGIN) * scale);
    const context = { original: getAt(request, path), salt, depth: depth - DEPTH_MARGIN, maxStringLength };
    const [one, two] = [shape.build(1, context), shape.build(2, context)];
    const share = values / allValues;
    const count = Math.min(
      (scale * (values - MARGIN)) / (countValues(two) - countValues(one)),
      (scale * (share * LIMITS.bodyBytes - MARGIN)) / (Buffer.byteLength(two) - Buffer.byteLength(one)),
      (scale * (share * maxKeys - MARGIN)) / (countKeys(two) - countKeys(one)),
      maxStringLength / (shape.unitLength ?? 0),
    );
    text = text.replace(`"${toMarker(index)}"`, () => shape.build(Math.max(1, Math.floor(count)), context));
  }
  return text;
}

const countKeys = (json: string): number => json.split('":').length - 1;

/** Counts commas, colons and opening brackets outside of strings. A numeric key counts as four more. */
function countValues(json: string): number {
  const syntax = json.replaceAll(/"\d+":/g, ":::::").replaceAll(/"[^"]*"/g, "");
  return syntax.replaceAll(/[^,:[{]/g, "").length;
}
