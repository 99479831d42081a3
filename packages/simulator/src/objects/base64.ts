/** Base64 of UTF-8 text. These functions run in browsers, which have no `Buffer`. */

export function encodeBase64(text: string): string {
  return btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(""));
}

/** Returns undefined if the text isn't base64. */
export function decodeBase64(text: string): string | undefined {
  try {
    return new TextDecoder("utf-8", { ignoreBOM: true }).decode(
      Uint8Array.from(atob(text), (byte) => byte.charCodeAt(0)),
    );
  } catch {
    return undefined;
  }
}
