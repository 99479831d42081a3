import { expect } from "chai";
import { describe, it } from "mocha";
import { createRedactor } from "./redact.ts";

/** Checks an object in which `«…»` marks what must be hidden. Everything else must stay, also in a replay. */
function expectHidden(marked: object): void {
  const json = JSON.stringify(marked);
  const expected: unknown = JSON.parse(json.replaceAll(/«.*?»/g, "(removed)"));
  for (const value of [JSON.parse(json.replaceAll(/[«»]/g, "")), expected]) {
    const { collect, redact } = createRedactor();
    collect(value);
    expect(redact(value)).to.deep.equal(expected);
  }
}

describe("the redaction of assignments", () => {
  it("hides the variables in a list of arguments", () => {
    for (const command of [
      ["env", "DB_PW=«hunter2»"],
      ["/usr/bin/env", "-i", "-u", "HOME", "a=«b c»", "MODE=«fast»", "app", "x=y"],
      ["docker", "run", "-e", "a=«b»", "--env", "B=«c d»", "--env=c=«d e»", "-eD=«e»", "nginx"],
      ["sudo", "DSN=«a b»", "make", "ARCH=«arm64»"],
      ["kubectl", "create", "secret", "generic", "db", "--from-literal=DB_PW=«hunter2»"],
    ]) {
      expectHidden({ kind: "PodExecOptions", command });
    }
    expectHidden({ command: ["env"], args: ["a=«b c»", "app"] });
    expectHidden({ steps: [{ run: ["env", "a=«b»", "app"] }] });
  });

  it("hides the variables in a command line, but not its commands", () => {
    for (const script of [
      "export A=«b»; run",
      'export a=«"b c"» d=«\'e f\'» && echo "done"',
      "A=«b» B=«c\\ d» run --fast | tee log",
      "set -e\nA=«'it'\\''s'»\n  B=«$(echo hunter2)»\nrun",
      "env -i a=«b» \\\n  c=«d» run x=y",
      "docker run -e a=«b» --env=c=«d» --env \"E=«f g»\" -e 'H=«i j»' nginx",
      'su -c "A=«b» run" && echo "done"',
      "cd /app&&DSN=«a&b» run",
    ]) {
      expectHidden({ command: ["sh", "-c", script] });
      expectHidden({ command: ["bash", "-ec"], args: [script] });
    }
  });

  it("hides the values in a dotenv file, but not its names and comments", () => {
    const lines = [
      "# The database",
      "DB_PW=«hunter2»",
      "# OLD=«hunter1»",
      "export mode = «fast and loose» # a comment",
      "EMPTY=",
      'KEY=«"first\nsecond \\" line"»',
      "app.salt=«'a#b'»",
      "HASH=«a#b==»",
      "",
    ];
    for (const key of [
      "dotenv",
      "dotEnv",
      ".env",
      ".env.production",
      "prod.env",
      "env.list",
      "envFile",
      "example.com/env",
    ]) {
      for (const lineBreak of ["\n", "\r\n"]) expectHidden({ data: { [key]: lines.join(lineBreak) } });
    }
    expectHidden({ dotenv: { a: "«b»" }, spec: { dotenv: ["a=«b»"] } });
  });

  it("hides in any other text what is exported, or could be a secret", () => {
    expectHidden({
      config: "MODE=fast\nDB_PW=«two words»\r\nDSN=«app:s3same@db»\nexport a=«b»\nport=80",
      note: "run with DEBUG=true,SIGNING_KEY=«abc» or -Ddb_pw=«abc»",
    });
  });

  it("hides an assigned value where another text repeats it", () => {
    const { collect, redactOutput } = createRedactor();
    collect([{ command: ["env", "mode=on", "A=x9 y8!z7"] }, { dotenv: 'DB_PW="hunter2"' }, { env: "B=s3same\nC=d" }]);
    expect(redactOutput("hunter2 and s3same in: env mode=on A=x9 y8!z7, turn it on")).to.equal(
      "(removed) and (removed) in: env mode=(removed) A=(removed), turn it on",
    );
    expect(redactOutput("API_KEY=abc is not allowed. Set DEBUG=false.")).to.equal(
      "API_KEY=(removed) is not allowed. Set DEBUG=false.",
    );
  });

  it("keeps other texts with an equals sign", () => {
    const texts = [
      "--replicas=3",
      "--env=production",
      "app=web,env=prod",
      "key=value:NoSchedule",
      "https://example.com/a?B=c1d2e3&D=e",
      "CN=foo,O=bar,EMAIL=foo@example.com",
      "/C=US/ST=CA/CN=*.example.com",
      "QUJDRA==",
      "QUJDREU=",
      "a == b && A==B || C!=D",
      "nginx@sha256:0123456789abcdef",
      "-Dfoo=bar -DFOO=bar -XX:MaxRAM=1g",
      "--feature-gates=A=true,B=false",
      "A=$(B)",
    ];
    expectHidden({ args: ["run", ...texts], list: texts, annotations: Object.fromEntries(texts.entries()) });
    expectHidden({ command: ["sh", "-c", `A="$B" run ${texts.join(" ")}`] });
    expectHidden({ envFile: "/etc/app.env", binaryData: { ".env": "QUJDRA==" }, forbidden: ["DEBUG=true"] });
  });
});
