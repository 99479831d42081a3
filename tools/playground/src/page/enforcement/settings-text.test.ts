import { parseYaml } from "@gatewright/ui/yaml";
import { expect } from "chai";
import { describe, it } from "mocha";
import { getEnforcement, setEnforcement } from "./settings-text.ts";

describe("the enforcement in the webhook settings", () => {
  for (const [text, expected] of Object.entries({
    "": "enforce",
    "# enforcement: warn": "enforce",
    "podTemplates: off\ntimeoutSeconds: 010": "enforce",
    "objectSelector:\n  matchLabels:\n    enforcement: warn\n": "enforce",
    '{"podTemplates":"deny","timeoutSeconds":5}': "enforce",
    "enforcement: warn": "warn",
    "---\r\n  'enforcement' : \"warn\"\r\n": "warn",
    '{"podTemplates":"deny","timeoutSeconds":5,"enforcement":"warn"}': "warn",
    "enforcement: enforce\nenforcement: warn": "warn",
    "<<: { enforcement: warn }": "warn",
    "enforcement: wa": "wa",
    "enforcement:": "",
    "enforcement: [warn]": ["warn"],
  })) {
    it(`is read and changed in ${JSON.stringify(text)}`, () => {
      expect(getEnforcement(text)).to.deep.equal(expected);
      const changed = setEnforcement(text, "audit");
      expect(getEnforcement(changed)).to.equal("audit");
      expect(parseYaml(changed)).to.deep.equal({ ...(parseYaml(text) as object), enforcement: "audit" });
    });
  }

  it("is changed in place, with the comments", () => {
    const text = "# Staging\nenforcement: warn # for now\npodTemplates: deny\n";
    expect(setEnforcement(text, "enforce")).to.equal(text.replace("warn", "enforce"));
  });

  it("is unknown if the text isn't a map, or is too long", () => {
    for (const text of ["a: [", "- a", "enforcement", "a: *b", "# long\n".repeat(3000)]) {
      expect(getEnforcement(text), text.slice(0, 20)).to.equal(undefined);
    }
  });
});
