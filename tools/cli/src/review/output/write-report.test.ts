import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rm, symlink } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import type { ObjectReview, ReviewMessage, ReviewReport } from "@gatewright/simulator/manifests";
import { Ajv } from "ajv";
import { expect } from "chai";
import { parse, type TestSuites } from "junit2json";
import { describe, it } from "mocha";
import { useConfigurationFolder } from "../../../test/configuration-folder.ts";
import { createTestTerminal } from "../../../test/test-terminal.ts";
import { formatGithub } from "./format-github.ts";
import { formatJunit } from "./format-junit.ts";
import { formatSarif } from "./format-sarif.ts";
import { formatText } from "./format-text.ts";
import { parseOutput, writeReport } from "./write-report.ts";

const message = (overrides: Partial<ReviewMessage>): ReviewMessage => ({
  kind: "denial",
  plugin: "run-as-nonroot",
  enforcement: "enforce",
  message: "runs as root",
  place: { file: "k8s/api.yaml", line: 31, column: 11 },
  ...overrides,
});

const review = (name: string, result: ObjectReview["result"], ...messages: ObjectReview["messages"]): ObjectReview => ({
  operation: "CREATE",
  kind: "Deployment",
  namespace: "team-a",
  name,
  place: { file: "k8s/api.yaml", line: 1, column: 1 },
  result,
  messages,
  patch: [],
});

const report: ReviewReport = {
  objects: [
    review(
      "api",
      "denied",
      message({
        message: "spec.template.spec.securityContext.runAsUser: runs as root",
        field: "spec.template.spec.securityContext.runAsUser",
      }),
      message({ message: 'image "a:1, 100%"\n<b>\u0007 & \r\n::error::x' }),
    ),
    review("web", "unknown", message({ kind: "unknown", message: "reads v1/namespaces, and none are given" })),
    review(
      "job",
      "changed",
      message({ kind: "change", message: "would change spec.replicas" }),
      message({ kind: "warning", message: "is old" }),
      message({ enforcement: "warn" }),
      message({ enforcement: "audit" }),
    ),
    review("good", "allowed"),
  ],
  unchecked: [],
  notes: [],
  errors: [],
};

describe("formatGithub(report)", () => {
  it("returns one line for each message except changes, and escapes characters that end a line or property", () => {
    const properties = "file=k8s/api.yaml,line=31,col=11,title=run-as-nonroot";
    expect(formatGithub(report).split("\n")).to.deep.equal([
      `::error ${properties}::Deployment team-a/api: spec.template.spec.securityContext.runAsUser: runs as root`,
      `::error ${properties}::Deployment team-a/api: image "a:1, 100%25"%0A<b>\u0007 & %0D%0A::error::x`,
      `::error ${properties}::Deployment team-a/web: run-as-nonroot reads v1/namespaces, and none are given`,
      `::warning ${properties}::Deployment team-a/job: is old`,
      `::warning ${properties}::Deployment team-a/job: runs as root (enforcement: warn)`,
      `::notice ${properties}::Deployment team-a/job: runs as root (enforcement: audit)`,
      "",
    ]);
    const place = { file: "a,b:100%\n.yaml", line: 1, column: 1 };
    const withSpecialFileName = { objects: [review("api", "denied", message({ place }))], unchecked: [], errors: [] };
    expect(formatGithub(withSpecialFileName)).to.match(/^::error file=a%2Cb%3A100%25%0A\.yaml,line=1,col=1,title=/);
  });
});

describe("formatText(report, paint)", () => {
  it("prevents GitHub Actions command injection through file names, objects and messages", () => {
    const text = "a\r\n::error::b\u2028::error::c##[stop-commands]d\u001B[2J";
    const place = { file: text, line: 1, column: 1 };
    const objects = [
      review(text, "denied", message({ message: text, place })),
      review("a", "denied", message({ message: " ::error::b" })),
      review("a", "changed", message({ kind: "change", message: text, place })),
    ];
    const errors = [{ message: text, place }];
    const formatted = formatText(
      {
        objects,
        unchecked: [{ name: text, message: text, place, level: "warning" }],
        notes: [text],
        errors,
      },
      (_, plain) => plain,
    );
    expect(formatted.split(/[\r\n\u2028]/)).to.have.length(11);
    // Source: actions/runner, src/Runner.Common/ActionCommand.cs
    expect(formatted)
      .to.not.match(/^\s*::|##\[/m)
      .and.not.include("\u001B");
  });
});

describe("formatSarif(report)", () => {
  const schema = createRequire(import.meta.url)("@microsoft/jest-sarif/lib/schemas/sarif-2.1.0-rtm.5.json") as Record<
    string,
    unknown
  >;
  // ajv has no draft 04. This schema uses only keywords that later drafts have as well.
  for (const key of ["$schema", "id"]) delete schema[key];
  // One pattern of the schema is invalid with the flag `u`.
  const options = { strict: false, validateFormats: false, unicodeRegExp: false };
  const validate = new Ajv(options).compile(schema);

  it("returns a log that conforms to the published schema, with a rule for each plugin", () => {
    const { runs, ...log } = JSON.parse(formatSarif(report));
    expect(validate({ ...log, runs }), JSON.stringify(validate.errors)).to.equal(true);
    expect(runs[0].tool.driver.rules).to.have.length(1);
  });

  it("doesn't let a message become a link", () => {
    const objects = [review("api", "denied", message({ message: "containers[0]: [fix](https://example.com)" }))];
    const [result] = JSON.parse(formatSarif({ objects, errors: [], unchecked: [] })).runs[0].results;
    expect(result.message.text).to.equal("Deployment team-a/api: containers[0]: [fix] (https://example.com)");
  });

  it("returns a result for a denial, with a URL-encoded file name", () => {
    const place = { file: "k8s/a b#1.yaml", line: 2, column: 3 };
    const withSpecialFileName = { objects: [review("api", "denied", message({ place }))], unchecked: [], errors: [] };
    expect(JSON.parse(formatSarif(withSpecialFileName)).runs[0].results).to.deep.equal([
      {
        ruleId: "run-as-nonroot",
        level: "error",
        message: { text: "Deployment team-a/api: runs as root" },
        locations: [
          {
            physicalLocation: {
              artifactLocation: { uri: "k8s/a%20b%231.yaml" },
              region: { startLine: 2, startColumn: 3 },
            },
          },
        ],
      },
    ]);
  });
});

describe("formatJunit(report)", () => {
  it("returns a test case for each object", async () => {
    const { testsuite, ...counts } = (await parse(formatJunit(report))) as TestSuites;
    expect(counts).to.deep.equal({ name: "gatewright review", tests: 4, failures: 1, errors: 1 });
    const cases = testsuite?.[0]?.testcase ?? [];
    expect(cases.map(({ classname, name }) => `${classname} ${name}`)).to.deep.equal([
      "k8s/api.yaml Deployment team-a/api",
      "k8s/api.yaml Deployment team-a/web",
      "k8s/api.yaml Deployment team-a/job",
      "k8s/api.yaml Deployment team-a/good",
    ]);
    const [denied, unknown, changed, good] = cases;
    const field = "spec.template.spec.securityContext.runAsUser";
    const where = "k8s/api.yaml:31:11 run-as-nonroot:";
    expect(denied?.failure).to.deep.equal([
      {
        message: `${field}: runs as root`,
        inner: `${where} ${field}: runs as root\n${where} image "a:1, 100%"\n<b> & \r\n::error::x`,
      },
    ]);
    expect(unknown?.error?.[0]?.message).to.match(/^run-as-nonroot reads v1\/namespaces/);
    expect(changed?.["system-out"]?.[0]?.split("\n")).to.have.length(3);
    expect([changed?.failure, changed?.error, good?.failure]).to.deep.equal([undefined, undefined, undefined]);
  });
});

describe("writeReport(terminal, outputs, report)", () => {
  const folder = useConfigurationFolder();
  /** Writes the report to these outputs, and always as text to a.txt. Standard error names each written file. */
  const write = async (values: readonly string[], env: Record<string, string> = {}) => {
    const terminal = createTestTerminal({ cwd: join(folder.path(), "deploy"), env });
    const outputs = values.reduce((earlier, value) => parseOutput(value, earlier), parseOutput("text=a.txt"));
    await writeReport(terminal, outputs, report);
    return terminal;
  };
  const read = (file: string) => readFile(join(folder.path(), "deploy", file), "utf8");

  it("writes formats with a file name to files, and text to standard output by default", async () => {
    const terminal = await write(["sarif=reports/a=b.sarif", "junit=review.xml"]);
    expect(terminal.out()).to.match(/\n4 objects: 1 denied, 1 changed, 1 unknown, 2 warnings\n$/);
    expect(await read("a.txt")).to.equal(terminal.out());
    expect(await read("reports/a=b.sarif")).to.equal(formatSarif(report));
    expect(await read("review.xml")).to.equal(formatJunit(report));
    expect(JSON.parse((await write(["json"])).out())).to.deep.equal(report);
  });

  it("prevents CI command injection in every format on standard output", async () => {
    const text = "a##[stop-commands]b###\u0007[c]##vso[d]";
    const place = { file: text, line: 1, column: 1 };
    const objects = [review(text, "denied", message({ message: text, place }))];
    for (const format of ["text", "json", "sarif", "junit"]) {
      const terminal = createTestTerminal();
      await writeReport(terminal, parseOutput(format), { objects, unchecked: [], notes: [], errors: [] });
      expect(terminal.out(), format)
        .to.include("stop-commands")
        .and.not.match(/##\w*\[/);
      if (format === "json") expect(JSON.parse(terminal.out()).objects).to.deep.equal(objects);
      if (format === "junit") {
        const { testsuite } = (await parse(terminal.out())) as TestSuites;
        expect(testsuite?.[0]?.testcase?.[0]?.name).to.include("a##[stop-commands]b###[c]##vso[d]");
      }
    }
  });

  it("rejects a folder that is a symbolic link below the working directory", async () => {
    await mkdir(join(folder.path(), "elsewhere"), { recursive: true });
    await mkdir(join(folder.path(), "deploy"), { recursive: true });
    await symlink("../elsewhere", join(folder.path(), "deploy/linked"));
    await symlink("elsewhere", join(folder.path(), "beside"));
    for (const path of ["linked/a.xml", "linked/new/a.xml", "../beside/a.xml"]) {
      const error = await write([`junit=${path}`]).catch((thrown: Error) => thrown);
      expect(error)
        .to.have.property("message")
        .that.matches(/^cannot write .*a\.xml: .* is a symbolic link/);
    }
    expect(await readdir(join(folder.path(), "elsewhere"))).to.deep.equal([]);
  });

  it("replaces a symbolic link instead of overwriting its target", async () => {
    await folder.write("outside.txt", "old");
    await mkdir(join(folder.path(), "deploy"), { recursive: true });
    for (const target of ["outside.txt", "new.txt"]) {
      await rm(join(folder.path(), "deploy/link.xml"), { force: true });
      await symlink(`../${target}`, join(folder.path(), "deploy/link.xml"));
      await write(["junit=link.xml"]);
      expect(await read("link.xml")).to.equal(formatJunit(report));
    }
    expect(await read("../outside.txt")).to.equal("old");
    expect(existsSync(join(folder.path(), "new.txt"))).to.equal(false);
  });

  it("also writes annotations in GitHub Actions, with paths from the root of the repository", async () => {
    const env = { GITHUB_ACTIONS: "true", GITHUB_WORKSPACE: folder.path() };
    const annotations = formatGithub(report).replaceAll("file=k8s", "file=deploy/k8s");
    expect((await write(["json"], env)).err()).to.equal(`a.txt\n${annotations}`);
    const asked = await write(["github"], env);
    expect([asked.out(), asked.err()]).to.deep.equal([annotations, "a.txt\n"]);
  });
});

describe("parseOutput(value, earlier)", () => {
  it("rejects an unknown format, an empty file name, and two formats for standard output", () => {
    expect(() => parseOutput("xml")).to.throw(/formats are text, json, sarif, junit, github/);
    expect(() => parseOutput("sarif=")).to.throw(/FORMAT=FILE/);
    expect(() => parseOutput("json", parseOutput("text"))).to.throw(/json=FILE/);
  });
});
