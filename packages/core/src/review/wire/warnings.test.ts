import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import { truncateWarnings } from "./warnings.ts";

/**
 * Returns the warnings that kube-apiserver shows: `AddWarning` of apiserver/pkg/endpoints/filters/warning.go, and
 * `NewWarningHeader` of apimachinery/pkg/util/net/http.go.
 */
function shownByApiServer(warnings: readonly string[]): string[] {
  const recorded = new Set<string>();
  const ordered: string[] = [];
  let shown: string[] = [];
  let written = 0;
  let truncating = false;
  const cut = (text: string) => (truncating ? [...text].slice(0, 256).join("") : text);
  const isLegal = (text: string) => text.isWellFormed() && !/\p{Cc}/u.test(text);
  for (const text of warnings) {
    if (text === "" || (written >= 4_096 && truncating) || recorded.has(text)) continue;
    recorded.add(text);
    ordered.push(text);
    const item = cut(text);
    if (!isLegal(item)) continue;
    if (written + [...item].length <= 4_096 || truncating) {
      written += [...item].length;
      shown.push(item);
      continue;
    }
    truncating = true;
    shown = ordered.map(cut).filter(isLegal);
    written = shown.reduce((sum, line) => sum + [...line].length, 0);
  }
  return shown;
}

describe("truncateWarnings(warnings): string[]", () => {
  const cases: Record<string, [given: string[], sent: string[]]> = {
    "splits warnings at line separators": [
      ["a\nb", "c\r\nd\u2028e"],
      ["a", "b", "c", "d", "e"],
    ],
    "escapes control characters, and replaces a lone surrogate": [
      ["a\tb\u001b[1m\u0000\ud800"],
      ["a b\\u001b[1m\\u0000\ufffd"],
    ],
    "omits blank and repeated warnings": [
      ["", " ", "a", "b", "a\nb"],
      ["a", "b"],
    ],
  };
  for (const [what, [given, sent]] of Object.entries(cases)) {
    it(what, () => expect(truncateWarnings(given)).to.deep.equal(sent));
  }

  it("leaves warnings of at most 4,096 characters unchanged", () => {
    const exactly = ["😀".repeat(4_000), "x".repeat(96)];
    expect(truncateWarnings(exactly)).to.deep.equal(exactly);
    expect(shownByApiServer(exactly)).to.deep.equal(exactly);
  });

  it("shortens each warning to 256 characters if the total is too long", () => {
    const sent = truncateWarnings(["a".repeat(4_000), "b".repeat(97), "short"]);
    expect(sent).to.deep.equal([`${"a".repeat(255)}…`, "b".repeat(97), "short"]);
    expect(shownByApiServer(sent)).to.deep.equal(sent);
  });

  it("reports the number of omitted warnings", () => {
    const long = Array.from({ length: 20 }, (_, n) => `${n}`.padEnd(300, "x"));
    const sent = truncateWarnings(long);
    expect(sent).to.have.length(16);
    expect(sent.at(-1)).to.equal("and 5 more warnings");
    expect(shownByApiServer(sent)).to.deep.equal(sent);
  });

  it("returns only warnings that the API server neither drops nor shortens", async () => {
    const texts = fc.oneof(
      fc.string({ unit: "binary", maxLength: 40 }),
      fc.string({ unit: "grapheme", minLength: 200, maxLength: 300 }),
      fc.constantFrom("\n", "a\nb", "\u0000", "\v", "\ud800"),
    );
    await fc.assert(
      fc.property(fc.array(texts, { maxLength: 30 }), (given) => {
        const sent = truncateWarnings(given);
        expect(shownByApiServer(sent)).to.deep.equal(sent);
        expect(sent.length > 0).to.equal(given.some((text) => /[^\s\u0085]|[\v\f]/u.test(text)));
      }),
    );
  });
});
