import { getPath } from "@gatewright/core/k8s";
import jsonPatch from "fast-json-patch";

/** Matches `labels`, `[0]` or `["app"]` in the path of a field. Captures a key in brackets, without its quotes. */
const FIELD_SEGMENTS = /\[["']?([^\]]*?)["']?\]|[^.[\]]+/g;
const IDENTIFIER = /^[A-Za-z_]\w*$/;

/** Converts the path of a field to a JSON pointer: `metadata.labels["app"]` to `/metadata/labels/app`. @internal */
export function toPointer(field: string): string {
  return [...field.matchAll(FIELD_SEGMENTS)]
    .map(([text, key = text]) => `/${jsonPatch.escapePathComponent(key)}`)
    .join("");
}

/** Converts a JSON pointer to the path of a field, such as `metadata.labels[example.com/team]`. */
export function toField(pointer: string): string {
  return formatField(pointer.split("/").slice(1).map(jsonPatch.unescapePathComponent));
}

/** Returns the value at a JSON pointer, or undefined. */
export function getValue(object: unknown, pointer: string): unknown {
  return getPath(object, ...pointer.split("/").slice(1).map(jsonPatch.unescapePathComponent));
}

export function formatField(keys: readonly (string | number)[]): string {
  return keys
    .map((key) => (IDENTIFIER.test(String(key)) ? `.${key}` : `[${key}]`))
    .join("")
    .replace(/^\./, "");
}
