import { expect } from "chai";
import { describe, it } from "mocha";
import type { ManifestError } from "./manifest-error.ts";
import { parseManifests } from "./parse-manifests.ts";

/** The values that kubectl reads from scalars without quotes. */
const scalars: readonly [value: unknown, ...scalars: string[]][] = [
  [true, "y", "Yes", "ON", "True"],
  [false, "n", "No", "off", "FALSE"],
  [null, "~", "Null"],
  [8, "8", "08", "0x8", "8_", "0_8"],
  [420, "0644", "0o644", "420."],
  [-15, "-017"],
  [5, "0b101"],
  [1000, "1_000", "1e3"],
  [0.5, ".5_0", "+.5"],
  ["1.2.3", "1.2.3"],
  ["22:30", "22:30"],
  ["yEs", "yEs"],
  ["0x", "0x"],
  ["1e400", "1e400"],
  ["500Mi", "500Mi"],
  ["2026-12-21", "2026-12-21"],
  ["5", "!!str 5", "'5'"],
  ["hi", "!!binary aGk="],
];

/** The objects that kubectl reads from texts with syntax that YAML readers treat differently. */
const documents: readonly [text: string, ...objects: unknown[]][] = [
  ['a:\n  b: "x \\"\n\ny"\n  c: \'d\ne\'', { a: { b: 'x "\ny', c: "d e" } }],
  ["a:\n- b: [\n  c, '\n]'\n]\n  d: e", { a: [{ b: ["c", " ]"], d: "e" }] }],
  ["a: &a [\n  b\n]\nc: !!seq [\nd\n]", { a: ["b"], c: ["d"] }],
  ["a: 'b'#c\nd: [e]#f\ng: |#h\n  i", { a: "b", d: ["e"], g: "i\n" }],
  ["a:\t[b,\t'c,\td'\t]\ne: {f:\tg\th}", { a: ["b", "c,\td"], e: { f: "g\th" } }],
  ["a: !<tag:yaml.org,2002:int> '1'\n__proto__: b", JSON.parse('{"a": 1, "__proto__": "b"}')],
  [
    "a: [kubectl, apply, -f, -]\nb: [-, c]\nd: {e: -}",
    { a: ["kubectl", "apply", "-f", "-"], b: ["-", "c"], d: { e: "-" } },
  ],
  [
    "a: [sync, /data, remote:]\nb: [c:, d::, e :, f: ]",
    { a: ["sync", "/data", "remote:"], b: ["c:", "d::", "e :", { f: null }] },
  ],
  ['a: {b: c:, d:, "e":, ?f: g}\nh: [echo "i":]', { a: { b: "c:", "d:": null, e: null, f: "g" }, h: ['echo "i":'] }],
  ["a: '[-, b:, ?c]'\nd: e:, -, ?f\ng: |\n  [-]", { a: "[-, b:, ?c]", d: "e:, -, ?f", g: "[-]\n" }],
  [String.raw`a: ["echo it\'s", "\\'", "\\\'\n", 'C:\', b\']`, { a: ["echo it's", "\\'", "\\'\n", "C:\\", "b\\'"] }],
  [`a: [${String.raw`-, b:, "\'",`.repeat(200)}]`, { a: Array.from({ length: 200 }, () => ["-", "b:", "'"]).flat() }],
  ["a: [\n  it's, b#c,\n]\nd: 'e'", { a: ["it's", "b#c"], d: "e" }],
  ["a: &a b\n*a: c\nd: {*a: e}", { a: "b", b: "c", d: { b: "e" } }],
  ["a: |\n ---\n b", { a: "---\nb\n" }],
  ['{"a":1}{"b":2}\n\n{"c":{"d":"}"}}', { a: 1 }, { b: 2 }, { c: { d: "}" } }],
  ["a: 1\n--- # x\nb: 2\n---\n---\n\n---\nc: 3", { a: 1 }, { b: 2 }, { c: 3 }],
  ["a: 1\n...\nb: 2", { a: 1 }],
  ["a: 1\n---\n\ufeffb: 2\r\n---\r\n\ufeffc: 3", { a: 1 }, { b: 2 }, { c: 3 }],
  ...["\r", "\u0085", "\u2028", "\u2029"].flatMap((end): [string, unknown][] => [
    [`a: 1 # c${end}b: 2`, { a: 1, b: 2 }],
    [`a: |-\n  x${end}b: 2`, { a: "x", b: 2 }],
    [`a:${end}  b: [1,${end}  2]`, { a: { b: [1, 2] } }],
  ]),
  ['a: "x #\u2028y"', { a: "x #\u2028y" }],
  ["!!merge '<<': { a: 1 }\nb: { ! '<<': { c: 2 }, !!str <<: 3 }", { a: 1, b: { c: 2, "<<": 3 } }],
  ["0x10: b\ntrue: d\noff: e\n'07': f", { "16": "b", true: "d", false: "e", "07": "f" }],
  [
    "a: &a { b: c }\ne: { <<: *a, b: f }\ng: { b: h, <<: [*a, { b: j, i: 1 }] }",
    { a: { b: "c" }, e: { b: "f" }, g: { b: "c", i: 1 } },
  ],
];

describe("parseManifests(file, text)", () => {
  const parse = (text: string) => parseManifests("f.yaml", text).map(({ object }) => object);
  const getNames = (text: string) =>
    parse(text).map((object) => (object as { metadata?: { name?: string } }).metadata?.name);
  const getError = (text: string): string => {
    try {
      return JSON.stringify(parse(text));
    } catch (error) {
      const { message, place } = error as ManifestError;
      return `${place.line}:${place.column} ${message}`;
    }
  };

  it("reads the same values as kubectl", () => {
    for (const [value, ...texts] of scalars) {
      for (const text of texts) expect(parse(`a: ${text}`), text).to.deep.equal([{ a: value }]);
    }
    for (const [text, ...objects] of documents) expect(parse(text), text).to.deep.equal(objects);
  });

  it("rejects texts that kubectl rejects, with the line of the error", () => {
    for (const [text, error] of Object.entries({
      "a: b\nc: [1": /^2:\d+ invalid YAML: /,
      "a: [1\nb: 2": /^1:4 invalid YAML: the bracket \[ is not closed$/,
      "a: [b, - ]": /^1:8 invalid YAML: /,
      "a: [b, :]": /^1:\d+ invalid .*YAML: /,
      "a: b\u001b": /^1:5 invalid YAML: .* non-printable characters$/,
      ["[".repeat(100_000)]: /^1:\d+ invalid YAML: nesting exceeded/,
      "a: 1\n--- b: 2": /^2:1 .* --- must be on a line by itself$/,
      "kind: A\n---\nkind: A\nmetadata: *a": /^4:11 .* there is no anchor &a$/,
      "a: &a [*a]": /^1:\d+ .* contains itself$/,
      "a: !!binary '%'": /^1:\d+ .* the value after !!binary is not base64$/,
      "a: .inf": /^1:4 .* this number cannot be represented in JSON$/,
      "a: b\nc: {{ .Values.x }}": /^2:5 .*helm template CHART$/,
      "{{ if .x }}\nkind: A\n{{ end }}": /helm template CHART$/,
    })) {
      expect(getError(text), text).to.match(error);
    }
  });

  it("reads standard input with many comments, and the path of a Helm template below them", () => {
    const comments = "# a: b # c\r\n\r\n".repeat(1000);
    const getFile = (text: string) => parseManifests("-", text)[0]?.file;
    expect(getFile(`${comments}a: 1`)).to.equal("-");
    expect(getFile(`${comments}# Source: a/b.yaml\na: 1`)).to.equal("a/b.yaml");
  });

  it("expands nested Lists into their items, but keeps an empty typed list", () => {
    const manifest = (name: string) => `{kind: A, metadata: {name: ${name}}}`;
    const list = `kind: List\nitems:\n- ${manifest("a")}\n- {kind: AList, items: [${manifest("b")}]}`;
    expect(getNames(list)).to.deep.equal(["a", "b"]);
    expect(parse("kind: AList\nitems: []")).to.deep.equal([{ kind: "AList", items: [] }]);
  });

  it("returns the positions of fields, also in a List and in a later document", () => {
    const text = `kind: A
---
kind: List
items:
  - kind: ValidatingWebhookConfiguration
    webhooks:
      - name: a
        failurePolicy: Fail
        data: { "8080": a, 9090: b }
        data: { "8080": c }
`;
    const source = parseManifests("f.yaml", text)[1];
    expect(source?.locate?.("/webhooks/0/failurePolicy")).to.deep.equal({ line: 8, column: 24 });
    // The last value of a duplicate key counts.
    expect(source?.locate?.("/webhooks/0/data/8080")).to.deep.equal({ line: 10, column: 25 });
    // A missing field has the position of its parent.
    expect(source?.locate?.("/webhooks/0/timeoutSeconds")).to.deep.equal({ line: 7, column: 9 });
    const objects = parseManifests("f.json", '{"a": 1}\n{\n"a": 2}\n');
    expect(objects.map(({ locate }) => locate?.("/a")?.line)).to.deep.equal([1, 3]);
  });

  it("locates each kind of value at its first character", () => {
    const text = "a: 'b'\nc: &c # |\n  | # >\n  d\ne:\nf: *c\ng: [\nh\n]\ni:\n- j\n-\n";
    const [source] = parseManifests("f.yaml", text);
    const positions = ["/a", "/c", "/e", "/f", "/g/0", "/i/1"].map((pointer) => source?.locate?.(pointer));
    expect(positions.map((place) => `${place?.line}:${place?.column}`).join(" ")).to.equal("1:4 3:3 5:3 6:4 8:1 12:2");
  });

  it("expands many aliases, but rejects a billion laughs attack", () => {
    const items = "- { kind: A, metadata: *a }\n".repeat(200);
    const list = `kind: List\nitems:\n- { kind: A, metadata: &a { name: a } }\n${items}`;
    expect(getNames(list)).to.have.length(201);
    const levels = "bcdefghijk".split("").map((name, index) => {
      const before = `*${"abcdefghij"[index]}`;
      return `${name}: &${name} [${before}, ${before}, ${before}, ${before}]`;
    });
    expect(getError(["a: &a [1, 1]", ...levels].join("\n"))).to.match(/too many aliases$/);
  });

  it("merges one map into many objects", () => {
    const items = "- { <<: *a }\n".repeat(200);
    expect(getNames(`kind: List\nitems:\n- &a { kind: A, metadata: { name: a } }\n${items}`)).to.have.length(201);
  });

  it("rejects a map that merges itself, and a billion laughs attack with merge keys", () => {
    expect(getError("a: &a { <<: *a }")).to.match(/the anchor &a contains itself$/);
    const levels = Array.from({ length: 40 }, (_, n) => `a${n + 1}: &a${n + 1} { <<: [*a${n}, *a${n}] }`);
    expect(getError(["a0: &a0 {}", ...levels].join("\n"))).to.match(/too many aliases$/);
  });
});
