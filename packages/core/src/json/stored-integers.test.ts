import { expect } from "chai";
import { describe, it } from "mocha";
import { copyWithDigits, IntegerHistory } from "./stored-integers.ts";

describe("IntegerHistory", () => {
  const ROUNDED = "9007199254740992";
  const [first, second] = [new Map([[ROUNDED, ROUNDED]]), new Map([[ROUNDED, "9007199254740993"]])];

  it("doesn't choose between integers from earlier calls, but prefers that of the running call", () => {
    const history = new IntegerHistory();
    history.record(first);
    history.record(second);
    expect(() => copyWithDigits([Number(ROUNDED)], (rounded) => history.find(rounded, []))).to.throw(
      "several integers",
    );
    expect(history.find(ROUNDED, [first])).to.equal(ROUNDED);
  });

  it("forgets the oldest integers", () => {
    const history = new IntegerHistory();
    history.record(second);
    history.record(new Map(Array.from({ length: 20_000 }, (_, index) => [String(index), String(index)])));
    expect([history.find(ROUNDED, []), history.find("19999", [])]).to.deep.equal([undefined, "19999"]);
  });
});
