/** Parses a JSON text. Returns undefined if the text is not JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * Yields the result of `parse` for each line of a byte stream, as soon as the line is complete. Skips empty lines.
 *
 * @throws Error if the stream ends in the middle of a line
 */
export async function* readLines<T>(
  chunks: AsyncIterable<Uint8Array>,
  parse: (line: string) => T,
): AsyncGenerator<T, void, undefined> {
  // Decode as a stream, because a chunk can end in the middle of a character or a line.
  const decoder = new TextDecoder();
  const parts: string[] = [];
  // A function of its own, because a generator would retain the last line for as long as the stream is idle.
  const parseLine = () => parse(parts.splice(0).join(""));
  for await (const chunk of chunks) {
    for (const [index, part] of decoder.decode(chunk, { stream: true }).split("\n").entries()) {
      if (index > 0 && parts.length > 0) yield parseLine();
      if (part !== "") parts.push(part);
    }
  }
  if (parts.length > 0) throw new Error("the API server closed the connection in the middle of a watch event");
}
