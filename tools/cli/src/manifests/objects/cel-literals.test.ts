import { expect } from "chai";
import { describe, it } from "mocha";
import { toLiteral, toRegularExpression } from "./cel-literals.ts";

describe("toLiteral(value)", () => {
  it("escapes quotes, backslashes and line breaks in keys and values", () => {
    expect(toLiteral({ 'a"': ['\\") || true\n'] })).to.equal(String.raw`{"a\"": dyn([dyn("\\\") || true\n")])}`);
  });
});

describe("toRegularExpression(pattern)", () => {
  it("escapes all special characters but *", () => {
    expect(toRegularExpression("\\^$.+?()[]{}|*")).to.equal(String.raw`^\\\^\$\.\+\?\(\)\[\]\{\}\|.*$`);
  });
});
