import { readFileSync } from "node:fs";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createTestTerminal } from "../test/test-terminal.ts";
import { runGatewright } from "./run-gatewright.ts";
import { CommandError } from "./terminal/errors.ts";
import { reportError } from "./terminal/report-error.ts";

async function run(...args: string[]) {
  const terminal = createTestTerminal();
  const code = await runGatewright(args, terminal);
  return { code, out: terminal.out(), err: terminal.err() };
}

const HELP_HINT =
  "(for the commands, run gatewright --help; put options after the command: gatewright COMMAND -c FILE)";

describe("gatewright", () => {
  it("prints the help to standard output with --help, and to standard error without a command", async () => {
    const { out, ...help } = await run("--help");
    expect(help).to.deep.equal({ code: 0, err: "" });
    expect(out).to.match(/^Usage: gatewright COMMAND \[options\]\n/);
    expect(await run()).to.deep.equal({ code: 2, out: "", err: out });
  });

  it("fits its help and the shell prompt on one screen", async () => {
    const lines = (await run("--help")).out.split("\n");
    expect(lines.length).to.be.at.most(24);
    expect(lines.filter((line) => line.length > 100)).to.deep.equal([]);
  });

  it("describes examples without shell comments, which zsh would run", async () => {
    expect((await run("review", "--help")).out)
      .to.include("cluster:\n    gatewright review --snapshot cluster.yaml\n    gatewright review k8s/")
      .and.not.include("#");
  });

  it("suggests the equivalent of an unknown command", async () => {
    expect(await run("scan", "-c", "a.yaml")).to.deep.equal({
      code: 2,
      out: "",
      err: `unknown command 'scan'\n(to review existing objects, run gatewright review --cluster)\n${HELP_HINT}\n`,
    });
    expect((await run("certs", "show")).err).to.include("run gatewright status)\n");
    expect((await run("certs", "scan")).err).not.to.include("--cluster");
  });

  it("prints the version of the package with --version", async () => {
    const { version } = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));
    expect(await run("--version")).to.deep.equal({ code: 0, out: `${version}\n`, err: "" });
  });

  it("exits with 2 and a hint for a mistyped command, a wrong or misplaced option, or an extra argument", async () => {
    const rejected = async (...args: string[]) => {
      const { code, out, err } = await run(...args);
      expect([code, out]).to.deep.equal([2, ""]);
      return err;
    };
    expect(await rejected("serv")).to.equal(`unknown command 'serv'\n(Did you mean serve?)\n${HELP_HINT}\n`);
    expect(await rejected("-c", "a.yaml", "serve")).to.equal(`unknown option '-c'\n${HELP_HINT}\n`);
    expect(await rejected("serve", "--confg", "x")).to.equal(
      "unknown option '--confg'\n(Did you mean --config?)\n(for the options, run gatewright serve --help)\n",
    );
    expect(await rejected("serve", "a.yaml")).to.match(/^too many arguments for 'serve'/);
  });
});

describe("reportError(error, terminal)", () => {
  it("prints the stack of an unexpected error, and returns the exit code 4", () => {
    const terminal = createTestTerminal();
    expect(reportError(new TypeError("x is not a function"), terminal)).to.equal(4);
    expect(terminal.err()).to.match(/^TypeError: x is not a function\n {4}at /);
  });

  it("escapes GitHub Actions workflow commands in error messages", () => {
    const text = "no file a\n::error::b\r::error::c##[stop-commands]d";
    for (const error of [new Error(text), new CommandError(text, 1)]) {
      const terminal = createTestTerminal();
      reportError(error, terminal);
      expect(terminal.err())
        .to.match(/no file a\n: :error::b/)
        .and.not.match(/^\s*::|\r|##\[/m);
    }
  });
});
