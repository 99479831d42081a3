import { expect } from "chai";
import { describe, it } from "mocha";
import { deepFreeze } from "./freeze.ts";

interface Link {
  next: Link[];
}

/** Returns objects that each contain the next one. */
function createChain(length: number): Link[] {
  const links = Array.from({ length }, (): Link => ({ next: [] }));
  for (const [index, link] of links.entries()) links[index - 1]?.next.push(link);
  return links;
}

describe("deepFreeze(value)", () => {
  it("freezes values that are too deep for recursion", () => {
    const links = createChain(50_000);
    deepFreeze(links[0]);
    expect(links.every((link) => Object.isFrozen(link) && Object.isFrozen(link.next))).to.equal(true);
  });

  it("doesn't take a repeated value for a cycle", () => {
    const shared = { a: {} };
    deepFreeze([shared, [shared, { shared }], shared]);
    expect(Object.isFrozen(shared.a)).to.equal(true);
  });

  it("throws for a cycle of any length, wherever it starts", () => {
    for (let length = 1; length < 20; length++) {
      for (let start = 0; start < length; start++) {
        const links = createChain(length);
        links.at(-1)?.next.push(links[0] as Link, links[start] as Link, { next: [] });
        expect(() => deepFreeze(links[0])).to.throw(RangeError);
      }
    }
  });
});
