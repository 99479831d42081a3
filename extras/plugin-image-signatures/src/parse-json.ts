/** Parses JSON from a registry or a user. Returns undefined if the text is invalid. The type is not checked. */
export function parseJson<Value>(text: Buffer | string | undefined): Value | undefined {
  try {
    return JSON.parse(String(text)) ?? undefined;
  } catch {
    return undefined;
  }
}
