/** Returns JSON data as a CEL literal. */
export function toLiteral(value: unknown): string {
  // The API server accepts only lists and maps whose values have one type.
  const toDynamic = (item: unknown) => `dyn(${toLiteral(item)})`;
  if (Array.isArray(value)) return `[${value.map(toDynamic).join(", ")}]`;
  if (typeof value === "object" && value !== null) {
    const entries = Object.entries(value).map(([key, item]) => `${toLiteral(key)}: ${toDynamic(item)}`);
    return `{${entries.join(", ")}}`;
  }
  if (typeof value === "number" && !Number.isSafeInteger(value)) return value.toExponential();
  // CEL supports all escape sequences of JSON.
  return JSON.stringify(value);
}

/** Converts a pattern such as `batch-*` to a regular expression for `matches` in CEL. */
export function toRegularExpression(pattern: string): string {
  return `^${pattern.replaceAll(/[\\^$.+?()[\]{}|]/g, "\\$&").replaceAll("*", ".*")}$`;
}
