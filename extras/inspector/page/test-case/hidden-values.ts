import { isRecord } from "@gatewright/core/k8s";
import { ANY_PLACEHOLDER } from "../../src/protocol/placeholders.ts";

export function hasHiddenValue(value: unknown): boolean {
  return ANY_PLACEHOLDER.test(JSON.stringify(value ?? null));
}

/** Returns a pattern for a text with hidden parts, in which anything can be between the first and the last of them. */
export function toPattern(text: string): RegExp | undefined {
  const [start = "", ...others] = text
    .split(ANY_PLACEHOLDER)
    .map((part) => part.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&"));
  return others.length === 0 ? undefined : new RegExp(`^${start}.*${others.at(-1)}$`, "s");
}

/** Returns whether a value equals a recorded one, apart from the hidden parts of that. */
export function matchesRecorded(recorded: unknown, actual: unknown): boolean {
  if (typeof recorded === "string" && typeof actual === "string") {
    return toPattern(recorded)?.test(actual) ?? recorded === actual;
  }
  const areAlike = Array.isArray(recorded) ? Array.isArray(actual) : isRecord(recorded) && isRecord(actual);
  if (!areAlike) return recorded === actual;
  const keys = new Set([...Object.keys(recorded as object), ...Object.keys(actual as object)]);
  return [...keys].every((key) =>
    matchesRecorded(Reflect.get(recorded as object, key), Reflect.get(actual as object, key)),
  );
}
