/** Parses JSON from a registry or a user. Returns undefined if the text is invalid. The type is not checked. */
export function parseJson<Value>(text: Buffer | string | undefined): Value | undefined {
  try {
    return JSON.parse(String(text)) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Returns the fields of a JSON object by their lowercase names, because the kubelet and runtimes ignore the case. */
export function readFields(object: unknown): Record<string, unknown> {
  if (typeof object !== "object" || object === null) return {};
  return Object.fromEntries(Object.entries(object).map(([name, value]) => [name.toLowerCase(), value]));
}
