import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import { parse } from "yaml";
import { formatYaml } from "./format-yaml.ts";

const words = "yes no on y ~ null 0755 0o755 1_000 1:30 0x1f 1e3 .5 +1 NaN 2024-01-01 = # % @ |".split(" ");

describe("formatYaml(data)", () => {
  it("returns text with the same meaning in YAML 1.1 and 1.2", async () => {
    const text = fc.oneof(fc.constantFrom(...words, "- a", "a: b", " a", ""), fc.string({ unit: "grapheme" }));
    const data = fc.array(fc.dictionary(text, fc.oneof(text, fc.boolean(), fc.integer())));
    await fc.assert(
      fc.property(data, (given) => {
        const written = formatYaml(given);
        for (const version of ["1.1", "1.2"] as const) {
          // fast-check's objects have no prototype.
          expect(JSON.stringify(parse(written, { version }))).to.equal(JSON.stringify(given));
        }
      }),
    );
  });

  it("quotes and escapes what Go would read as a number, a line break or indentation", () => {
    expect(formatYaml(["0X1F", "0_b1", "1e_3", "a\u0085b\u007f", "\ta\n"])).to.equal(
      '- "0X1F"\n- "0_b1"\n- "1e_3"\n- "a\\u0085b\\u007f"\n- "\\ta\\n"\n',
    );
  });

  it("writes no unnecessary quotes and no aliases, and keeps line breaks", () => {
    const limits = { cpu: "100m", memory: "256Mi" };
    expect(formatYaml({ limits, requests: limits, text: "a: 1\nb: 2\n" })).to.equal(
      "limits:\n  cpu: 100m\n  memory: 256Mi\nrequests:\n  cpu: 100m\n  memory: 256Mi\ntext: |\n  a: 1\n  b: 2\n",
    );
  });
});
