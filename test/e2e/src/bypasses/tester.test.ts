import { expect } from "chai";
import { describe, it } from "mocha";
import { examples, getName, listCommands, runTester } from "./examples.ts";
import { throws } from "./throws.ts";

describe("PluginTester, for plugins with one hole", () => {
  it("finds 23 of 24 holes", async () => {
    const missed: string[] = [];
    for (const example of examples) {
      if ((await runTester(example, true)).length === 0) missed.push(getName(example));
    }
    expect(examples).to.have.lengthOf(24);
    expect(missed).to.deep.equal(["registry-prefix"]);
  });

  for (const example of examples) {
    describe(getName(example), () => {
      if (example.exploit === undefined) {
        it(`reports that ${example.hole}`, async () => {
          const messages = await runTester(example, true);
          expect(messages).to.have.lengthOf.at.least(1);
          for (const message of messages) {
            expect(message).to.include(throws.includes(example) ? "throws" : "can be bypassed");
            expect(listCommands(message), message).to.have.lengthOf.at.least(1);
          }
        });
      }

      it("reports nothing for the repaired plugin", async () => {
        expect(await runTester(example, false)).to.deep.equal([]);
      });
    });
  }
});
