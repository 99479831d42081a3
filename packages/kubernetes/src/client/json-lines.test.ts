import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import { collect } from "../../test/collect.ts";
import { readLines } from "./response-body.ts";

describe("readLines(chunks, parse)", () => {
  async function* chunksOf(...chunks: (string | Uint8Array)[]) {
    for (const chunk of chunks) yield typeof chunk === "string" ? Buffer.from(chunk) : chunk;
  }

  it("returns all non-empty lines, however the text is divided into chunks", async () => {
    const text = fc.string({ unit: "grapheme" }).map((line) => line.replaceAll(/\n/g, ""));
    await fc.assert(
      fc.property(fc.array(text), fc.iterator(fc.nat(9), { minLength: Infinity }), async (lines, sizes) => {
        const bytes = Buffer.from(lines.map((line) => `${line}\n`).join(""));
        const chunks = [];
        for (let at = 0; at < bytes.length;) {
          const size = sizes.next().value as number;
          chunks.push(bytes.subarray(at, at + size));
          at += size;
        }
        const actualLines = await collect(readLines(chunksOf(...chunks), (line) => line));
        // Empty lines are skipped, because a server may send them to keep a connection open.
        expect(actualLines).to.deep.equal(lines.filter((line) => line !== ""));
      }),
    );
  });
});
