import { readFileSync } from "node:fs";
import { expect } from "chai";
import { describe, it } from "mocha";
import { ManifestError } from "./manifest-error.ts";
import { parseManifests } from "./parse-manifests.ts";

function findError(text: string): ManifestError | undefined {
  try {
    parseManifests("f.yaml", text);
    return undefined;
  } catch (error) {
    if (error instanceof ManifestError) return error;
    throw error;
  }
}

function describeError(text: string): string {
  const error = findError(text);
  return `${error?.place.line}:${error?.place.column} ${error?.message}`;
}

const toDeployment = (line: string) => `kind: Deployment
spec:
  ${line}
  # It's the "web" app.
  selector: { matchLabels: { app: "web" } }
  template:
    metadata: { name: 'web' }
`;

const readManifest = (path: string) => readFileSync(new URL(`../../../../${path}`, import.meta.url), "utf8");
const etcd = readManifest("examples/server/etcd/etcd.yaml");
const manifests = {
  etcd,
  "etcd with CRLF": etcd.replaceAll("\n", "\r\n"),
  "etcd as JSON": JSON.stringify(parseManifests("", etcd).at(-1)?.object, null, 2),
  crd: readManifest("examples/operator/crd.yaml"),
  addons: readManifest("test/helpers/cluster/addons.yaml"),
};

/** Typos in one line. Those that are `exact` must be reported in that line. */
const typos: readonly [name: string, pattern: RegExp, replacement: string, exact?: "exact"][] = [
  ["an unclosed double quote", /: (?=[a-z])/, ': "', "exact"],
  ["an unclosed single quote", /: (?=[a-z])/, ": '", "exact"],
  ["a removed closing quote", /["'](?=[^"']*$)/, "", "exact"],
  ["an unclosed bracket", /: (?=[a-z])/, ": [", "exact"],
  ["an unclosed brace", /: (?=[a-z])/, ": { a: ", "exact"],
  ["a removed closing bracket", /(?<=[[{].*)[\]}](?=[^\]}]*$)/, "", "exact"],
  ["a removed opening bracket", /[[{]/, ""],
  ["a removed comma", /,/, ""],
  ["a removed colon", /:(?=\s|$)/, ""],
  ["a removed colon outside a list item", /(?<=^ *\w+):(?= \w|$)/, "", "exact"],
  ["a removed space after a colon", /: /, ":"],
  ["one more space", /^/, " "],
  ["two more spaces", /^/, "  "],
  ["one space less", /^ /, ""],
  ["two spaces less", /^ {2}/, ""],
  ["a tab instead of spaces", /^ */, "\t"],
  ["a tab after the spaces", /^ */, "$&\t"],
];

describe("the syntax errors of parseManifests(file, text)", () => {
  const missingColon = 'a key needs a colon and a space after it, as in "key: value"';
  for (const [line, expected] of [
    ['replicas: "2', '3:13 invalid YAML: the quote " is not closed'],
    ["replicas: '2", "3:13 invalid YAML: the quote ' is not closed"],
    ["labels: { team: a", "3:11 invalid YAML: the bracket { is not closed"],
    ["args: [a, { b: c ]", "3:13 invalid YAML: the bracket { is not closed"],
    ['args: [a, "b]', '3:13 invalid YAML: the quote " is not closed'],
    ["args: [\n    a,\n    b", "3:9 invalid YAML: the bracket [ is not closed"],
    ["replicas 2", `3:3 invalid YAML: ${missingColon}`],
    ["replicas:2", `3:3 invalid YAML: ${missingColon}`],
    ["paused: true\n  replicas 2", `4:3 invalid YAML: ${missingColon}`],
    ["\treplicas: 2", "3:3 invalid YAML: indent with spaces, not with tabs"],
    ["note: a: b", "3:10 invalid YAML: bad indentation of a mapping entry"],
    ["  replicas: 2", "5:3 invalid YAML at or before this line: bad indentation of a mapping entry"],
    [
      "ports:\n  - name web\n    port: 80",
      "5:9 invalid YAML at or before this line: the list item above needs a colon",
    ],
    // kubectl accepts the first value, whose second line isn't indented.
    ['a: "b\nc"\n  d: [e,\nf]\n  g: "h', '7:6 invalid YAML: the quote " is not closed'],
  ] as const) {
    it(`locates the error in ${JSON.stringify(line)}`, () => {
      expect(describeError(toDeployment(line)).slice(0, expected.length)).to.equal(expected);
    });
  }

  it("locates an inner brace of JSON that isn't closed", () => {
    const text = '{\n  "metadata": {\n    "name": "a",\n  "spec": {}\n}\n';
    expect(describeError(text)).to.equal("2:15 invalid YAML: the bracket { is not closed");
  });

  it("doesn't blame the text of a block scalar whose key is indented too far", () => {
    expect(describeError("data:\n    script: |\n    echo a\n")).to.match(/^3:\d+ invalid YAML at or before this line/);
  });

  for (const [name, pattern, replacement, exact] of typos) {
    it(`reports ${name} in its line${exact ? "" : ", or says that the error can be earlier"}`, () => {
      let errorCount = 0;
      for (const [title, text] of Object.entries(manifests)) {
        const lines = text.split("\n");
        for (const [index, line] of lines.entries()) {
          if (!pattern.test(line)) continue;
          const error = findError(lines.with(index, line.replace(pattern, replacement)).join("\n"));
          if (error === undefined) continue;
          errorCount++;
          const label = `${title}:${index + 1}: ${error.message}`;
          if (!exact && error.message.includes("at or before")) expect(error.place.line, label).to.be.above(index);
          else expect(error.place.line, label).to.equal(index + 1);
        }
      }
      expect(errorCount).to.be.above(10);
    });
  }

  it("locates an error among 50,000 lines", () => {
    const entries = "  key: [value]\n".repeat(25_000);
    expect(findError(`data:\n${entries}  a b\n${entries}`)?.place.line).to.equal(25_002);
    expect(findError("key: [value\n".repeat(50_000))?.place.line).to.equal(1);
  });
});
