import { Socket } from "node:net";
import { expect } from "chai";
import { describe, it } from "mocha";
import { Buffers } from "./buffers.ts";

describe("Buffers", () => {
  function createBuffers(capacity: number) {
    const buffers = new Buffers(capacity);
    const sockets = { a: new Socket(), b: new Socket(), c: new Socket() };
    const evicted: string[] = [];
    const claim = (name: keyof typeof sockets, bytes: number, kind: "request" | "response" = "request") =>
      buffers.claim(sockets[name], { kind, bytes, evict: () => void evicted.push(name) });
    return { buffers, sockets, evicted, claim };
  }

  it("evicts the largest claim above the limit, and reuses released memory", () => {
    const { buffers, sockets, evicted, claim } = createBuffers(10);
    expect([claim("a", 2), claim("b", 3), claim("b", 6), claim("c", 3)]).not.to.include(false);
    expect(evicted).to.deep.equal(["b"]);
    buffers.release(sockets.a);
    expect(claim("c", 10)).to.equal(true);
    expect(evicted).to.deep.equal(["b"]);
  });

  it("refuses a claim that is the largest", () => {
    const { evicted, claim } = createBuffers(10);
    expect([claim("a", 4), claim("b", 7), claim("c", 6)]).to.deep.equal([true, false, true]);
    expect(evicted).to.deep.equal([]);
  });

  it("evicts a response only if responses use more memory than requests", () => {
    const { evicted, claim } = createBuffers(10);
    claim("a", 5, "response");
    claim("b", 4);
    claim("c", 2);
    expect(evicted).to.deep.equal(["b"]);
    claim("b", 4, "response");
    expect(evicted).to.deep.equal(["b", "a"]);
  });
});
