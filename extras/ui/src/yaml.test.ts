import { expect } from "chai";
import { describe, it } from "mocha";
import { applyPatch, diffYaml, parseYaml, toYaml, toYamlLines } from "./yaml.ts";

const pod = {
  metadata: { labels: { "example.com/team": "a" }, annotations: { text: "one: 1\ntwo: 2\n" } },
  spec: { containers: [{ name: "web" }, { name: "log", securityContext: { runAsUser: 0 } }] },
};

describe("toYamlLines(value)", () => {
  const { lines, findLineIndex } = toYamlLines(pod);
  const textOf = (field: string) => {
    const { indent = "", key, afterKey } = lines[findLineIndex(field)] ?? {};
    return `${indent}${key}${afterKey}`.trim();
  };

  it("finds the line of a field", () => {
    expect(textOf("spec.containers[1].securityContext.runAsUser")).to.equal("runAsUser: 0");
    expect(textOf("spec.containers[1]")).to.equal("- name: log");
    expect(textOf("metadata.labels[example.com/team]")).to.equal("example.com/team: a");
    expect(textOf('metadata.labels["example.com/team"]')).to.equal("example.com/team: a");
  });

  it("finds the nearest parent of a field that the object does not have", () => {
    expect(textOf("spec.containers[0].securityContext.runAsUser")).to.equal("- name: web");
    expect(textOf("spec.hostNetwork")).to.equal("spec:");
    expect(findLineIndex("unknown")).to.equal(0);
  });

  it("doesn't mistake the lines of a multiline string for keys", () => {
    const text = lines.find(({ afterKey, indent }) => `${indent}${afterKey}`.includes("one: 1"));
    expect(text?.key).to.equal("");
  });
});

describe("parseYaml(text)", () => {
  it("reads the same values as kubectl", () => {
    expect(parseYaml("defaultMode: 0644")).to.deep.equal({ defaultMode: 420 });
    expect(parseYaml("[2027-01-05, 2027-01-05T10:00:00Z, 12:30, 1:30.5, 0o17, 1e3, yes]")).to.deep.equal([
      "2027-01-05",
      "2027-01-05T10:00:00Z",
      "12:30",
      "1:30.5",
      15,
      1000,
      true,
    ]);
  });

  it("names the line of an error, and rejects a second document", () => {
    expect(() => parseYaml("a: 1\nb: c: d")).to.throw("line 2, column 5: invalid YAML");
    expect(() => parseYaml("a: 1\n---\nb: 2")).to.throw("expected one object, but found 2");
  });

  it("reads the values that toYaml() has written", () => {
    const texts = ["yes", "0644", "null", "1e3", "~", "", "a\nb\n", "2026-12-21T15:35:25Z", "1:30", "0o17", "0X1F"];
    expect(parseYaml(toYaml(texts))).to.deep.equal(texts);
  });
});

describe("applyPatch(object, patch)", () => {
  it("ignores changes of removed fields, and applies the others", () => {
    const patch = [
      { op: "replace", path: "/metadata/managedFields/0", value: {} },
      { op: "add", path: "/metadata/labels/example.com~1zone", value: "b" },
    ] as const;
    const changed = applyPatch(pod, patch);
    expect(changed).to.have.nested.property("metadata.labels.example\\.com/zone", "b");
    expect(diffYaml(pod, changed)?.flatMap(({ lines }) => lines)).to.include("+    example.com/zone: b");
  });
});
